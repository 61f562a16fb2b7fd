using System.Diagnostics;
using System.Linq.Expressions;
using System.Reflection;
using Fundamentals.Simulator;
using Polly;

namespace Fundamentals.Integrations;

/// <summary>Decides whether a use of one of <see cref="SimulationProbes.Members"/> is safe in a simulation.</summary>
internal static class Hazards
{
    public const string SeededStreams = "client.Random, node.Random or sim.Random(\"name\")";
    public const string Delay = "await client.Delay(duration) or node.SetTimer";

    public static readonly Hazard SystemClock =
        Hazard.WallClock("TimeProvider.System", "the simulation itself, which is a TimeProvider");

    /// <summary>Finds what is wrong with a use; null if it is seeded or runs on virtual time.</summary>
    public static Hazard? Of(string member, object value) => TypeOf(member) switch
    {
        _ when ThreadHazards.Concern(member) => ThreadHazards.Of(member),

        // A token from a Polly pipeline or HttpClient that has just warned would only repeat that, with worse advice.
        "read" when value is CancellationToken && Simulation.Current?.WarningLog.Nondeterminism is not null => null,
        "read" when value is IQueryable or Expression => QueryHazards.Of(value),
        "read" => OfObject(value),
        "Random" or "base" when value is Random => Seeds.HazardOf(value, member),
        "base" => ClockHazards.Inherited(member[(member.LastIndexOf('.') + 1)..]),
        "TimeProvider" when value is TimeProvider provider => ClockHazards.OfProvider(provider, member),
        "ISystemClock" or "SystemClock" => CacheHazards.OfClock(value),
        "Object" or "ValueType" or "ValueTuple" => HashHazards.Of(value.GetType()),
        "EqualityComparer" or "IEqualityComparer" => HashHazards.BeginComparer(value),
        "Task" when member is "Task.Delay" or "Task.WaitAsync" => RealTimers.Drive(value) ? OfTimer(member) : null,
        "Task" when value is Task task => WaitHazards.OfTask(task),
        "CancellationTokenSource" or "CancellationToken" => RealTimers.Drive(value) ? Hazard.TokenTimeout : null,
        "PeriodicTimer" => RealTimers.Drive(value) ? OfTimer(member) : null,
        "ITimer" => RealTimers.Drive(value) ? Always("Timer.Change") : null,
        "Activity" or "ActivitySource" or "ActivityEvent" => ObjectHazards.OfSpan(member, value),
        "ILogger" or "LoggerExtensions" => ObjectHazards.OfLogger(value),
        "MultipartContent" or "MultipartFormDataContent" => ObjectHazards.OfMultipart(member, value),
        "Assembly" or "AssemblyLoadContext" => null,
        "ResiliencePipeline" => PipelineHazards.Of(value),
        "HttpClient" or "HttpClientJsonExtensions" or "HttpMessageInvoker" => ObjectHazards.OfHttpClient(value),
        "RateLimiter" or "PartitionedRateLimiter" => ObjectHazards.OfRateLimiter(value),
        "MemoryCache" or "IMemoryCache" or "CacheExtensions" or "HybridCache" => CacheHazards.Of(value),
        "SymmetricAlgorithm" => KeyHazards.OfSymmetric(member, value),
        "MethodBase" or "ConstructorInfo" => MemberHazards.Of((MethodBase)value),
        "PropertyInfo" => ((PropertyInfo)value).GetMethod is { } getter ? MemberHazards.Of(getter) : null,
        "Type" or "MethodInvoker" => Hazard.Unchecked(member, "MethodInfo.Invoke or a direct call"),
        "IDbCommand" or "DbCommand" or "SqliteCommand" or "NpgsqlCommand" => SqlHazards.OfCommand(value),
        "order" => OrderHazards.Of(value),
        "extern" => MemberHazards.Native(member["extern.".Length..]),
        "generator" => Hazard.Unchecked("the seed of the generator", SeededStreams),
        "unprobed" => Hazard.Unchecked("this statement", "simpler statements, with one call each"),
        "unbound" => DynamicHazards.Unchecked(member["unbound.".Length..]),
        "dynamic" => DynamicHazards.Of(member["dynamic.".Length..], value),
        var type when KeyHazards.IsAsymmetric(type) && !KeyHazards.IsAlwaysRandom(member) => null,
        _ => Always(member) ?? WaitHazards.Of(member, value),
    };

    /// <summary>Finds the hazard of a member that is unsafe whatever its receiver and arguments are.</summary>
    public static Hazard? Always(string member) => TypeOf(member) switch
    {
        _ when ThreadHazards.Concern(member) => ThreadHazards.Of(member),
        var type when ProbedMembers.IsOpaque(type) =>
            Hazard.Unchecked(type.ToString(), "a simulated node, or a result computed before the run"),
        "DateTime" or "DateTimeOffset" or "Activity" or "ZipArchive" or "MetricPoint" =>
            Hazard.WallClock(member, "sim.GetUtcNow() or node.Now"),
        "File" or "Directory" or "FileSystemInfo" when member.Contains("Time", StringComparison.Ordinal) =>
            Hazard.WallClock(member, "a timestamp from sim.GetUtcNow(), stored with the data"),
        "Process" when member is "Process.Start" =>
            Hazard.Unchecked($"the program behind {member}", "a simulated node, or a result computed before the run"),
        "Environment" or "GC" or "AppDomain" or "Process" or "ProcessThread" when member is not "Process.WaitForExit" =>
            Hazard.WallClock(member, "client.Now or node.Now"),
        "Stopwatch" => Hazard.WallClock("Stopwatch", "the difference between two readings of client.Now or node.Now"),
        "TimeProvider" when member is "TimeProvider.System" => SystemClock,
        "Thread" when member is "Thread.Sleep" => Hazard.WallClock(member, Delay),
        "Timer" => Hazard.WallClock("Timer", "sim.CreateTimer or node.SetTimer"),
        "ThreadPool" => Hazard.WallClock(member, "sim.CreateTimer or node.SetTimer"),
        "RateLimitPartition" => ObjectHazards.RateLimiter(member["RateLimitPartition.Get".Length..^"Limiter".Length]),
        "FixedWindowRateLimiter" or "SlidingWindowRateLimiter" or "TokenBucketRateLimiter" =>
            ObjectHazards.RateLimiter(member["new ".Length..^"RateLimiter".Length]),
        "Random" when member is "Random.Shared" => Seeds.HazardOf(Random.Shared),
        "Guid" or "Path" or "Directory" or "ActivityTraceId" or "ActivitySpanId" or "UniqueId()"
            or "AttachmentBase" or "CorrelationManager" =>
            Hazard.Unseeded(member, "a counter, or an ID drawn from client.Random or node.Random"),
        "Enumerable" or "Queryable" or "AsyncEnumerable" =>
            Hazard.Unseeded(member, "OrderBy(_ => client.Random.NextDouble())"),
        "RandomNumberGenerator" => Hazard.Unseeded("RandomNumberGenerator", SeededStreams),
        "SymmetricAlgorithm" or "RSA" or "DSA" or "ECDsa" or "ECDiffieHellman" or "ECAlgorithm"
            or "AsymmetricAlgorithm" or "X509Certificate" or "Rfc2898DeriveBytes" =>
            Hazard.Unseeded(member, KeyHazards.Replacement),
        ['H', 'M', 'A', 'C', ..] => KeyHazards.FirstUse(member),
        "DataflowBlock" => Hazard.Unchecked(member, WaitHazards.Replacement),
        "FSharpAsync" => Hazard.WallClock(member, Delay),
        "ListModule" or "SeqModule" or "ArrayModule" => Hazard.Unseeded(member, "its With variant and a seeded Random"),
        "Ping" or "raw" or "X509Certificate2" =>
            Hazard.Unchecked(member, "a simulated node, or a result computed before the run"),
        "TransportCost" => Hazard.WallClock(member, "a measurement that was taken before the run"),
        "String" or "CompareInfo" or "StringComparer" or "RuntimeHelpers" or "HashCode" => HashHazards.Named(member),
        _ => null,
    };

    /// <summary>Finds the hazard of an object that is used in an unknown way.</summary>
    public static Hazard? OfObject(object? value) => value switch
    {
        null => null,
        TimeProvider => value == TimeProvider.System ? SystemClock : null,
        Task task => WaitHazards.OfTask(task),
        Random => Seeds.HazardOf(value),
        Stopwatch => Always("Stopwatch.Elapsed"),
        CancellationToken or CancellationTokenSource => RealTimers.Drive(value) ? Hazard.TokenTimeout : null,
        HttpMessageInvoker => ObjectHazards.OfHttpClient(value),
        _ when value.GetType().Name.StartsWith(nameof(ResiliencePipeline), StringComparison.Ordinal) =>
            PipelineHazards.Of(value),
        _ when value.GetType().Namespace == ObjectHazards.RateLimiting => ObjectHazards.OfRateLimiter(value),
        _ when value.GetType().Namespace?.StartsWith(CacheHazards.Namespace, StringComparison.Ordinal) is true =>
            CacheHazards.Of(value),
        _ => null,
    };

    /// <summary>Checks an argument, or notes a timeout for the probe on the wait's result.</summary>
    public static Hazard? OfArgument(string member, object? value, ProbeSite site) => TypeOf(member) switch
    {
        _ when value is CancellationToken => OfObject(value),
        _ when value is TaskContinuationOptions options => ThreadHazards.Begin(options),
        "EqualityComparer" or "IEqualityComparer" => HashHazards.OfCompared(value),
        "MethodBase" or "PropertyInfo" => OfObject(value),
        "ILGenerator" => Tracking.OfEmitted(value, site),
        "DateTime" or "DateTimeOffset" or "DateOnly" or "Convert" or "XmlConvert" =>
            ClockHazards.OfParsed(member, value),

        // The type is unknown here, and a plain number such as 1.5 also parses as a date.
        "IParsable" or "ISpanParsable" when value is not string text || double.TryParse(text, provider: null, out _) =>
            null,
        "IParsable" or "ISpanParsable" => ClockHazards.OfParsed(member, value),
        "File" or "FileStream" or "StreamReader" => ObjectHazards.OfPath(value),
        "RSA" or "SymmetricAlgorithm" when member is not "RSA.Create" => KeyHazards.OfPadding(value),
        "order" => value is null ? null : Of(member, value),
        "Task" when member is "Task.Delay" or "Task.WaitAsync" => null,
        _ => WaitHazards.Begin(value),
    };

    /// <summary>Gets the hazard of a member that is known to have started a real timer.</summary>
    public static Hazard OfTimer(string member) => member switch
    {
        "Task.Delay" => Hazard.WallClock(member, Delay),
        "Task.WaitAsync" => Hazard.WallClock(member, "task.WaitAsync(timeout, sim)"),
        _ when TypeOf(member) is "PeriodicTimer" => Hazard.WallClock("PeriodicTimer", "client.Delay in a loop"),
        _ => Hazard.TokenTimeout,
    };

    /// <summary>Tells whether a use starts a wall-clock timeout. CancelAfter is probed before it has a timer.</summary>
    public static bool SetsRealTimeout(string member, CancellationTokenSource source) => member switch
    {
        "new CancellationTokenSource" => RealTimers.Drive(source),
        "CancellationTokenSource.CancelAfter" or "dynamic.CancelAfter" => !RealTimers.HasVirtualTimer(source),
        _ => false,
    };

    public static ReadOnlySpan<char> TypeOf(string member) =>
        member.IndexOf('.') is >= 0 and var dot ? member.AsSpan(0, dot) : member.AsSpan("new ".Length);
}
