using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Determinism;

public sealed class LibraryProbeTests : IDisposable
{
    private const string Import = "#!import \"setup.csx\"";
    private const string Purpose = "can't be checked for the wall clock or unseeded randomness";

    private readonly TemporaryFolder _folder = new();
    private readonly CSharpSession _session = new(new() { WorkingDirectory = Path.Combine(Book.Root, "notebooks") });

    [Fact]
    public async Task Run_CompiledLibrary_WarnsOfWhatActuallyRuns()
    {
        await StartAsync($"#r \"{CompiledLibrary.Write(_folder.Path)}\"\n{CompiledLibrary.Safe}");

        await _session.AssertWarnsOfAsync(CompiledLibrary.Hazards);
        Assert.Equal(
            "Warning: Cell 2, line 2: Guid.NewGuid in the constructor of Register ignores the simulation's seed, so "
            + "the run cannot be replayed. In a simulation, use a counter, or an ID drawn from client.Random or "
            + "node.Random, and move this from the constructor to Start.\n",
            await _session.TextOfAsync("var sim = new Simulation(1);\nsim.AddNode(\"shop\", new Register());"));
        Assert.StartsWith(
            "Warning: Cell 2, line 1: Guid.NewGuid in Ids.Fresh", await _session.TextOfAsync("new Lazy<Kiosk>().Value"));
        EverydayCode.AssertWarnsOf(
            [("Guid.NewGuid in Ids.Fresh", ""), ("DateTime.UtcNow in Ids.Audit", ""),
                ("Environment.TickCount64 in Ids.Ticks", ""), ("more code in Billing", "")],
            await _session.TextOfAsync(EverydayCode.Simulate(
                "Ids.Next(); Ids.Next(); Ids.Audit(); readTicks(); Ids.Ambient(); Backoff.Pick();")));
        Assert.Matches(@"at Billing\.Dates\.Parse\(String text\) in Billing\.cs:line \d+", await _session.TextOfAsync(
            "try { Dates.Parse(\"never\"); } catch (FormatException error) { Console.Write(error.StackTrace); }"));
    }

    // The host has its own copy of Rx, which the session must not share.
    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Run_Rx_WarnsOnlyOnARealScheduler()
    {
        await StartAsync($$"""
            #r "{{Path.Combine(AppContext.BaseDirectory, "System.Reactive.dll")}}"
            using System.Reactive.Concurrency;
            using System.Reactive.Linq;
            Simulate(async (sim, ann) =>
            {
                var scheduler = new HistoricalScheduler();
                Observable.Interval(hour, scheduler).Where(tick => tick > 0).Subscribe(_ => { });
                scheduler.AdvanceBy(hour);
                Observable.Range(1, 3).Concat(Observable.Return(4)).Subscribe(_ => { });
            });
            """);

        foreach (var source in new[]
        {
            "Observable.Interval(hour)", "Observable.Range(1, 3).TimeInterval()", "Observable.Return(1).Timestamp()",
            "Observable.Timer(50.Milliseconds, Scheduler.Immediate)",
            "Observable.Timer(50.Milliseconds, Scheduler.CurrentThread)",
        })
        {
            Assert.EndsWith(
                "In a simulation, use an Rx HistoricalScheduler that a sim.CreateTimer callback advances.\n",
                await _session.TextOfAsync(EverydayCode.Simulate($"{source}.Subscribe(_ => {{ }});")));
        }
    }

    [Fact]
    public async Task GetType_InTheRuntime_FindsTheSessionsCopyOfALibraryThatTheHostHasToo()
    {
        await StartAsync($"#r \"{typeof(NuGet.Versioning.SemanticVersion).Assembly.Location}\"\nusing NuGet.Versioning;");

        Assert.Equal("1.2.3", await _session.TextOfAsync("""
            var converter = System.ComponentModel.TypeDescriptor.GetConverter(typeof(SemanticVersion));
            Console.Write((SemanticVersion)converter.ConvertFromString("1.2.3"));
            """));
    }

    [Fact]
    public async Task Import_AfterALibraryAndAHelperRan_SaysThatTheyCannotBeChecked()
    {
        await _session.TextOfAsync($"#r \"{CompiledLibrary.Write(_folder.Path)}\"\nBilling.Ids.Next();");
        await _session.RunAsync("var started = DateTime.Now; int Twice(int n) => 2 * n;", 3, _ => { }, Cancellation);
        await _session.RunAsync("Guid NewId() => Guid.NewGuid();", 4, _ => { }, Cancellation);

        const string Advice = $"ran before setup.csx, so it {Purpose} in a simulation. "
            + "Restart the kernel and import setup.csx first.\n";
        Assert.Equal(
            $"Warning: Cell 4 {Advice}Warning: Code in System.Billing {Advice}", await _session.TextOfAsync(Import));
    }

    [Fact]
    public async Task Run_HelperThatPredatesAHashOrderedCollection_StillWarns()
    {
        await _session.TextOfAsync(Import);
        Assert.Equal("", await _session.TextOfAsync("""
            void CallFirst(IEnumerable<string> servers)
            {
                var sim = new Simulation(seed: 1);
                sim.AddClient("ann", async ann => ann.Note(servers.First()));
                sim.Run();
            }
            CallFirst(["oslo", "paris"]);
            """));

        Assert.StartsWith(
            "Warning: Cell 2, line 4: the order of this ImmutableHashSet",
            await _session.TextOfAsync(
                "CallFirst(System.Collections.Immutable.ImmutableHashSet.Create(\"a\", \"b\"));"));
    }

    [Fact]
    public async Task Run_LibraryThatKeepsAHashOrderedCollection_Warns()
    {
        var library = Path.Combine(_folder.Path, "Routing.dll");
        CompiledLibrary.Save(library, CompiledLibrary.Compile("Routing", """
            public class Router(System.Collections.Generic.IEnumerable<string> servers)
            {
                public string Pick() => System.Linq.Enumerable.First(servers);
            }
            """));
        await StartAsync($"#r \"{library}\"\nvar router = new Router(tags);");

        await _session.AssertWarnsOfAsync(("the order of this ImmutableHashSet in Router.Pick", "router.Pick();"));
    }

    [Fact]
    public async Task Run_SimulationWithoutSetup_WarnsOnce()
    {
        const string Create = "new Fundamentals.Simulator.Simulation(1);";
        Assert.Equal("", await _session.TextOfAsync("#r \"../artifacts/bin/Fundamentals.Exercises/Fundamentals.dll\""));

        Assert.Contains($"its simulations {Purpose}", await _session.TextOfAsync(Create));
        Assert.Equal("", await _session.TextOfAsync(Create));
    }

    [Fact]
    public async Task Run_AfterASetupWithoutTheAlias_HasProbes()
    {
        var setup = File.ReadLines(Book.PathOf("setup.csx")).Where(line => !line.Contains("CellProbes"));
        Assert.Equal("", await _session.TextOfAsync(string.Join('\n', setup)));

        Assert.StartsWith("Warning: Cell 2, line 1: Guid.NewGuid", await _session.TextOfAsync(
            "var sim = new Simulation(1); sim.At(0.Seconds, () => Guid.NewGuid()); sim.RunFor(1.Seconds);"));
    }

    [Fact]
    public async Task Load_AssemblyFromBytes_SaysThatItCouldNotBeChecked()
    {
        await StartAsync("System.Reflection.Assembly.Load(\"System.Linq\");");

        Assert.StartsWith(
            "Warning: Cell 2, line 1: the assembly System.Billing from Assembly.Load could not be checked",
            await _session.TextOfAsync(
                $"System.Reflection.Assembly.Load(File.ReadAllBytes(@\"{CompiledLibrary.Write(_folder.Path)}\"));"));
    }

    [Fact]
    public async Task Run_LibraryThatCannotBeRewritten_RunsUnchangedWithAWarning()
    {
        // Writing a default value needs the enum behind it, whose assembly is missing here.
        var path = Path.Combine(_folder.Path, "Legacy.dll");
        var optional = CompiledLibrary.Compile("Optional", "public enum Mode { Fast }").ToMetadataReference();
        CompiledLibrary.Save(path, CompiledLibrary.Compile("Legacy", """
            public static class Ids { public static int Version() => System.Guid.NewGuid().Version; }
            public static class Tuning { public static void Set(Mode mode = Mode.Fast) { } }
            """).AddReferences(optional));
        await StartAsync($"#r \"{path}\"");

        Assert.Equal(
            $"Warning: Legacy {Purpose} in a simulation, so it runs unchanged. Failed to resolve Mode\n4",
            await _session.TextOfAsync("Console.Write(Ids.Version());"));
    }

    public void Dispose()
    {
        _session.Dispose();
        _folder.Dispose();
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private async Task StartAsync(string cell)
    {
        foreach (var code in new[] { Import, EverydayCode.Setup, cell })
            Assert.Equal("", await _session.TextOfAsync(code));
    }
}
