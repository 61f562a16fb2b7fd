using static Fundamentals.Analyzers.Tests.AnalyzedCode;

namespace Fundamentals.Analyzers.Tests;

public sealed class HazardsTests
{
    [Theory]
    [InlineData("await Task.WhenAny(ann.Delay(1.Seconds), «Task.Delay»(200));")]
    [InlineData("«Thread.Sleep»(1);")]
    [InlineData("«new PeriodicTimer(1.Seconds)»;")]
    [InlineData("using var limit = «new CancellationTokenSource(200)»;")]
    [InlineData("CancellationTokenSource limit = «new(1.Seconds)»;")]
    [InlineData("var limit = new CancellationTokenSource(); limit.«CancelAfter»(200);")]
    [InlineData("var limit = CancellationTokenSource.CreateLinkedTokenSource([]); limit.«CancelAfter»(200);")]
    [InlineData("await ann.Call(\"shop\", 1).«WaitAsync»(1.Seconds); ann.Delay(1.Seconds).«Wait»(5);")]
    [InlineData("«new Timer(_ => { })»; «new System.Timers.Timer()»;")]
    [InlineData("_ = («DateTime.Now», «System.DateTime.UtcNow», «DateTime.Today», «DateTimeOffset.UtcNow»);")]
    [InlineData("var watch = Stopwatch.StartNew(); _ = (watch.«Elapsed», watch?.«ElapsedMilliseconds»);")]
    [InlineData("«Stopwatch.GetElapsedTime»(«Stopwatch.GetTimestamp»()); new Random(«Environment.TickCount»);")]
    [InlineData("await Task.Delay(1.Seconds, «TimeProvider.System»);")]
    [InlineData("«new ResiliencePipelineBuilder()».Build(); «new ResiliencePipelineBuilder<int>()».Build();")]
    [InlineData("«new HttpClient()»;")]
    [InlineData("new HttpClient(new HttpClientHandler()) { «Timeout» = 1.Seconds }; ann.Http().«Timeout» = 1.Seconds;")]
    [InlineData("«new MemoryCache(new MemoryCacheOptions())»;")]
    [InlineData("«new TokenBucketRateLimiter(new())»;")]
    [InlineData("«new FixedWindowRateLimiter(null)»; «new SlidingWindowRateLimiter(null)»;")]
    public void Analyze_WallClock_Warns(string script) => AssertWarns("SIM001", script);

    [Theory]
    [InlineData("«Random.Shared».Next(); «new Random()».Next(); Random dice = «new()»;")]
    [InlineData("«RandomNumberGenerator.GetInt32»(6); Enumerable.Range(1, 3).«Shuffle»();")]
    [InlineData("«Guid.NewGuid»(); Func<Guid> create = «Guid.CreateVersion7»;")]
    [InlineData("_ = ann.Name.«GetHashCode»() % «HashCode.Combine»(1, 2);")]
    [InlineData("var stock = new ConcurrentDictionary<string, int>(); foreach (var (item, count) in «stock») { }")]
    [InlineData("foreach (var item in «ImmutableDictionary<string, int>.Empty».Keys) { }")]
    [InlineData("foreach (var item in «ImmutableHashSet.Create(\"tea\")») { }")]
    [InlineData("_ = (ann.Name, 1).«GetHashCode»() + new { ann.Name }.«GetHashCode»() + sim.Options.«GetHashCode»();")]
    [InlineData("int Hash<T>(T key) => key!.«GetHashCode»(); Hash(1); StringComparer.Ordinal.«GetHashCode»(ann.Name);")]
    [InlineData("var peers = ImmutableHashSet.Create(\"a\"); «peers».Where(p => p != \"b\").First(); string.Join(\" \", «peers»);")]
    public void Analyze_UnseededRandomness_Warns(string script) => AssertWarns("SIM002", script);

    [Theory]
    [InlineData("await «Task.Run»(() => 1); await «Task.Factory».StartNew(() => 1); await «Task.Yield»();")]
    [InlineData("await ann.Delay(1.Seconds).«ContinueWith»(_ => 1);")]
    [InlineData("«Parallel.For»(0, 2, _ => { }); «ThreadPool.QueueUserWorkItem»(_ => { }); «new Thread(() => { })»;")]
    [InlineData("«Task.WhenEach»(ann.Delay(1.Seconds));")]
    [InlineData("await new CancellationTokenSource().«CancelAsync»();")]
    [InlineData("await new SemaphoreSlim(1).«WaitAsync»(); «Channel.CreateUnbounded<int>»();")]
    [InlineData("new TaskCompletionSource(«TaskCreationOptions.RunContinuationsAsynchronously»);")]
    [InlineData("ann.Resilience().Build().«Execute»(() => 1);")]
    [InlineData("new ResiliencePipelineBuilder { TimeProvider = sim }.«AddCircuitBreaker»(new() { OnOpened = _ => default });")]
    public void Analyze_OtherThread_Warns(string script) => AssertWarns("SIM003", script);

    [Theory]
    [InlineData("await ann.Delay(ann.Random.Next(5).Seconds); _ = (ann.Now, sim.GetUtcNow(), new Random(7));")]
    [InlineData("await Task.Delay(1.Seconds, sim).WaitAsync(1.Seconds, sim); new PeriodicTimer(1.Seconds, sim);")]
    [InlineData("await ann.Delay(1.Seconds).WaitAsync(new CancellationTokenSource().Token);")]
    [InlineData("var limit = new CancellationTokenSource(1.Seconds, sim); limit.CancelAfter(200);")]
    [InlineData("void Extend(CancellationTokenSource limit) => limit.CancelAfter(200); Extend(null);")]
    [InlineData("TimeProvider clock = sim; _ = clock ?? TimeProvider.System;")]
    [InlineData("new ResiliencePipelineBuilder { TimeProvider = sim }.Build();")]
    [InlineData("var builder = new ResiliencePipelineBuilder(); builder.TimeProvider = sim;")]
    [InlineData("var options = new MemoryCacheOptions { Clock = null }; new MemoryCache(options);")]
    [InlineData("new HttpClient(new HttpClientHandler());")]
    [InlineData("await new SemaphoreSlim(1).WaitAsync(0);")]
    [InlineData("Channel.CreateUnbounded<int>(new() { AllowSynchronousContinuations = true });")]
    [InlineData("_ = ann.Delay(1.Seconds).ContinueWith(_ => 1, TaskContinuationOptions.ExecuteSynchronously);")]
    [InlineData("foreach (var item in new ConcurrentDictionary<int, string>()) { }")]
    [InlineData("foreach (var item in new ConcurrentDictionary<string, int>().Keys.Order()) { }")]
    [InlineData("ann.Note(nameof(DateTime.UtcNow) + 7.GetHashCode());")]
    [InlineData("_ = new { Id = 7 }.GetHashCode() + ImmutableHashSet.Create(\"a\").Order().First().Length;")]
    [InlineData("var http = ann.Http(); http.Timeout = Timeout.InfiniteTimeSpan; _ = http.Timeout;")]
    [InlineData("void AddHttpClient(Action<HttpClient> configure) { } AddHttpClient(http => http.Timeout = 1.Seconds);")]
    [InlineData("ann.Resilience().AddCircuitBreaker(new() { OnOpened = _ => default }); using (await ann.Lock(1)) { }")]
    public void Analyze_ReplacementOrHarmlessUse_IsSilent(string script) => AssertCells(InClient(script));

    [Fact]
    public void Analyze_HelperThatTakesACaller_Warns() => AssertCells("Task BackOff(Caller caller) => «Task.Delay»(200);");

    [Fact]
    public void Analyze_HashCodeThatImplementsGetHashCode_IsSilent() => AssertCells(
        "class Key(string name) { public override int GetHashCode() => HashCode.Combine(name.GetHashCode(), 1); }",
        InClient("new Key(\"tea\").GetHashCode();"));

    [Fact]
    public void Analyze_TypeOfTheSameNameInAnotherNamespace_IsSilent() =>
        AssertCells("static class Guid { public static int NewGuid() => 1; }", InClient("Guid.NewGuid();"));

    [Fact]
    public void Analyze_TypeImportedOrAliasedInAnEarlierCell_Warns() => AssertCells(
        "using static System.Guid; using Clock = System.DateTime;", InClient("_ = («NewGuid»(), «Clock.UtcNow»);"));

    [Fact]
    public void Analyze_CollectionDeclaredInAnEarlierCell_Warns() => AssertCells(
        "var stock = new ConcurrentDictionary<string, int>();", InClient("foreach (var item in «stock») { }"));

    private static void AssertWarns(string id, string script) =>
        Assert.Equal([id], AssertCells(InClient(script)).Select(warning => warning.Id).Distinct());

    private static string InClient(string script) => $"sim.AddClient(\"ann\", async ann => {{ {script} }});";
}
