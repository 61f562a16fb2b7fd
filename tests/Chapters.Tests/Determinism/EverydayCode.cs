namespace Chapters.Tests.Determinism;

/// <summary>Ordinary C# inside a simulation, and what a cell must say about it on a desktop and in a browser.</summary>
internal static class EverydayCode
{
    /// <summary>An earlier cell, with helpers and objects that are created outside any simulation.</summary>
    public const string Setup = """
        using Polly;
        using dt = System.DateTime;
        using Stopwatch = System.Diagnostics.Stopwatch;
        var hour = TimeSpan.FromHours(1);
        var watch = Stopwatch.StartNew();
        Random unseeded = new(), seeded = new(1);
        var clock = TimeProvider.System;
        var token = new CancellationTokenSource(hour).Token;
        var breaker = new ResiliencePipelineBuilder().AddCircuitBreaker(new()).Build();
        string Stamp() => $"{DateTime.UtcNow:O}";
        async Task Fail(Client client, int afterSeconds)
        {
            if (afterSeconds > 0)
                await client.Delay(afterSeconds.Seconds);
            throw new InvalidOperationException("Out of stock.");
        }
        void Simulate(Func<Simulation, Client, Task> script)
        {
            var sim = new Simulation(seed: 1);
            sim.AddClient("ann", ann => script(sim, ann));
            sim.RunFor(60.Seconds);
        }
        class Shop : IStateMachine
        {
            public void Receive(INode node, Message message) => node.Reply(message, Environment.TickCount64);
        }
        class Cart : Shop
        {
            Guid id = Guid.NewGuid();
        }
        class Till : Shop
        {
            public TimeProvider Clock { get; init; } = TimeProvider.System;
        }
        var newId = Guid.NewGuid;
        Func<int, int> roll = unseeded.Next, seededRoll = seeded.Next;
        Func<TimeSpan, CancellationToken, Task> delay = Task.Delay;
        Action<int> sleep = Thread.Sleep;
        delegate void Filler(Span<byte> bytes);
        Filler fill = unseeded.NextBytes;
        Action<int[]> shuffle = unseeded.Shuffle;
        Action onTick = null, onStop = null;
        onTick += watch.Restart;
        onStop += watch.Stop;
        onStop -= watch.Stop;
        class Dice : Random
        {
            public Dice() { }
            public Dice(int seed) : base(seed) { }
            public int Roll() => Next(6);
        }
        class LoadedDice : Random
        {
            public override int Next() => base.Next() | 1;
        }
        class StreamAdapter(RandomStream stream) : Random
        {
            protected override double Sample() => stream.NextDouble();
        }
        Random dice = new Dice(), timeSeeded = new Random(DateTime.Now.Millisecond + 2);
        var drawnSeed = Random.Shared.Next(1_000_000, int.MaxValue);
        var drawnSeeded = new Random(drawnSeed);
        record Sku(string Name);
        class Customer(string name)
        {
            readonly int hash = HashCode.Combine(name);
            int HashOfName() => name.GetHashCode();
            public override int GetHashCode() => hash ^ HashOfName() ^ name.GetHashCode();
        }
        class Account(int id)
        {
            public override int GetHashCode() => id.GetHashCode();
        }
        var nextOf = typeof(Random).GetMethod("Next", Type.EmptyTypes);
        var boundNext = nextOf.CreateDelegate<Func<int>>(unseeded);
        var openNext = (Func<Random, int>)Delegate.CreateDelegate(typeof(Func<Random, int>), nextOf);
        var readClock = typeof(DateTime).GetProperty("Now").GetMethod.CreateDelegate<Func<DateTime>>();
        var stock = new System.Collections.Concurrent.ConcurrentDictionary<string, int> { ["tea"] = 1, ["jam"] = 2 };
        var tags = System.Collections.Immutable.ImmutableHashSet.Create("new", "sale");
        string FirstOf(IEnumerable<string> names) => names.First();
        void Sql(FormattableString statement) => Worker.KilledAtEveryStep(
            "CREATE TABLE orders(id, at DEFAULT CURRENT_TIMESTAMP)",
            worker => worker.Execute(statement),
            _ => { }).Count();
        var deadline = Task.Delay(hour);
        class FixedClock : TimeProvider
        {
            public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch;
        }
        class SkewedClock : TimeProvider
        {
            public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddSeconds(1);
        }
        class Poller
        {
            public Timer Timer;
            public TimeProvider Clock = TimeProvider.System;
            public Random Random { get; init; } = new();
        }
        class SlowHandler : HttpMessageHandler
        {
            protected override async Task<HttpResponseMessage> SendAsync(
                HttpRequestMessage request, CancellationToken cancel) => new();
        }
        var tickSeeded = new Random(Environment.TickCount);
        class Lottery(int seed) { public Random Random = new(seed); }
        var lottery = new Lottery((int)DateTime.Now.Ticks | 1 << 30);
        var carts = new System.Collections.Concurrent.ConcurrentDictionary<int, List<int>> { [1] = [1], [2] = [2] };
        T ParseAs<T>(string text) where T : IParsable<T> => T.Parse(text, null);
        IEnumerable<string> Tags() => tags;
        class Spinner(int seed) : Random(seed);
        var shelf = System.Collections.Frozen.FrozenSet.ToFrozenSet(new Sku[] { new("tea"), new("jam") });
        """;

    /// <summary>The recommended replacements, harmless look-alikes, and timing from outside.</summary>
    public const string Safe = """
        watch.Restart();
        Simulate(async (sim, ann) =>
        {
            using var timeout = new CancellationTokenSource(hour, sim);
            timeout.CancelAfter(hour);
            await ann.Delay(seeded.Next(9).Milliseconds, timeout.Token);
            await ann.Delay(1.Seconds, new CancellationTokenSource().Token).WaitAsync(hour, sim);
            await Task.Delay(1.Seconds, sim);
            sim.GetElapsedTime(sim.GetTimestamp());
            await ann.Resilience().AddRetry(new() { UseJitter = true }).AddCircuitBreaker(new()).AddTimeout(hour)
                .Build().ExecuteAsync(async cancel => await ann.Delay(1.Seconds, cancel));
            await ann.Resilience<int>().AddHedging(new()).Build().ExecuteAsync(async _ => 1);
            await new ResiliencePipelineBuilder { TimeProvider = sim }.AddTimeout(hour)
                .Build().ExecuteAsync(async _ => 1);
            await new ResiliencePipelineBuilder().AddRetry(new() { Delay = 0.Seconds })
                .Build().ExecuteAsync(async _ => 1);
            _ = ann.Call("ann", "no response");
            seededRoll(6);
            onStop?.Invoke();
            new Dice(1).Roll();
            new StreamAdapter(ann.Random).Next(6);
            new Random(seeded.Next()).Next();
            new HashSet<object> { new Customer("Ann"), new Sku("tea") }.Contains(("tea", 1));
            _ = (new Account(7).GetHashCode() % 3, 1.5m.GetHashCode() % 3, "a".GetHashCode() == "b".GetHashCode());
            new SemaphoreSlim(0).Wait(0);
            Monitor.TryEnter(new object(), hour);
            SpinWait.SpinUntil(() => true, hour);
            using (sim.RecordSpans("shop"))
                new System.Diagnostics.ActivitySource("shop").StartActivity("buy").Stop();
            new System.Diagnostics.ActivityEvent("paid", sim.GetUtcNow());
            _ = (new FixedClock().GetLocalNow(), new Spinner(1).Next());
            _ = (DateTime.Parse("2030-03-04 10:00"), DateTime.Parse("3/4/26"), DateTime.ParseExact("2030", "yyyy", null));
            DateTime.TryParseExact("n/a", "yyyy-MM-dd", null, default, out _);
            new Poller { Clock = sim, Random = seeded }.Random.Next();
            await ann.Delay(1.Seconds).ContinueWith(_ => { }, TaskContinuationOptions.ExecuteSynchronously);
            foreach (var item in carts.GetOrAdd(1, _ => [])) ann.Note($"{item}");
            foreach (var cart in carts.OrderBy(cart => cart.Key)) carts.TryUpdate(cart.Key, [], cart.Value);
            var isFound = tags.Any(tag => tag == "new");
            new HttpRequestMessage().Headers.TryGetValues("Idempotency-Key", out var keys);
            new List<int>().AddRange(isFound ? [1] : [2, 3]);
            byte face = seeded.Next(2) switch { 0 => 1, _ => 2 };
            _ = ann.Delay(hour) is { IsCompleted: true };
            _ = (ParseAs<double>("1.5"), ParseAs<DateTime>("2030-03-04"));
            Action<int> pause = Thread.Sleep;
            pause -= Thread.Sleep;
            pause?.Invoke(0);
            var doubled = stock.ToDictionary(item => item.Key, item => 2 * item.Value);
            if (doubled["jam"] != 4 || !new HashSet<Func<int>> { seeded.Next }.Remove(seeded.Next))
                throw new InvalidOperationException("A probe changed a result.");
            _ = await Task.WhenAny(Task.Delay(1.Seconds, sim), ann.Delay(hour), ann.Delay(hour));
            _ = (stock.ToDictionary()["tea"], stock.OrderBy(item => item.Value).ThenBy(item => item.Key).First());
            typeof(Simulation).GetMethod("GetUtcNow").Invoke(sim, null);
            default(Stopwatch)?.Stop();
            new Till { Clock = sim }?.Clock.GetUtcNow();
            await new SemaphoreSlim(1).WaitAsync(hour);
            await new SemaphoreSlim(0).WaitAsync(0);
            try { await ann.Http().GetAsync("no-host"); } catch (InvalidOperationException) { }
            _ = (nextOf.Invoke(seeded, null), openNext(seeded), nextOf.CreateDelegate<Func<int>>(seeded)());
            _ = (stock.Keys.Order().First(), stock.Values.Sum(), tags.Where(tag => tag != "").Count(), stock["tea"]);
            _ = (from item in stock orderby item.Key select item.Value).First();
            _ = (FirstOf(["a", "b"]), System.Collections.Immutable.ImmutableHashSet.Create(1, 2).First());
            var sortedTags = tags.ToList();
            sortedTags.Sort();
            string.Join(",", sortedTags);
            Sql($"INSERT INTO orders(id, at) VALUES ('random()', date({"2030-01-01"})) -- CURRENT_TIME");
        });
        _ = (boundNext(), readClock(), tags.First());
        Sql($"INSERT INTO orders(id) VALUES (random())");
        var fuzzed = new Simulation((ulong)drawnSeed);
        fuzzed.At(1.Seconds, () => drawnSeeded.Next());
        fuzzed.RunFor(2.Seconds);
        new Simulation(1).RunWhile(() => watch.Elapsed > hour);
        _ = (watch.Elapsed, Stamp(), unseeded.Next(), breaker.Execute(() => 1));
        """;

    /// <summary>Client scripts, each with the API that its one warning names.</summary>
    public static readonly (string Api, string Script)[] Hazards =
    [
        ("DateTime.UtcNow", "Stamp();"),
        ("DateTimeOffset.Now", "sim.At(1.Seconds, () => _ = DateTimeOffset.Now);"),
        ("Environment.TickCount64", "sim.AddNode(\"shop\", new Shop()); await ann.Call(\"shop\", 1);"),
        ("Stopwatch", "_ = watch.Elapsed;"),
        ("Stopwatch", "_ = Stopwatch.StartNew().ElapsedMilliseconds;"),
        ("TimeProvider.System", "clock.GetUtcNow();"),
        ("TimeProvider.System", "new Till()?.Clock.GetUtcNow();"),
        ("Stopwatch", "_ = $\"{new[] { watch }?[0]?.Elapsed}\";"),
        ("DateTime.Now", "_ = new { DateTime.Now }.Now;"),
        ("Guid.NewGuid", "newId();"),
        ("new Random()", "Enumerable.Range(1, 3).Select(roll).Sum();"),
        ("Task.Delay", "_ = delay(hour, default);"),
        ("Thread.Sleep", "sleep(0);"),
        ("Thread.Sleep", "Thread.Sleep(timeout: new(0));"),
        ("SemaphoreSlim.WaitAsync", "_ = new SemaphoreSlim(0).WaitAsync(hour);"),
        ("a real HttpClient", "try { await new HttpClient().GetFromJsonAsync<int>(\"no-host\"); } catch { }"),
        ("Thread.Sleep", "Thread.Sleep(0);"),
        ("Task.Delay", "await Task.WhenAny(ann.Delay(1.Seconds), Task.Delay(hour));"),
        ("Task.WaitAsync", "await ann.Delay(1.Seconds).WaitAsync(hour);"),
        ("a CancellationTokenSource timeout", "using CancellationTokenSource source = new(hour);"),
        ("a CancellationTokenSource timeout", "new CancellationTokenSource().CancelAfter(hour);"),
        ("a CancellationTokenSource timeout", "token.ThrowIfCancellationRequested();"),
        ("a CancellationTokenSource timeout", "await ann.Delay(1.Seconds, token);"),
        ("Timer", "using var timer = new Timer(_ => { }, null, hour, hour);"),
        ("PeriodicTimer", "_ = new PeriodicTimer(hour).WaitForNextTickAsync();"),
        ("Random.Shared", "Random.Shared.Next();"),
        ("new Random()", "unseeded.NextDouble();"),
        ("new Random()", "fill(new byte[1]);"),
        ("new Random()", "shuffle([1, 2]);"),
        ("Stopwatch", "onTick();"),
        ("new Random()", "dice.Next();"),
        ("new Random()", "new Dice().Roll();"),
        ("new Random()", "new LoadedDice().Next();"),
        ("a Random whose seed differs on every run", "timeSeeded.Next();"),
        ("a Random whose seed differs on every run", "drawnSeeded.Next();"),
        ("String.GetHashCode", "_ = \"tea\".GetHashCode() % 3;"),
        ("String.GetHashCode", "_ = EqualityComparer<string>.Default.GetHashCode(\"tea\") % 3;"),
        ("Sku.GetHashCode", "_ = new Sku(\"tea\").GetHashCode() % 3;"),
        ("Customer.GetHashCode", "_ = new Customer(\"Ann\").GetHashCode() % 3;"),
        ("HashCode.Combine", "_ = HashCode.Combine(1, 2) % 3;"),
        ("the timeout of SpinWait.SpinUntil", "SpinWait.SpinUntil(() => false, 1);"),
        ("Activity.Start", "new System.Diagnostics.Activity(\"buy\").Start().Stop();"),
        ("DateTime.UtcNow", "typeof(DateTime).GetProperty(\"UtcNow\").GetValue(null);"),
        ("Guid.NewGuid", "typeof(Guid).GetMethod(\"NewGuid\").Invoke(null, null);"),
        ("new Random()", "nextOf.Invoke(unseeded, null);"),
        ("new Random()", "boundNext();"),
        ("new Random()", "openNext(unseeded);"),
        ("DateTime.Now", "_ = new Lazy<DateTime>(readClock).Value;"),
        ("Environment.TickCount", "new RandomStream((ulong)Environment.TickCount, \"jitter\").Next(6);"),
        ("File.GetLastWriteTimeUtc", "File.GetLastWriteTimeUtc(\"setup.csx\");"),
        ("FileSystemInfo.CreationTime", "_ = new FileInfo(\"setup.csx\").CreationTime;"),
        ("the order of this ConcurrentDictionary", "foreach (var name in stock.Keys) ann.Note(name);"),
        ("the order of this ImmutableHashSet", "var copy = tags.ToList(); ann.Note(copy[0]);"),
        ("the order of this ImmutableHashSet", "FirstOf(tags);"),
        ("the order of this Hashtable",
            "new System.Collections.Hashtable { [\"a\"] = 1, [\"b\"] = 2 }.Keys.Cast<string>().First();"),
        ("the order of this ConcurrentDictionary", "FirstOf(stock.Keys);"),
        ("SQL's random()", "Sql($\"INSERT INTO orders VALUES (RANDOM(), 1)\");"),
        ("SQL's CURRENT_TIMESTAMP in a default of orders", "Sql($\"INSERT INTO orders(id) VALUES (1)\");"),
        ("the order of this ConcurrentDictionary", "stock.OrderBy(item => item.Value).First();"),
        ("the order of this ConcurrentDictionary", "stock.ToDictionary().Keys.First();"),
        ("the order of this ImmutableHashSet", "var copy = new HashSet<string>(tags); copy.First();"),
        ("the order of this FrozenSet", "shelf.First();"),
        ("the order of this ConcurrentDictionary", "System.Text.Json.JsonSerializer.Serialize(stock);"),
        ("Task.Delay", "await Task.WhenAny(ann.Delay(1.Seconds), deadline);"),
        ("Task.Delay", "await Task.WhenAny(ann.Delay(1.Seconds), ann.Delay(hour), deadline);"),
        ("Task.Delay", "_ = deadline.IsCompleted;"),
        ("a CancellationTokenSource timeout", "await ann.Delay(1.Seconds).WaitAsync(token);"),
        ("the base class's TimeProvider.GetTimestamp", "new FixedClock().GetTimestamp();"),
        ("the base class's TimeProvider.GetUtcNow", "new SkewedClock().GetUtcNow();"),
        ("new Random()", "new StreamAdapter(ann.Random).Next();"),
        ("new Random()", "Activator.CreateInstance<Dice>().Next(6);"),
        ("the current date that DateTime.Parse fills in", "DateTime.Parse(\"10:26\");"),
        ("the current date that DateTimeOffset.TryParse fills in",
            "DateTimeOffset.TryParse(\"March 4\".AsSpan(), out _);"),
        ("the current date that DateTime.ParseExact fills in", "DateTime.ParseExact(\"1026\", \"HHmm\", null);"),
        ("new ActivityEvent", "new System.Diagnostics.ActivityEvent(\"paid\");"),
        ("Activity.Start", "new System.Diagnostics.Activity(\"buy\").SetStartTime(DateTime.UnixEpoch).Start().Stop();"),
        ("the order of this ImmutableHashSet", "foreach (var tag in Tags()) ann.Note(tag);"),
        ("the order of this ImmutableHashSet", "var list = tags.ToList(); list.OrderBy(tag => tag.Length).First();"),
        ("the order of this ImmutableHashSet", "tags.Where(_ => seeded.Next(2) > 0).Order().Count();"),
        ("a Random whose seed differs on every run", "tickSeeded.Next();"),
        ("a Random whose seed differs on every run", "lottery.Random.Next();"),
        ("Task.Delay", "_ = deadline is { IsCompleted: true };"),
        ("this statement", "_ = (Watch: watch, 1) is { Watch.ElapsedTicks: > 5 };"),
        ("the current date that IParsable.Parse fills in", "ParseAs<DateTime>(\"10:00\");"),
        ("Environment.TickCount", "new Random(Environment.TickCount).Next();"),
        ("Tuple.GetHashCode", "_ = Tuple.Create(\"tea\", 1).GetHashCode() % 3;"),
        ("a CancellationTokenSource timeout", "await new MemoryStream().WriteAsync(new byte[1], token);"),
        ("Stopwatch", "_ = watch is { ElapsedMilliseconds: > 5 };"),
        ("Stopwatch", "ann.Note($\"Took {watch}\");"),
        ("DateTime.UtcNow", "_ = dt.UtcNow;"),
        ("Timer", "new Poller().Timer = new(_ => { });"),
        ("HttpClient.Timeout", "await new HttpClient(new SlowHandler()).GetAsync(\"http://shop\");"),
        ("Task.Run", "_ = Task.Run(() => { });"),
        ("Parallel.For", "Parallel.For(0, 1, _ => { });"),
        ("Task.WhenEach", "Task.WhenEach(ann.Delay(hour));"),
        ("Task.ContinueWith", "ann.Delay(hour).ContinueWith(_ => { });"),
        ("Enumerable.Shuffle", "new[] { 1, 2 }.Shuffle().First();"),
        ("RandomNumberGenerator", "System.Security.Cryptography.RandomNumberGenerator.Fill(new byte[1].AsSpan());"),
        ("this Polly pipeline", "await breaker.ExecuteAsync(async _ => 1);"),
        ("this Polly pipeline", "await new ResiliencePipelineBuilder<int>().AddTimeout(hour).Build()"
            + ".ExecuteAsync(async cancel => { await ann.Delay(1.Seconds, cancel); return 1; });"),
        ("this Polly pipeline's Randomizer", "await new ResiliencePipelineBuilder { TimeProvider = sim }"
            + ".AddRetry(new() { UseJitter = true }).Build().ExecuteAsync(async _ => 1);"),
    ];

    /// <summary>Client scripts, each with a part of the error that it must cause.</summary>
    public static readonly (string Error, string Script)[] Failures =
    [
        ("The cause is Task.Delay on real time", "await Task.Delay(hour);"),
        ("line 1) failed at 00:00:00: InvalidOperationException: Out of stock.", "_ = Fail(ann, 0);"),
        ("line 1) failed at 00:00:02: InvalidOperationException: Out of stock.", "_ = Fail(ann, 2);"),
        ("A background task of client ann failed at 00:00:03",
            "async Task Loop() => await Fail(ann, 3); sim.At(0.Seconds, () => Loop());"),
        ("may not reproduce this run, because it used Random.Shared", "await Fail(ann, Random.Shared.Next(9));"),
    ];

    /// <summary>Gets one cell that runs each of <see cref="Hazards"/> in its own simulation.</summary>
    public static string AllHazards => CellOf(Hazards);

    public static string Simulate(string script) => $"Simulate(async (sim, ann) => {{ {script} }});";

    public static void AssertWarnsOfAllHazards(string output) => AssertWarnsOf(Hazards, output);

    // Every cell here has the same name, and a cell shows the same warning for the same line only once.
    public static string CellOf(IEnumerable<(string Api, string Script)> hazards) =>
        string.Join('\n', hazards.Select(hazard => Simulate(hazard.Script)).Prepend("#line 1000"));

    public static void AssertWarnsOf(IEnumerable<(string Api, string Script)> hazards, string output) => Assert.Equal(
        hazards.Select(hazard => hazard.Api),
        output.Split("Warning: ").Skip(1)
            .Select(text => text.Split(
                [": ", " runs on", " ignores", " could not", " may differ", " moves"], StringSplitOptions.None)[1]));
}
