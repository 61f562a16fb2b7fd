namespace Chapters.Tests.Determinism;

public sealed class EverydayCodeTests(SessionWithTheCourse course) : IClassFixture<SessionWithTheCourse>, IAsyncLifetime
{
    public async ValueTask InitializeAsync() => Assert.Equal("", await RunAsync(EverydayCode.Setup));

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Run_WallClockOrUnseededRandomness_Warns() =>
        EverydayCode.AssertWarnsOfAllHazards(await RunAsync(EverydayCode.AllHazards));

    [Fact]
    public async Task Run_ReplacementsAndTimingFromOutside_AreSilent() =>
        Assert.Equal("", await RunAsync(EverydayCode.Safe));

    [Fact]
    public async Task Run_LostClientOrBackgroundException_FailsTheCell()
    {
        foreach (var (error, script) in EverydayCode.Failures)
            Assert.Contains(error, await RunAsync(EverydayCode.Simulate(script)));
    }

    [Fact]
    public async Task Run_HashOrderedCollection_WarnsUnlessTheResultIsKnownToIgnoreOrder()
    {
        static string Script(string code) => $"var (n, seen) = (0, new SortedSet<int>()); {code};";
        string[] orderFree =
        [
            "stock.Count(item => seen.Contains(item.Value))", "stock.Sum(item => Math.Abs(item.Value))",
            "stock.Keys.Order(StringComparer.Ordinal).First()", "stock.MaxBy(item => (item.Value, item.Key))",
            "stock.Select(item => new { item.Key }).Count()", "stock.AddOrUpdate(\"tea\", _ => n++, (_, old) => old)",
            "stock.ToDictionary().TryGetValue(\"tea\", out n)", "stock.ToArray().Max(item => item.Value)",
            "int Tally<T>(T all) where T : IEnumerable<int>, allows ref struct { foreach (var _ in all) n++; "
                + "return n; } Tally(seen)",
            "stock.Keys.Count(string.IsNullOrEmpty)", "new List<object>().Add(stock)",
        ];
        string[] ordered =
        [
            "foreach (var item in stock) n += item.Value", "stock.Values.Sum(count => 0.1 * count)",
            "stock.Values.Count(count => (n = 31 * n + count) > 0)", "stock.Values.Count(seen.Add)",
            "Func<int, bool> isNew = seen.Add; stock.Values.Any(isNew)", "stock.Keys.Select((key, i) => key + i).Min()",
            "stock.GroupBy(item => item.Value).Min(group => group.First().Key)", "stock.ToList().Find(_ => true)",
            "stock.Values.ToList().GetRange(0, 1).Sum()", "stock.DistinctBy(item => item.Value).Min(item => item.Key)",
            "var keys = stock.Keys.ToList(); ann.Note(keys[0]); keys.Sort()",
            "var keys = stock.Keys.ToList(); if (n > 0) keys.Sort(); ann.Note(keys[0])",
            "var keys = stock.Keys.ToList(); keys.Sort((a, b) => a.Length - b.Length); ann.Note(keys[0])",
            "stock.Select(item => new { Key = item.Value, Name = item.Key }).OrderBy(item => item.Key).First()",
            "new Registry { [1] = 1, [2] = 2 }.First()",
            "void Walk<T>(T all) where T : System.Collections.IEnumerable { foreach (var _ in all) n++; } Walk(stock)",
        ];

        Assert.Equal("", await RunAsync(
            "class Registry : System.Collections.Concurrent.ConcurrentDictionary<int, int>;"));
        Assert.Equal("", await RunAsync(EverydayCode.CellOf(orderFree.Select(code => ("", Script(code))))));
        await AssertWarnsOfAsync([.. ordered.Select(code => ("the order of this ConcurrentDictionary", Script(code)))]);
        await AssertWarnsOfAsync(("the order of this ImmutableHashSet", "tags.ToBuilder().First();"));
    }

    [Fact]
    public async Task Run_ManySimulations_WarnsOncePerExecutionOfTheCell()
    {
        const string Sweep = "for (var i = 0; i < 3; i++) Simulate(async (_, _) => Stamp());";
        const string Warning = "Warning: Cell 2, line 10: DateTime.UtcNow runs on the wall clock, not on virtual time, "
            + "so the results may be wrong. In a simulation, use sim.GetUtcNow() or node.Now.\n";

        Assert.Equal(Warning, await RunAsync(Sweep));
        Assert.Equal(Warning, await RunAsync(Sweep));
    }

    [Fact]
    public async Task Run_ClientStartedByAnEarlierCell_WarnsInTheCurrentCell()
    {
        Assert.Equal("", await RunAsync("""
            var paused = new Simulation(seed: 1);
            paused.AddClient("ann", async ann => { await ann.Delay(hour); Stamp(); });
            paused.RunFor(1.Seconds);
            """));

        Assert.StartsWith("Warning: Cell 2, line 10: DateTime.UtcNow", await RunAsync("paused.Run();"));
    }

    [Fact]
    public async Task New_StateMachineWithRandomInitialState_Warns() =>
        Assert.StartsWith("Warning: Cell 2, line 29: Guid.NewGuid ignores", await RunAsync("new Cart();"));

    [Fact]
    public async Task New_StateMachineWhoseConstructorCallsAHelper_WarnsUnlikeTheHelperAlone()
    {
        Assert.Equal("", await RunAsync("""
            class Session { public Guid Id { get; } = Guid.NewGuid(); }
            class Follower : Shop
            {
                int timeoutMs;
                public Follower(bool resets) { if (resets) ResetTimeout(); }
                public void ResetTimeout() => timeoutMs = Random.Shared.Next(150, 300);
            }
            class Basket : Shop { Session session = new(); }
            new Follower(resets: DateTime.Now.Year < 0).ResetTimeout();
            """));

        Assert.Equal(
            "Warning: Cell 2, line 6: Random.Shared ignores the simulation's seed, so the run cannot be replayed. In a "
            + "simulation, use client.Random, node.Random or sim.Random(\"name\"), and move this from the constructor "
            + "to Start.\n",
            await RunAsync("new Follower(resets: true);"));
        foreach (var creation in new[]
        {
            "Basket basket = new();",
            "T Make<T>() where T : new() => new T(); Make<Basket>();",
            "Activator.CreateInstance(typeof(Basket));",
            "typeof(Basket).GetConstructor([]).Invoke([]);",
            "_ = new Lazy<Basket>().Value;",
            "class Tagged(Session tag) : Shop; class Order() : Tagged(new()); _ = new Lazy<Order>().Value;",
            "class Late : Shop { public Late() { var dice = new Random(1); for (var i = 0; i < 5000; i++) dice.Next(); "
                + "new Session(); } } new Late();",
        })
            Assert.StartsWith("Warning: Cell 2, line 1: Guid.NewGuid", await RunAsync(creation));
    }

    [Fact]
    public async Task New_StateMachinesOfAnyShape_BehaveAsWritten() =>
        Assert.Equal("True Leaf { Id = 2 }", await RunAsync("""
            interface IIdle : IStateMachine { void IStateMachine.Receive(INode node, Message message) { } }
            readonly struct Empty : IIdle;
            record struct Slot(int Id) : IIdle;
            record Leaf(int Id) : IIdle;
            partial class Split<T> : IIdle;
            partial class Split<T> : IIdle { }
            Console.Write($"{new Slot(0) == default} {new Leaf(1) with { Id = 2 }}");
            """));

    [Fact]
    public async Task Run_BackgroundTaskResumesOnTheThreadPool_StillWarns()
    {
        var output = await RunAsync("""
            Task consumer = null;
            async Task Consume(Task order) { await order; Guid.NewGuid(); }
            Simulate(async (sim, ann) =>
            {
                var order = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                consumer = Consume(order.Task);
                order.SetResult();
            });
            await consumer;
            Guid.NewGuid();
            """);

        Assert.Matches(@"^Warning: Cell 2, line 2: Guid\.NewGuid .* has also left the simulation's thread.*\n$", output);
    }

    [Fact]
    public async Task Compile_TreeThatAssignsAProbedProperty_StillWorks() =>
        Assert.Equal("tea", await RunAsync("""
            using Tree = System.Linq.Expressions.Expression;
            var cookie = new System.Net.Cookie();
            var name = Tree.Property(Tree.Constant(cookie), "Name");
            Tree.Lambda<Action>(Tree.Assign(name, Tree.Constant("tea"))).Compile()();
            Console.Write(cookie.Name);
            """));

    [Fact]
    public async Task Run_ProbedCode_KeepsInferredNamesAndArgumentText()
    {
        Assert.Equal("", await RunAsync("""
            var order = (DateTime.UtcNow, Id: 1);
            (DateTime At, int Id) renamed = (DateTime.UtcNow, 1);
            var (at, id) = (DateTime.UtcNow, 1);
            string Quote(int n, [System.Runtime.CompilerServices.CallerArgumentExpression("n")] string s = "") => s;
            """));

        Assert.Equal("seeded.Next()", await RunAsync("_ = order.UtcNow; Console.Write(Quote(seeded.Next()));"));
    }

    [Fact]
    public async Task Run_DiscardOfATaskThatIsHandledElsewhere_IsSilent() =>
        Assert.Equal("", await RunAsync(EverydayCode.Simulate("""
            Task pending = null;
            Task LoadOnce() => pending ??= Fail(ann, 1);
            _ = LoadOnce();
            _ = new[] { pending }.First();
            _ = await Task.WhenAny(pending, ann.Delay(9.Seconds));
            try { await pending; } catch (InvalidOperationException) { }
            """)));

    [Fact]
    public async Task Run_HelperFromALoadedFile_Warns()
    {
        var file = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():N}.csx");
        await File.WriteAllTextAsync(file, "Guid Loaded() => Guid.NewGuid();", TestContext.Current.CancellationToken);
        var output = await RunAsync($"#load \"{file}\"\n{EverydayCode.Simulate("Loaded();")}");
        File.Delete(file);

        Assert.StartsWith($"Warning: {Path.GetFileName(file)}, line 1: Guid.NewGuid ignores", output);
    }

    [Fact]
    public async Task Run_CachesAndRateLimiters_WarnOnlyIfTheyDependOnTheWallClock()
    {
        await RunAsync("#r \"nuget: Microsoft.AspNetCore.App\"");
        Assert.Equal("", await RunAsync("""
            using Microsoft.Extensions.Caching.Memory;
            using System.Threading.RateLimiting;
            class CacheClock(TimeProvider time) : Microsoft.Extensions.Internal.ISystemClock
            {
                public DateTimeOffset UtcNow => time.GetUtcNow();
            }
            IMemoryCache cache = new MemoryCache(new MemoryCacheOptions());
            var window = new FixedWindowRateLimiterOptions { PermitLimit = 1, Window = hour };
            var chained = RateLimiter.CreateChained(
                new ConcurrencyLimiter(new() { PermitLimit = 1 }), new FixedWindowRateLimiter(window));
            var perUser = PartitionedRateLimiter.Create<int, int>(
                user => RateLimitPartition.GetFixedWindowLimiter(user, _ => window));
            Simulate(async (sim, ann) =>
            {
                var adapted = sim.CreateMemoryCache();
                adapted.Get(adapted.Set(1, 1, hour));
                await sim.CreateHybridCache().GetOrCreateAsync("tea", async _ => 1);
                var simulated = new MemoryCache(new MemoryCacheOptions { Clock = new CacheClock(sim) });
                simulated.Set(1, 1, hour);
                simulated.Get(1);
                new ConcurrencyLimiter(new() { PermitLimit = 1 }).AttemptAcquire();
            });
            """));

        (string Api, string Script)[] hazards =
        [
            ("MemoryCache expiration", "cache.Set(\"tea\", 1, hour); cache.TryGetValue(\"tea\", out int price);"),
            ("FixedWindowRateLimiter", "await new FixedWindowRateLimiter(window).AcquireAsync();"),
            ("FixedWindowRateLimiter", "perUser.AttemptAcquire(1);"),
            ("FixedWindowRateLimiter", "chained.AttemptAcquire();"),
            ("MemoryCache expiration", "new MemoryCache(new MemoryCacheOptions()).GetOrCreate(1, _ => 1);"),
            ("MemoryCache expiration", "((dynamic)cache).TryGetValue(1, out object price);"),
        ];
        await AssertWarnsOfAsync(hazards);
    }

    [Fact]
    public async Task Run_PlainCaches_WarnAndNameTheirReplacements()
    {
        var libraries = Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Exercises", "Microsoft.Extensions");
        var output = await RunAsync($$"""
            #r "{{libraries}}.Caching.Hybrid.dll"
            #r "{{libraries}}.DependencyInjection.dll"
            #r "{{libraries}}.DependencyInjection.Abstractions.dll"
            using Microsoft.Extensions.Caching.Hybrid;
            using Microsoft.Extensions.Caching.Memory;
            using Microsoft.Extensions.DependencyInjection;
            Simulate(async (sim, ann) =>
            {
                new MemoryCache(new MemoryCacheOptions()).Get("tea");
                var services = new ServiceCollection().AddHybridCache().Services.BuildServiceProvider();
                await services.GetRequiredService<HybridCache>().GetOrCreateAsync("tea", async _ => 1);
            });
            """);

        Assert.Collection(
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
            warning => Assert.EndsWith("In a simulation, use sim.CreateMemoryCache().", warning),
            warning => Assert.EndsWith("In a simulation, use sim.CreateHybridCache().", warning));
    }

    [Fact]
    public async Task Run_ApisThatTheBrowserLacks_WarnOnlyIfTheyAreNondeterministic()
    {
        Assert.Equal("", await RunAsync("""
            using System.Linq.Expressions;
            using System.Security.Cryptography;
            Expression<Func<DateTime>> nowTree = () => DateTime.Now;
            Expression<Func<Random, int>> rollTree = random => random.Next();
            var (now, rollWith) = (nowTree.Compile(), rollTree.Compile());
            var held = new SpinLock(false);
            Expression<Func<int, bool>> isPast = day => day < DateTime.UtcNow.Day;
            var days = new[] { 1 }.AsQueryable();
            var shuffled = days.OrderBy(_ => unseeded.Next());
            Simulate(async (sim, ann) =>
            {
                rollWith(seeded);
                days.OrderBy(_ => seeded.Next()).Count(_ => seeded.Next() > 0);
                ((dynamic)seeded).Next();
                Task.CompletedTask.Wait(hour);
                var taken = false;
                held.TryEnter(1, ref taken);
                var aes = Aes.Create();
                aes.IV = new byte[16];
                _ = aes.IV;
            });
            """));

        await AssertWarnsOfAsync(
            ("the timeout of Task.Wait", "ann.Delay(1.Seconds).Wait(1);"),
            ("the timeout of Task.WaitAny", "Task.WaitAny([ann.Delay(1.Seconds)], 1.Milliseconds);"),
            ("the timeout of SemaphoreSlim.Wait", "Func<int, bool> wait = new SemaphoreSlim(0).Wait; wait(1);"),
            ("the timeout of WaitHandle.WaitOne", "new ManualResetEvent(false).WaitOne(1);"),
            ("the timeout of SpinLock.TryEnter", "var taken = false; held.TryEnter(1, ref taken);"),
            ("the timeout of BlockingCollection.TryTake",
                "new System.Collections.Concurrent.BlockingCollection<int>().TryTake(out _, 1);"),
            ("Process.TotalProcessorTime", "_ = System.Diagnostics.Process.GetCurrentProcess().TotalProcessorTime;"),
            ("ECDsa.Create", "ECDsa.Create(ECCurve.NamedCurves.nistP256);"),
            ("SymmetricAlgorithm.GenerateKey", "Aes.Create().GenerateKey();"),
            ("SymmetricAlgorithm.IV", "_ = Aes.Create().IV;"),
            ("DateTime.Now", "now();"),
            ("new Random()", "rollWith(unseeded);"),
            ("DateTime.Now", "new[] { 1 }.AsQueryable().Count(n => n < DateTime.Now.Day);"),
            ("Guid.NewGuid", "(from n in new[] { 1 }.AsQueryable() orderby Guid.NewGuid() select n).Sum();"),
            ("DateTime.UtcNow", "days.Count(isPast);"),
            ("new Random()", "foreach (var day in shuffled) { }"),
            ("new Random()", "days.Count(_ => unseeded.Next() > 0);"),
            ("new Random()", "((dynamic)unseeded).Next();"),
            ("Stopwatch", "dynamic timer = watch; _ = timer.Elapsed;"),
            ("SemaphoreSlim.Wait through dynamic", "((dynamic)new SemaphoreSlim(0)).Wait(1);"),
            ("SemaphoreSlim.Wait through dynamic", "dynamic ms = 1; var entered = new SemaphoreSlim(0).Wait(ms);"),
            ("Thread.Sleep", "dynamic ms = 0; Thread.Sleep(ms);"),
            ("Task.Delay", "dynamic duration = hour; Task pending = Task.Delay(duration);"));
    }

    [Fact]
    public async Task Run_KeysGeneratedOnFirstUse_WarnUnlikeImportedKeys()
    {
        Assert.Equal("", await RunAsync("""
            using System.Security.Cryptography;
            var (issued, lazy) = (ECDsa.Create(), ECDsa.Create(ECCurve.NamedCurves.nistP256));
            var pem = issued.ExportECPrivateKeyPem();
            Simulate(async (sim, ann) =>
            {
                issued.ExportSubjectPublicKeyInfo();
                var imported = ECDsa.Create();
                imported.ImportFromPem(pem);
                ECDsa.Create(imported.ExportParameters(true)).ExportParameters(false);
                var aes = Aes.Create();
                aes.CreateEncryptor(new byte[16], new byte[16]);
                aes.Key = new byte[16];
                aes.EncryptCbc(new byte[1], new byte[16]);
                _ = (new HMACSHA256(aes.Key), new HMACSHA256 { Key = aes.Key });
            });
            """));

        await AssertWarnsOfAsync(
            ("the key that RSA.ExportRSAPublicKey generates", "RSA.Create().ExportRSAPublicKey();"),
            ("the key that ECAlgorithm.ExportParameters generates", "lazy.ExportParameters(false);"),
            ("the key that SymmetricAlgorithm.Key generates", "_ = Aes.Create().Key;"),
            ("the IV that SymmetricAlgorithm.CreateEncryptor() generates",
                "var aes = Aes.Create(); aes.Key = new byte[16]; aes.CreateEncryptor();"),
            ("the key that new HMACSHA256() generates", "new HMACSHA256();"),
            ("AsymmetricAlgorithm.ExportEncryptedPkcs8PrivateKey", "issued.ExportEncryptedPkcs8PrivateKey("
                + "\"secret\", new(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1));"),
            ("ISO 10126 padding", "var aes = Aes.Create(); aes.Key = new byte[16]; "
                + "aes.EncryptEcb(new byte[1], PaddingMode.ISO10126);"));
    }

    [Fact]
    public async Task Run_NativeCodeOrAnotherProgram_SaysThatItCouldNotBeChecked()
    {
        Assert.Equal("", await RunAsync("""
            using System.Runtime.InteropServices;
            [DllImport("libc", EntryPoint = "rand")] static extern int UnixRand();
            [DllImport("msvcrt", EntryPoint = "rand")] static extern int WindowsRand();
            int Rand() => OperatingSystem.IsWindows() ? WindowsRand() : UnixRand();
            var quiet = new System.Diagnostics.ProcessStartInfo("dotnet") { RedirectStandardOutput = true };
            Rand();
            """));

        Assert.Equal(
            "Warning: Cell 2, line 1: the program behind Process.Start could not be checked, so the run may depend on "
            + "the wall clock or unseeded randomness. In a simulation, use a simulated node, or a result computed "
            + "before the run.\n",
            await RunAsync(EverydayCode.Simulate("System.Diagnostics.Process.Start(quiet).Kill();")));
        await AssertWarnsOfAsync(
            ($"the native code behind {(OperatingSystem.IsWindows() ? "Windows" : "Unix")}Rand", "Rand();"));
    }

    [Fact]
    public async Task Run_SqliteCommand_WarnsOfTheClockAndRandomFunctions()
    {
        Assert.Equal("", await RunAsync("""
            var db = new SqliteConnection("Data Source=:memory:");
            db.Open();
            object Query(string sql, string value = "2030-01-01")
            {
                var command = db.CreateCommand();
                command.CommandText = sql;
                command.Parameters.AddWithValue("$value", value);
                return command.ExecuteScalar();
            }
            Query(@"CREATE TABLE stock(random, due DEFAULT (unixepoch()));
                CREATE VIEW lucky AS SELECT * FROM stock ORDER BY random();
                CREATE TRIGGER stamp AFTER UPDATE ON stock BEGIN UPDATE stock SET due = time('now'); END");
            Simulate(async (_, _) =>
            {
                Query("INSERT INTO stock VALUES ('now', strftime('%s', $value)) /* random() */");
                Query("SELECT random, 'it''s CURRENT_DATE' FROM stock WHERE random = $value", "now");
            });
            """));

        await AssertWarnsOfAsync(
            ("SQL's randomblob()", "Query(\"SELECT hex(randomblob (4))\");"),
            ("SQL's datetime('now')", "Query(\"SELECT datetime('NOW', '+1 day')\");"),
            ("SQL's strftime('now')", "Query(\"SELECT strftime('%s')\");"),
            ("SQL's date('now')", "Query(\"SELECT date($value)\", \"now\");"),
            ("SQL's CURRENT_DATE", "new SqliteCommand(\"SELECT current_date\", db).ExecuteReader().Dispose();"),
            ("SQL's unixepoch('now') in a default of stock", "Query(\"INSERT INTO stock DEFAULT VALUES\");"),
            ("SQL's random() in a view of lucky", "Query(\"SELECT * FROM lucky\");"),
            ("SQL's time('now') in a trigger of stock", "Query(\"UPDATE stock SET random = 1\");"));
    }

    [Fact]
    public async Task Run_HiddenClocksAndIds_Warn()
    {
        Assert.Equal("", await RunAsync("""
            using System.IO.Compression;
            using System.Reflection.Emit;
            using Microsoft.Extensions.Internal;
            var ticker = new System.Timers.Timer(hour);
            ITimer alarm = new Timer(_ => { });
            ISystemClock systemClock = new SystemClock();
            unsafe Guid ThroughPointer() { delegate*<Guid> create = &Guid.NewGuid; return create(); }
            Simulate(async (sim, ann) =>
            {
                File.ReadAllText("setup.csx");
                sim.CreateTimer(_ => { }, null, hour, hour).Change(hour, hour);
                new MultipartFormDataContent("boundary");
            });
            """));

        await AssertWarnsOfAsync(
            ("Timer", "ticker.Enabled = true;"),
            ("Timer", "alarm.Change(hour, hour);"),
            ("SystemClock", "_ = systemClock.UtcNow;"),
            ("ZipArchive.CreateEntry", "new ZipArchive(new MemoryStream(), ZipArchiveMode.Create).CreateEntry(\"a\");"),
            ("the boundary of new MultipartFormDataContent", "new MultipartFormDataContent();"),
            ("Cookie", "_ = new System.Net.Cookie().TimeStamp;"),
            ("Socket", "_ = System.Net.Sockets.Socket.OSSupportsIPv4;"),
            ("TransactionScope", "using System.Transactions.TransactionScope scope = new();"),
            ("DateAndTime", "_ = Microsoft.VisualBasic.DateAndTime.Timer;"),
            ("/dev/urandom", "try { new FileStream(\"/dev/urandom\", FileMode.Open).Dispose(); } catch { }"),
            ("the native code behind a function pointer", "ThroughPointer();"),
            ("the emitted call of Guid.NewGuid", "new DynamicMethod(\"Create\", typeof(Guid), []).GetILGenerator()"
                + ".Emit(OpCodes.Call, typeof(Guid).GetMethod(\"NewGuid\"));"));
    }

    [Fact]
    public async Task Run_OpenTelemetryLogger_WarnsUnlessItIsTheSimulations()
    {
        var libraries = Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Exercises");
        Assert.Equal("", await RunAsync($$"""
            #r "{{Path.Combine(libraries, "Microsoft.Extensions.Logging.dll")}}"
            using Microsoft.Extensions.Logging;
            var log = LoggerFactory.Create(logging => logging.AddOpenTelemetry()).CreateLogger<Sku>();
            Simulate(async (sim, ann) => sim.RecordLogs().Of("ann").LogInformation("Paid"));
            """));

        await AssertWarnsOfAsync(("the timestamp of an OpenTelemetry log record", "log.LogInformation(\"Paid\");"));
    }

    // A cell whose probes do not compile loses them, so one warning shows that all of these do.
    [Fact]
    public async Task Run_UnusualSyntax_KeepsTheProbesOfTheCell() =>
        Assert.StartsWith("Warning: Cell 2, line 1: Guid.NewGuid", await RunAsync("""
            Simulate(async (_, _) => Guid.NewGuid());
            record Order(DateTime At);
            record Rush() : Order(DateTime.Now);
            class Job(Guid id) { public Guid Id => id; public Job() : this(Guid.NewGuid()) { } }
            async Task Unused(CancellationTokenSource source, HttpClient http, Lazy<Random> lazy)
            {
                source?.Token.ThrowIfCancellationRequested();
                lazy?.Value!.Next(lazy?.Value.Next() ?? 0);
                await http?.GetFromJsonAsync<int>("no-host");
                _ = (new Lazy<Guid>(Guid.NewGuid), new Func<double>(Random.Shared.NextDouble));
                _ = new[] { (DateTime.Now, DateTimeOffset.Now) }.Select(_ => new { DateTime.Today, watch.Elapsed });
                _ = from n in "ab" let id = Guid.NewGuid() orderby seeded.Next() select (id, DateTime.Now);
                System.Security.Cryptography.RandomNumberGenerator.Fill(stackalloc byte[4]);
                System.Security.Cryptography.RandomNumberGenerator.Shuffle<int>([1, 2]);
                System.Diagnostics.Debug.Assert(watch.Elapsed < hour);
                Thread.Sleep(seeded.Next());
                token.Register(watch.Stop);
                if (source is null) Thread.Sleep(1); else Thread.Sleep(2);
                void Pause() => Thread.Sleep(1);
                Action pause = () => Thread.Sleep(1);
                _ = (source?.GetHashCode(), ((int?)1)?.GetHashCode());
                _ = (string.GetHashCode("a"), DayOfWeek.Monday.GetHashCode());
                _ = new[] { "a" }.Select(StringComparer.Ordinal.GetHashCode);
                long ticks = DateTime.Now.Ticks, sum = seeded.Next() + ticks;
                new SemaphoreSlim(0).Wait(timeout: default);
                Random chosen = source is null ? new() : new(1);
            }
            """));

    private Task AssertWarnsOfAsync(params (string Api, string Script)[] hazards) =>
        course.Session.AssertWarnsOfAsync(hazards);

    private Task<string> RunAsync(string code) => course.Session.TextOfAsync(code);
}
