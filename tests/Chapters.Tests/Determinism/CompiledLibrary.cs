using System.Text;
using Fundamentals.Notebooks.Session;
using Fundamentals.Simulator;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;

namespace Chapters.Tests.Determinism;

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
        var (coin, shuffler, signer) = (new Coin(), new Shuffler(), new Signer());
        var (entries, nextDelay, compiled) = (ledger.Take(1), Backoff.Bind(unseeded), Dates.Compile());
        var (fixedShuffler, timed) = (new Shuffler(1), Shuffler.Timed(42, isVerbose: false));
        var xorShift = new XorShift();
        class RushInvoice : Invoice<int>;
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
            _ = (Ids.Debug(isOn: false), new Coin(1).Flip(), fixedShuffler.Pick(), timed.Next(), Backoff.Bind(seeded)());
            fixedShuffler.Tagged.Item2.Next();
            _ = (Shards.Of(7), new HashSet<Shards.Key> { new("tea") }, Shards.Total(), Dates.Parse("2030-03-04"));
            _ = (Backoff.IsCancelled(default), Backoff.TryEnter(new SemaphoreSlim(1)), Shards.OfSpan("tea"));
        });
        if (Native.Abs(-3) != 3 || Native.Length("tea") != 3 || !Backoff.Unsubscribes())
            throw new InvalidOperationException("A probe changed the meaning of a call.");
        """;

    public static readonly (string Api, string Script)[] Hazards =
    [
        ("Guid.NewGuid in Ids.Fresh", "Ids.Next();"),
        ("Guid.NewGuid in Ids.Fresh", "typeof(Ids).GetMethod(\"Next\").Invoke(null, null);"),
        ("DateTime.UtcNow in Ids.Audit", "Ids.Owner = null;"),
        ("DateTime.UtcNow in the constructor of Invoice", "Activator.CreateInstance<Invoice<int>>();"),
        ("DateTime.UtcNow in the constructor of Invoice", "new RushInvoice();"),
        ("TimeProvider.System in Lease.Renew", "((dynamic)realLease).Renew();"),
        ("TimeProvider.System in Lease.Renew", "Ids.Leased();"),
        ("DateTime.UtcNow in Lease.Logged", "new Lease(sim).Audit();"),
        ("DateTimeOffset.UtcNow in Session.Touch", "new Session().Touch();"),
        ("DateTimeOffset.Now in WallClock.Now", "stamper.Stamp();"),
        ("DateTime.Today in Policy.Today", "new FrozenPolicy().Real();"),
        ("DateTime.UtcNow in Expire.Run", "pipeline.Run();"),
        ("Environment.TickCount64 in the constructor of Meter", "new Meter().Read();"),
        ("Environment.TickCount64 in Ids.Ticks", "readTicks();"),
        ("DateTime.Now in the static initializer of Ids", "Ids.Ambient();"),
        ("DateTime.Now in Money.op_Addition", "var sum = new Money(); sum += sum;"),
        ("Stopwatch in Ledger.Dispose", "using var open = new Ledger();"),
        ("Guid.NewGuid in Ledger.Item", "new Ledger { [0] = 1 };"),
        ("DateTime.UtcNow in Ledger.Deconstruct", "var (day, hour) = ledger;"),
        ("DateTime.UtcNow in Ledger.add_Changed", "ledger.Changed += () => { };"),
        ("Random.Shared in Ledger.GetEnumerator", "entries.Sum();"),
        ("Random.Shared in Backoff.Jitter", "Backoff.Jitter();"),
        ("new Random() in Backoff.Jitter", "Backoff.Jitter(unseeded);"),
        ("new Random() in Backoff.Pick", "Backoff.Pick();"),
        ("new Random() in Coin.Flip", "coin.Flip();"),
        ("new Random() in Backoff.Bind", "nextDelay();"),
        ("a Random whose seed differs on every run in Shuffler.Pick", "shuffler.Pick();"),
        ("a Random whose seed differs on every run in Shuffler.PickAgain", "shuffler.PickAgain();"),
        ("a Random whose seed differs on every run in Shuffler.PickOnce", "shuffler.PickOnce();"),
        ("a Random whose seed differs on every run in Shuffler.PickByTicks", "shuffler.PickByTicks();"),
        ("the seed of the generator in XorShift.Next", "xorShift.Next();"),
        ("RandomNumberGenerator in Lottery.FreshSeed", "Billing.Lottery.Draw();"),
        ("a Random whose seed differs on every run in Lottery.Draw", "Billing.Lottery.Draw();"),
        ("DateTime.UtcNow in Dates.Query", "Dates.Query();"),
        ("String.GetHashCode in Customer.Bucket", "_ = new Shards.Customer(\"Ann\").Bucket;"),
        ("Task.Run in Backoff.Offload", "_ = Backoff.Offload();"),
        ("Task.Delay in Backoff.SleepAsync", "_ = Backoff.SleepAsync();"),
        ("a CancellationTokenSource timeout in Backoff.IsCancelled", "Backoff.IsCancelled(new[] { token }[0]);"),
        ("the timeout of SemaphoreSlim.Wait in Backoff.TryEnter", "Backoff.TryEnter(new SemaphoreSlim(0));"),
        ("String.GetHashCode in Shards.Of", "Shards.Of(\"tea\");"),
        ("ValueTuple.GetHashCode in Shards.Of", "Shards.Of((1, 2));"),
        ("the order of this ConcurrentDictionary in Shards.First", "Shards.First();"),
        ("the current date that DateTime.Parse fills in in Dates.Parse", "Dates.Parse(\"10:00\");"),
        ("DateTime.Now in Dates.Compile", "compiled();"),
        ("new ActivityEvent in Dates.Event", "Dates.Event();"),
        ("Next through dynamic in Backoff.Dynamic", "Backoff.Dynamic(unseeded);"),
        ("the key that RSA.ExportRSAPublicKey generates in Signer.PublicKey", "signer.PublicKey();"),
        ("Cookie in Dates.Cookie", "Dates.Cookie();"),
        ("the native code behind abs in Native.Abs", "Native.Abs(-1);"),
    ];

    // Named like Rx and other packages that are not part of the runtime.
    private const string Name = "System.Billing";

    private const string Source = """
        using System;
        using System.Collections;
        using System.Collections.Generic;
        using System.Collections.Concurrent;
        using System.Linq;
        using System.Linq.Expressions;
        using System.Runtime.InteropServices;
        using System.Security.Cryptography;
        using System.Threading;
        using System.Threading.Tasks;
        using Fundamentals.Simulator;
        namespace Billing;
        public static class Ids
        {
            public static string Prefix { get; set; }
            public static string Next() => Prefix + Fresh();
            public static void Audit() => Prefix = $"{DateTime.UtcNow}";
            public static void Parse(string text, out int id) => id = int.Parse(text);
            static Guid Fresh() => Guid.NewGuid();
            public static string Format(int value) => $"{value}";
            public static string Format(DateTime value) => $"{DateTime.Now - value}";
            public static Func<DateTime> Now = () => DateTime.Now;
            public static DateTime Ambient() => Now();
            public static string Owner { set => Audit(); }
            public static DateTimeOffset Leased() => new Lease().Renew();
            public static Func<long> Ticker() => Ticks;
            static long Ticks() => Environment.TickCount64;
            public static bool Debug(bool isOn) => isOn && DateTime.Now.Day > 1;
        }
        public struct Money
        {
            public static Money operator +(Money left, Money right) => DateTime.Now.Day > 1 ? left : right;
            public static Money operator -(Money value) => value;
        }
        public class Ledger : IDisposable, IEnumerable<int>
        {
            public int Count => 0;
            public int this[int index] { get => DateTime.UtcNow.Day; set => Guid.NewGuid(); }
            public event Action Changed { add => _ = DateTime.UtcNow; remove { } }
            public void Deconstruct(out int day, out int hour) => (day, hour) = (DateTime.UtcNow.Day, 0);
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
            readonly Guid id = Guid.NewGuid();
            public void Receive(INode node, Message message) => node.Reply(message, id);
        }
        public class Kiosk : Counter<int> { readonly object id = Ids.Next(); }
        public class Counter<T> : IStateMachine { public void Receive(INode node, Message message) { } }
        public interface IStep { int Run(); }
        public class Pass : IStep { public int Run() => 0; }
        public class Expire : IStep { public int Run() => DateTime.UtcNow.Day; }
        public class Pipeline(params IStep[] steps)
        {
            public int Run() => steps[^1].Run();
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
            public static Task Offload() => Task.Run(() => { });
            public static bool IsCancelled(CancellationToken token) => token.IsCancellationRequested;
            public static bool TryEnter(SemaphoreSlim gate) => gate.Wait(1, CancellationToken.None);
            public static Func<int> Bind(Random random) => random.Next;
            public static object Dynamic(dynamic random) => random.Next();
            public static bool Unsubscribes()
            {
                var watch = new System.Diagnostics.Stopwatch();
                Action handlers = watch.Stop;
                handlers -= watch.Stop;
                return handlers is null;
            }
        }
        public class Coin : Random
        {
            public Coin() { }
            public Coin(int seed) : base(seed) { }
            public bool Flip() => Next(2) == 0;
        }
        public class Shuffler(int? seed = null)
        {
            readonly Random random = new(seed ?? Environment.TickCount);
            readonly Random derived = new(Random.Shared.Next());
            readonly Random stored = Stored();
            readonly Random ticked = new((int)DateTime.Now.Ticks);
            public readonly (Guid, Random) Tagged = (Guid.NewGuid(), new Random(42));
            public int PickByTicks() => ticked.Next(9);
            static int lastSeed;
            public int Pick() => random.Next(9);
            public int PickAgain() => derived.Next(9);
            public int PickOnce() => stored.Next(9);
            static Random Stored() { lastSeed = Environment.TickCount | 1 << 30; return new(lastSeed); }
            public static Random Timed(int seed, bool isVerbose)
            {
                var start = System.Diagnostics.Stopwatch.GetTimestamp();
                if (isVerbose)
                    start++;
                return start == 0 ? null : new(seed);
            }
        }
        public class Lottery(int seed, bool isShared)
        {
            readonly Random random = new(seed);
            static Lottery shared;
            public static int Draw() => (shared ??= new(FreshSeed(), true)).random.Next();
            static int FreshSeed()
            {
                var bytes = new byte[4];
                RandomNumberGenerator.Fill(bytes);
                return BitConverter.ToInt32(bytes) | 1 << 30;
            }
        }
        public class XorShift
        {
            int state = Environment.TickCount;
            public int Next() => state ^= state << 13;
        }
        public class Signer
        {
            readonly RSA key = RSA.Create();
            public byte[] PublicKey() => key.ExportRSAPublicKey();
        }
        public static class Shards
        {
            static readonly ConcurrentDictionary<string, int> Loads = new() { ["a"] = 1, ["b"] = 2 };
            public record Key(string Name);
            public class Customer(string name)
            {
                public int Bucket => name.GetHashCode() & 7;
                public override int GetHashCode() => Bucket;
            }
            public static int Of<T>(T key) => key.GetHashCode() % 3;
            public static int OfSpan(string key) => Hash<ReadOnlySpan<char>>(new ByLength(), key);
            public static string First() => Loads.First().Key;
            public static int Total() => Loads.Sum(load => load.Value);
            static int Hash<T>(IEqualityComparer<T> comparer, T key) where T : allows ref struct =>
                comparer.GetHashCode(key);
            class ByLength : IEqualityComparer<ReadOnlySpan<char>>
            {
                public bool Equals(ReadOnlySpan<char> left, ReadOnlySpan<char> right) => left.Length == right.Length;
                public int GetHashCode(ReadOnlySpan<char> text) => text.Length;
            }
        }
        public static class Dates
        {
            public static DateTime Parse(string text) => DateTime.Parse(text.AsSpan());
            public static int Query() => new DateTime[1].AsQueryable().Count(date => date < DateTime.UtcNow);
            public static object Cookie() => new System.Net.Cookie();
            public static string Event() { var paid = new System.Diagnostics.ActivityEvent("paid"); return paid.Name; }
            public static Func<DateTime> Compile() => ((Expression<Func<DateTime>>)(() => DateTime.Now)).Compile();
        }
        public static class Native
        {
            [DllImport(Runtime, EntryPoint = "abs")] public static extern int Abs(int value);
            [DllImport(Runtime, EntryPoint = "strlen")]
            public static extern nint Length([MarshalAs(UnmanagedType.LPUTF8Str)] string text);
        }
        """;

    /// <summary>Compiles the library into a folder and returns its path.</summary>
    public static string Write(string folder)
    {
        var source = Source.Replace("(Runtime,", OperatingSystem.IsWindows() ? "(\"msvcrt\"," : "(\"libc\",");
        var core = MetadataReference.CreateFromFile(typeof(Simulation).Assembly.Location);
        return Save(Path.Combine(folder, $"{Name}.dll"), Compile(Name, source).AddReferences(core));
    }

    public static CSharpCompilation Compile(string name, string source) => CSharpCompilation.Create(
        name,
        [CSharpSyntaxTree.ParseText(source, path: "Billing.cs", encoding: Encoding.UTF8)],
        FrameworkReferences.All,
        new(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release));

    public static string Save(string path, CSharpCompilation library)
    {
        using var image = File.Create(path);
        var result = library.Emit(image, options: new(debugInformationFormat: DebugInformationFormat.Embedded));
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return path;
    }
}
