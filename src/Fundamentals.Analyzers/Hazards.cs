using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>The everyday APIs that simulated code must avoid. docs/determinism.md shows the same table.</summary>
internal static class Hazards
{
    private const string Task = "System.Threading.Tasks.Task";
    private const string Thread = "System.Threading.Thread";
    private const string TokenSource = "System.Threading.CancellationTokenSource";
    private const string HttpClient = "System.Net.Http.HttpClient";
    private const string Stopwatch = "System.Diagnostics.Stopwatch";

    private static readonly Hazard[] WallClock =
    [
        new(Rules.WallClock, "the Delay of the service or user, or node.SetTimer",
            Static(Task, "Delay").Unless(TakesClock),
            Static(Thread, "Sleep"),
            New("System.Threading.PeriodicTimer").Unless(TakesClock)),
        new(Rules.WallClock, "new CancellationTokenSource(timeout, app.Time), or with sim",
            New(TokenSource).Unless(use => TakesNothing(use) || TakesClock(use)),
            Instance(TokenSource, "CancelAfter").Unless(SourceMayHaveClock)),
        new(Rules.WallClock, "await task.WaitAsync(timeout, app.Time), or with sim",
            Instance(Task, "Wait", "WaitAsync").Unless(use => !TakesTimeout(use) || TakesClock(use))),
        new(Rules.WallClock, "app.Every, sim.CreateTimer or node.SetTimer",
            New("System.Threading.Timer"),
            New("System.Timers.Timer")),
        new(Rules.WallClock, "app.Now, node.Now or sim.GetUtcNow()",
            Static("System.DateTime", "Now", "UtcNow", "Today"),
            Static("System.DateTimeOffset", "Now", "UtcNow")),
        new(Rules.WallClock, "the GetTimestamp and GetElapsedTime of app.Time or sim",
            Instance(Stopwatch, "Elapsed", "ElapsedMilliseconds", "ElapsedTicks"),
            Static(Stopwatch, "GetTimestamp", "GetElapsedTime"),
            Static("System.Environment", "TickCount", "TickCount64")),
        new(Rules.WallClock, "app.Time or sim, which are TimeProviders",
            Static("System.TimeProvider", "System").Unless(IsFallback)),
        new(Rules.WallClock, "the Resilience() of the service or user",
            New("Polly.ResiliencePipelineBuilder").Unless(use => SetsNearby(use, "TimeProvider"))),
        new(Rules.WallClock, "the Http(timeout) of the service or user",
            New(HttpClient).Unless(use => !TakesNothing(use)),
            Instance(HttpClient, "Timeout").Unless(use => !SetsFiniteTimeout(use) || ConfiguresFactory(use))),
        new(Rules.WallClock, "sim.CreateMemoryCache()",
            New("Microsoft.Extensions.Caching.Memory.MemoryCache").Unless(use => SetsNearby(use, "Clock"))),
        new(Rules.WallClock, "a token bucket that refills from the Now of the service, user or node",
            New("System.Threading.RateLimiting.TokenBucketRateLimiter"),
            New("System.Threading.RateLimiting.FixedWindowRateLimiter"),
            New("System.Threading.RateLimiting.SlidingWindowRateLimiter")),
    ];

    private static readonly Hazard[] Unseeded =
    [
        new(Rules.Unseeded, "the Random of the service, user or node, or sim.Random(\"name\")",
            Static("System.Random", "Shared"),
            New("System.Random").Unless(use => !TakesNothing(use)),
            Static("System.Security.Cryptography.RandomNumberGenerator",
                "Create", "Fill", "GetBytes", "GetHexString", "GetInt32", "GetItems", "GetString", "Shuffle"),
            Instance("System.Linq.Enumerable", "Shuffle")),
        new(Rules.Unseeded, "a counter, or an ID drawn from the Random of the service, user or node",
            Static("System.Guid", "NewGuid", "CreateVersion7")),
        new(Rules.Unseeded, "a stable hash such as XxHash32.HashToUInt32(bytes)",
            Instance("System.String", "GetHashCode").Unless(ImplementsGetHashCode),
            Instance("System.StringComparer", "GetHashCode").Unless(ImplementsGetHashCode),
            new Api(ApiKind.HashCode, "").Unless(ImplementsGetHashCode),
            Static("System.HashCode", "Combine").Unless(ImplementsGetHashCode)),
        new(Rules.Unseeded, "Order(), OrderBy(item => item.Key) or a sorted collection",
            Foreach("System.Collections.Concurrent.ConcurrentDictionary"),
            Foreach("System.Collections.Immutable.ImmutableDictionary"),
            Foreach("System.Collections.Immutable.ImmutableHashSet")),
    ];

    private static readonly Hazard[] OtherThread =
    [
        new(Rules.OtherThread, "a direct call or await, or _ = LoopAsync() for background work",
            Static(Task, "Run", "Factory"),
            Instance(Task, "ContinueWith").Unless(use => Mentions(use.Statement, "ExecuteSynchronously")),
            Static("System.Threading.ThreadPool", "QueueUserWorkItem"),
            New(Thread)),
        new(Rules.OtherThread, "the Delay(TimeSpan.Zero) of the service or user",
            Static(Task, "Yield")),
        new(Rules.OtherThread, "a loop or Task.WhenAll",
            Static("System.Threading.Tasks.Parallel", "For", "ForAsync", "ForEach", "ForEachAsync", "Invoke")),
        new(Rules.OtherThread, "Task.WhenAny in a loop",
            Static(Task, "WhenEach")),
        new(Rules.OtherThread, "Cancel",
            Instance(TokenSource, "CancelAsync")),
        new(Rules.OtherThread, "the Lock(key) or TryLock(key, slots, timeout) of the service or user",
            Instance("System.Threading.SemaphoreSlim", "WaitAsync").Unless(OnlyPolls)),
        new(Rules.OtherThread, "an unbounded Channel with AllowSynchronousContinuations, and await it without a token",
            Static("System.Threading.Channels.Channel", "CreateBounded", "CreateUnbounded")
                .Unless(use => SetsNearby(use, "AllowSynchronousContinuations"))),
        new(Rules.OtherThread, "a TaskCompletionSource with default options",
            Static("System.Threading.Tasks.TaskCreationOptions", "RunContinuationsAsynchronously")),
        new(Rules.OtherThread, "the Resilience() of the service or user",
            Instance("Polly.CircuitBreakerResiliencePipelineBuilderExtensions", "AddCircuitBreaker")
                .Unless(use => !SetsBreakerCallback(use))),
        new(Rules.OtherThread, "await pipeline.ExecuteAsync(…)",
            Instance("Polly.ResiliencePipeline", "Execute")),
    ];

    public static IReadOnlyList<Hazard> All { get; } = [.. WallClock, .. Unseeded, .. OtherThread];

    /// <summary>
    /// Tells whether a value of this type keeps using a clock, generator or thread after it was created. Any other
    /// value that is computed before the run, such as a timestamp, is an input to the simulation like its seed.
    /// </summary>
    public static bool CarriesHazard(ITypeSymbol? type) => type is { TypeKind: TypeKind.Delegate } or
    {
        Name: "Random" or "RandomNumberGenerator" or "TimeProvider" or "PeriodicTimer" or "CancellationTokenSource"
            or "CancellationToken" or "HttpClient" or "ResiliencePipeline" or "ResiliencePipelineBuilder"
            or "MemoryCache" or "IMemoryCache" or "Channel" or "TaskCompletionSource" or "RateLimiter"
            or "TokenBucketRateLimiter" or "FixedWindowRateLimiter" or "SlidingWindowRateLimiter",
    };

    private static Api Static(string type, params string[] members) => new(ApiKind.Static, type, members);

    private static Api Instance(string type, params string[] members) => new(ApiKind.Instance, type, members);

    private static Api New(string type) => new(ApiKind.New, type);

    // Integers hash to themselves, but the hash codes of strings and most other keys differ between processes.
    private static Api Foreach(string type) => new Api(ApiKind.Foreach, type).Unless(use =>
        ((INamedTypeSymbol)use.Symbol).TypeArguments[0] is { TypeKind: TypeKind.Enum }
            or { SpecialType: >= SpecialType.System_Boolean and <= SpecialType.System_UInt64 });

    private static bool TakesNothing(Reference use) => !use.Parameters.Any();

    private static bool TakesClock(Reference use) => use.Parameters.Any(p => p.Type.Name == "TimeProvider");

    private static bool TakesTimeout(Reference use) =>
        use.Parameters.Any(p => p.Name is "timeout" or "millisecondsTimeout");

    private static bool OnlyPolls(Reference use) =>
        use.Expression.Parent is InvocationExpressionSyntax call
        && call.ArgumentList.Arguments.FirstOrDefault()?.Expression.ToString() is "0" or "TimeSpan.Zero";

    private static bool SetsFiniteTimeout(Reference use) =>
        use.Expression.Parent is AssignmentExpressionSyntax assignment
        && assignment.Left == use.Expression
        && !Mentions(assignment.Right, "InfiniteTimeSpan");

    // AddSimulation moves the timeout of a factory's client to virtual time.
    private static bool ConfiguresFactory(Reference use) => use.Node.Ancestors().OfType<InvocationExpressionSyntax>()
        .Any(call => Mentions(call.Expression, "AddHttpClient") || Mentions(call.Expression, "ConfigureHttpClient"));

    private static bool SetsBreakerCallback(Reference use) =>
        SetsNearby(use, "OnOpened") || SetsNearby(use, "OnClosed") || SetsNearby(use, "OnHalfOpened");

    // `clock ?? TimeProvider.System` is the usual way to let a test supply the clock.
    private static bool IsFallback(Reference use) =>
        use.Expression.Parent is BinaryExpressionSyntax { OperatorToken.Text: "??" };

    private static bool ImplementsGetHashCode(Reference use) =>
        use.Node.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.Text == "GetHashCode";

    // CancelAfter uses the clock that the source was created with, which only its declaration can show.
    private static bool SourceMayHaveClock(Reference use)
    {
        var source = use.Expression is MemberAccessExpressionSyntax access ? use.File.Bind(access.Expression) : null;
        var declaration = source?.Symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax();
        return (declaration as VariableDeclaratorSyntax)?.Initializer?.Value switch
        {
            BaseObjectCreationExpressionSyntax creation => creation.ArgumentList?.Arguments.Count == 2,
            InvocationExpressionSyntax call => !Mentions(call, "CreateLinkedTokenSource"),
            _ => true,
        };
    }

    // Options are often set in a statement of their own, so this searches the whole block.
    private static bool SetsNearby(Reference use, string option) => use.Node.Ancestors()
        .First(node => node is BlockSyntax or TypeDeclarationSyntax or CompilationUnitSyntax)
        .DescendantNodes().OfType<AssignmentExpressionSyntax>()
        .Any(assignment => assignment.Left.GetLastToken().Text == option);

    private static bool Mentions(SyntaxNode code, string word) => code.DescendantTokens().Any(t => t.Text == word);
}
