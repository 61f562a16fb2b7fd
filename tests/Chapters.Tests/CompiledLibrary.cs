using System.Runtime.InteropServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Chapters.Tests;

/// <summary>A library such as a reader might bring from work, and what calling it in a simulation must report.</summary>
internal static class CompiledLibrary
{
    /// <summary>Objects for <see cref="Hazards"/>, and calls that must stay silent and keep their meaning.</summary>
    public const string Safe = """
        using Billing;
        var realLease = new Lease();
        IStamper stamper = new Stamper(new WallClock());
        class SimulatedClock(TimeProvider time) : IClock
        {
            public DateTimeOffset Now => time.GetUtcNow();
        }
        _ = (Ids.Next(), realLease.Renew());
        var (ledger, readTicks) = (new Ledger(), Ids.Ticker());
        var pipeline = new Pipeline(new Pass(), new Pass(), new Expire());
        class FrozenPolicy : Policy
        {
            public override DateTime Today() => default;
            public DateTime Real() => base.Today();
        }
        Simulate(async (sim, ann) =>
        {
            new Lease(sim).Renew();
            _ = (new Lease().Name, new Meter());
            new Session { Clock = sim }.Touch();
            new Stamper(new SimulatedClock(sim)).Stamp();
            Backoff.Jitter(seeded);
            await Backoff.WaitAsync(sim);
            Ids.Parse("1", out var id);
            Ids.Prefix = Ids.Prefix + id;
            _ = (Stamper.With(new SimulatedClock(sim)), Stamper.OrDefault(new SimulatedClock(sim)), ledger.Count);
            _ = (new FrozenPolicy().IsDue(), new Pipeline(new Pass()).Run(), -new Money());
            new List<IStep>().Add(new Expire());
            Ids.Format(1);
            var tally = new Tally();
            tally.Add();
            tally.Count++;
            Ids.Slot() = 3;
            if (tally.Count != 2 || Ids.Slot() != 3 || Ids.Digits()[0] != '0')
                throw new InvalidOperationException("A probe changed the meaning of a call.");
        });
        """;

    public static readonly (string Api, string Script)[] Hazards =
    [
        ("Guid.NewGuid in Ids.Next", "Ids.Next();"),
        ("Guid.NewGuid in Ids.Next", "new Lazy<string>(Ids.Next).Value.Trim();"),
        ("DateTime.UtcNow in Ids.Audit", "Ids.Audit();"),
        ("DateTime.UtcNow in new Invoice", "new Invoice<int>();"),
        ("TimeProvider.System in Lease.Renew", "new[] { realLease }?[0].Renew();"),
        ("DateTimeOffset.UtcNow in Session.Touch", "new Session().Touch();"),
        ("DateTimeOffset.Now in IStamper.Stamp", "stamper.Stamp();"),
        ("Environment.TickCount64 in Meter.Read", "new Meter().Read();"),
        ("Random.Shared in Backoff.Jitter", "Backoff.Jitter();"),
        ("new Random()", "Backoff.Jitter(unseeded);"),
        ("new Random() in Backoff.Pick", "Backoff.Pick();"),
        ("Task.Delay in Backoff.SleepAsync", "_ = Backoff.SleepAsync();"),
        ("new Random()", "Backoff.Jitter(new Random());"),
        ("Random.Shared in Backoff.Jitter", "Backoff.Jitter(null);"),
        ("DateTime.UtcNow in Lease.Audit", "new Lease(sim).Audit();"),
        ("TimeProvider.System in Ids.Leased", "Ids.Leased();"),
        ("DateTime.Now in Ids.Ambient", "Ids.Ambient();"),
        ("DateTime.UtcNow in Ids.Owner", "Ids.Owner = null;"),
        ("DateTimeOffset.Now in Stamper.With", "Stamper.With(new WallClock());"),
        ("DateTimeOffset.Now in Stamper.OrDefault", "Stamper.OrDefault();"),
        ("DateTime.UtcNow in Pipeline.Run", "pipeline.Run();"),
        ("DateTime.Today in Policy.Today", "new FrozenPolicy().Real();"),
        ("DateTime.UtcNow in Ledger.Item", "_ = ledger[0];"),
        ("Guid.NewGuid in Ledger.Item", "ledger[0] = 1;"),
        ("Stopwatch in IDisposable.Dispose", "((IDisposable)ledger).Dispose();"),
        ("Stopwatch in IDisposable.Dispose", "(ledger as IDisposable)?.Dispose();"),
        ("Stopwatch in IDisposable.Dispose", "using var open = new Ledger();"),
        ("Random.Shared in Ledger.GetEnumerator", "foreach (var entry in ledger) { }"),
        ("Random.Shared in IEnumerable.GetEnumerator", "ledger.Sum();"),
        ("DateTime.Now in Money.op_Addition", "var sum = new Money(); sum += sum;"),
        ("DateTime.Today in Money.op_Implicit", "Money price = 5;"),
        ("Environment.TickCount64 in Ids.Ticks", "readTicks();"),
        ("Guid.NewGuid in Ids.Next", "typeof(Ids).GetMethod(\"Next\").Invoke(null, null);"),
        ("TimeProvider.System in Lease.Renew", "((dynamic)realLease).Renew();"),
        ("the native code behind getpid in Ids.Native", "Ids.Native(false);"),
        ("DateTime.Now in Chain.Step9700", "Chain.Step9700(false);"),
        ("code beyond the first 10000 methods in Chain.Step0", "Chain.Step0(false);"),
    ];

    // Named like Rx and other packages that are not part of the runtime.
    private const string Name = "System.Billing";

    private const string Source = """
        using System;
        using System.Collections;
        using System.Collections.Generic;
        using System.Threading.Tasks;
        using Fundamentals.Simulator;
        namespace Billing;
        public static class Ids
        {
            static int slot;
            public static string Prefix { get; set; }
            public static string Next() => Prefix + Fresh();
            public static void Audit() => Prefix = $"{DateTime.UtcNow}";
            public static void Parse(string text, out int id) => id = int.Parse(text);
            public static ref int Slot() => ref slot;
            public static ReadOnlySpan<char> Digits() => new(new[] { '0', '1' });
            static Guid Fresh() => Guid.NewGuid();
            public static string Format(int value) => $"{value}";
            public static string Format(DateTime value) => $"{DateTime.Now - value}";
            public static Func<DateTime> Now = () => DateTime.Now;
            public static DateTime Ambient() => Now();
            public static string Owner { set => Audit(); }
            public static DateTimeOffset Leased() => new Lease().Renew();
            public static Func<long> Ticker() => Ticks;
            static long Ticks() => Environment.TickCount64;
            public static int Native(bool calls) => calls ? getpid() : 0;
            [System.Runtime.InteropServices.DllImport("libc")] static extern int getpid();
        }
        public struct Money
        {
            public static Money operator +(Money left, Money right) => DateTime.Now.Day > 1 ? left : right;
            public static Money operator -(Money value) => value;
            public static implicit operator Money(int cents) => DateTime.Today.Day > cents ? default : new Money();
        }
        public class Ledger : IDisposable, IEnumerable<int>
        {
            public int Count => 0;
            public int this[int index] { get => DateTime.UtcNow.Day; set => Guid.NewGuid(); }
            public void Dispose() => System.Diagnostics.Stopwatch.GetTimestamp();
            public IEnumerator<int> GetEnumerator() { yield return Random.Shared.Next(9); }
            IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
        }
        public class Policy
        {
            public virtual DateTime Today() => DateTime.Today;
            public bool IsDue() => Today().Day == 1;
        }
        public class Register : IStateMachine
        {
            public void Receive(INode node, Message message) => node.Reply(message, Guid.NewGuid());
        }
        public interface IStep { int Run(); }
        public class Pass : IStep { public int Run() => 0; }
        public class Expire : IStep { public int Run() => DateTime.UtcNow.Day; }
        public class Pipeline(params IStep[] steps)
        {
            public int Run() => steps[^1].Run();
        }
        public struct Tally
        {
            public int Count { get; set; }
            public void Add() => Count++;
        }
        public class Invoice<T>
        {
            public DateTime IssuedAt = DateTime.UtcNow;
        }
        public class Lease(TimeProvider clock = null)
        {
            readonly TimeProvider time = clock ?? TimeProvider.System;
            public string Name => "lease";
            public DateTimeOffset Renew() => time.GetUtcNow();
            public string Audit() => $"{Renew()} {Logged()}";
            static DateTime Logged() => DateTime.UtcNow;
        }
        public class Session
        {
            public TimeProvider Clock { get; set; }
            public DateTimeOffset Touch() => Clock?.GetUtcNow() ?? DateTimeOffset.UtcNow;
        }
        public class Meter
        {
            readonly Func<long> read = () => Environment.TickCount64;
            public long Read() => read();
        }
        public interface IClock { DateTimeOffset Now { get; } }
        public interface IStamper { string Stamp(); }
        public class WallClock : IClock { public DateTimeOffset Now => DateTimeOffset.Now; }
        public class Stamper(IClock clock) : IStamper
        {
            public string Stamp() => $"{clock.Now}";
            public static string With(IClock given) => $"{given.Now}";
            public static string OrDefault(IClock given = null) => With(given ?? new WallClock());
        }
        public static class Backoff
        {
            static readonly Random Shared = new();
            public static int Pick() => Shared.Next();
            public static int Jitter(Random random = null) => (random ?? Random.Shared).Next();
            public static async Task SleepAsync() => await Task.Delay(TimeSpan.FromHours(1));
            public static Task WaitAsync(TimeProvider time) => Task.Delay(TimeSpan.FromSeconds(1), time);
        }
        """;

    // A call chain that is longer than the scan's limit, with the clock at its end.
    private static string Chain =>
        "public static class Chain {"
        + string.Concat(Enumerable.Range(0, 10_000)
            .Select(n => $"public static bool Step{n}(bool on) => on && Step{n + 1}(on);"))
        + "static bool Step10000(bool on) => DateTime.Now.Day > 1; }";

    /// <summary>Compiles the library into a folder and returns its path.</summary>
    public static string Write(string folder)
    {
        var path = Path.Combine(folder, $"{Name}.dll");
        using var image = File.Create(path);
        var result = CSharpCompilation.Create(
            Name,
            [CSharpSyntaxTree.ParseText(Source + Chain)],
            [
                Reference("System.Runtime.dll"),
                Reference("System.Runtime.InteropServices.dll"),
                MetadataReference.CreateFromFile(typeof(Fundamentals.Simulator.Simulation).Assembly.Location),
            ],
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)).Emit(image);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return path;
    }

    // Cells compile against the SDK's reference assemblies, so the library must too.
    private static PortableExecutableReference Reference(string file)
    {
        var pack = Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../packs/Microsoft.NETCore.App.Ref");
        return MetadataReference.CreateFromFile(Directory.EnumerateFiles(pack, file, SearchOption.AllDirectories)
            .First(path => Path.GetFileName(Path.GetDirectoryName(path)) == $"net{Environment.Version.Major}.0"));
    }
}
