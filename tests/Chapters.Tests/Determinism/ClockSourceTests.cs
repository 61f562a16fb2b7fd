using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Fundamentals.Integrations;
using Mono.Cecil;

namespace Chapters.Tests.Determinism;

/// <summary>
/// The runtime and the course's own dependencies get no probes, so the list of probed members must cover them. This
/// reads their IL, and fails when an upgrade brings a type that uses a clock or a random source and isn't accounted for.
/// </summary>
public sealed partial class ClockSourceTests
{
    private static readonly string Libraries = Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Exercises");

    // A name that ends with a dot is a namespace. "System." is left out.
    private static readonly Dictionary<string, string> Reviewed = new()
    {
        ["Reached only through listed types"] = """
            Net.Http. Net.Mail. Net.Mime. Net.Quic. Net.Security. Net.Sockets. Net.WebSockets. Transactions.
            Net.CookieParser Net.HttpConnection Net.NegotiateAuthenticationPal Net.TimerThread Interop
            Net.NetworkInformation.NetworkChange Security.Cryptography. Internal.Cryptography.Helpers
            DateTimeParse Xml.Schema.XsdDateTime Diagnostics.ProcessWaitState Diagnostics.RandomNumberGenerator
            Threading.RegisteredWaitHandle Threading.TimeoutHelper Threading.TimerQueue Threading.TimerQueueTimer
            Microsoft.Extensions.Caching.Hybrid. Microsoft.Extensions.DependencyInjection.HybridCacheServiceExtensions
            Polly. IO.Compression.ZipArchiveEntry OpenTelemetry.Logs. OpenTelemetry.Metrics.AggregatorStore
            Microsoft.FSharp.Core.ThreadSafeRandom <StartupCode$FSharp-Core>.
            """,
        ["Seeds a hash function, and hash codes and hash order are listed"] = """
            Marvin Collections.Generic.RandomizedStringEqualityComparer MessagePack.SipHash
            Newtonsoft.Json.DefaultJsonNameTable OpenTelemetry.Metrics.Tags
            """,
        ["Tunes a pool, cache or spin, or bounds real CPU or lock time, without changing a result"] = """
            Buffers.SharedArrayPool Collections.Concurrent.ConcurrentStack Giraffe.ViewEngine.StringBuilderPool
            Runtime.InteropServices.HandleCollector Runtime.MemoryFailPoint Text.Json.Serialization.Metadata.
            Text.RegularExpressions. Threading.ProcessorIdCache Xml.XmlBoundElement Microsoft.Data.Sqlite.
            Newtonsoft.Json.Utilities.AsyncUtils
            """,
        ["Runs on other threads, which the simulator reports"] = """
            Threading.LowLevelLifoSemaphore Threading.PortableThreadPool Threading.ThreadPoolWorkQueue
            Threading.Tasks.Parallel Threading.Tasks.TaskReplicator
            """,
        ["Stamps diagnostics or exports them, for readers outside the simulation"] = """
            Diagnostics.Metrics. Diagnostics.RateLimiter Diagnostics.Tracing. Diagnostics.TextWriterTraceListener
            Diagnostics.XmlWriterTraceListener Net.NameResolutionTelemetry Net.NetEventSource OpenTelemetry.
            Newtonsoft.Json.Serialization.MemoryTraceWriter
            """,
        ["Names a temporary file, a module or a piece of HTML"] = """
            ComponentModel.ReflectTypeDescriptionProvider ComponentModel.TypeDescriptor Formats.Tar.TarHelpers
            IO.IsolatedStorage.Helper IO.MemoryMappedFiles.MemoryMappedFile Reflection.Emit.ModuleBuilderImpl
            Microsoft.DotNet.Interactive.Formatting.DisplayedValue Newtonsoft.Json.Schema.JsonSchema Plotly.NET.
            """,
        ["Looks up the machine's current UTC offset, which is an input"] =
            "DateTimeFormat TimeZoneInfo Data.FunctionNode",
        ["Is ours, and is seeded, virtual or part of a guard"] = "Fundamentals.",
    };

    [Fact]
    public void KnownAssemblies_AreThoseThatSetupLoads() => Assert.Equal(
        Directory.GetFiles(Libraries, "*.dll").Select(Path.GetFileNameWithoutExtension)
            .Append("System.Threading.RateLimiting").Order(),
        Words(SimulationProbes.KnownAssemblies).Order());

    [Fact]
    [Trait("Runs", "InFull")]
    public void TypesThatUseAClockOrRandomSource_AreListedOrReviewed()
    {
        var reviewed = Reviewed.Values.SelectMany(Words).ToList();
        var listed = (SimulationProbes.Members + SimulationProbes.OptionalMembers).Split('\n').Select(Words)
            .SelectMany(line => line is ["any", var space, .. var types]
                ? types.Select(type => $"{space}.{type}")
                : line.Skip(1).Take(1))
            .ToHashSet();

        var users = new[] { RuntimeEnvironment.GetRuntimeDirectory(), Libraries }
            .SelectMany(folder => Directory.GetFiles(folder, "*.dll")).SelectMany(UsersIn).ToHashSet();

        Assert.Contains("System.IO.Compression.ZipArchiveEntry", users);
        Assert.All(users.Except(listed).Select(WithoutSystem), type => Assert.True(
            reviewed.Exists(name => name.EndsWith('.') ? type.StartsWith(name, StringComparison.Ordinal) : type == name),
            $"Add {type} to ProbedMembers, or give the reason why it needs no probe."));
    }

    private static List<string> UsersIn(string file)
    {
        using var module = ModuleDefinition.ReadModule(file);
        return
        [
            .. from type in module.GetTypes()
               from method in type.Methods
               where method.HasBody && method.Body.Instructions.Select(code => code.Operand).OfType<MethodReference>()
                   .Any(callee => Source().IsMatch($"{callee.DeclaringType.FullName}::{callee.Name}"))
               select type.FullName.Split('/', '`')[0],
        ];
    }

    private static string WithoutSystem(string type) =>
        type.StartsWith("System.", StringComparison.Ordinal) ? type["System.".Length..] : type;

    private static string[] Words(string text) => text.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    [GeneratedRegex("""
        ^System\.(DateTime(Offset)?::get_(UtcNow|Now|Today) | Environment::get_TickCount | TimeProvider::get_System
          | Diagnostics\.Stopwatch::(GetTimestamp|Start|Restart) | \w+\.(Periodic|TimerQueue)?Timer::\.ctor
          | Threading\.(Thread::Sleep|Tasks\.Task::Delay|CancellationTokenSource::CancelAfter)
          | Guid::(NewGuid|CreateVersion7) | Random::(get_Shared|\.ctor) | IO\.Path::GetRandomFileName
          | Security\.Cryptography\.RandomNumberGenerator\w*::)
        | ^Interop(/\w+)?::\w*(Random|Generate|Timestamp|SystemTime|TickCount|CpuUtilization)
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Source();
}
