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
    ];

    private const string Source = """
        using System;
        using System.Threading.Tasks;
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
        public class Stamper(IClock clock) : IStamper { public string Stamp() => $"{clock.Now}"; }
        public static class Backoff
        {
            static readonly Random Shared = new();
            public static int Pick() => Shared.Next();
            public static int Jitter(Random random = null) => (random ?? Random.Shared).Next();
            public static async Task SleepAsync() => await Task.Delay(TimeSpan.FromHours(1));
            public static Task WaitAsync(TimeProvider time) => Task.Delay(TimeSpan.FromSeconds(1), time);
        }
        """;

    /// <summary>Compiles the library into a folder and returns its path.</summary>
    public static string Write(string folder)
    {
        var path = Path.Combine(folder, "Billing.dll");
        using var image = File.Create(path);
        var result = CSharpCompilation.Create(
            "Billing",
            [CSharpSyntaxTree.ParseText(Source)],
            [MetadataReference.CreateFromFile(SystemRuntime())],
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)).Emit(image);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return path;
    }

    // Cells compile against the SDK's reference assemblies, so the library must too.
    private static string SystemRuntime()
    {
        var pack = Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../packs/Microsoft.NETCore.App.Ref");
        return Directory.EnumerateFiles(pack, "System.Runtime.dll", SearchOption.AllDirectories)
            .First(path => Path.GetFileName(Path.GetDirectoryName(path)) == $"net{Environment.Version.Major}.0");
    }
}
