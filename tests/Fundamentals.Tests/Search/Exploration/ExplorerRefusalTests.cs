using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Exploration;

public sealed class ExplorerRefusalTests
{
    [Fact]
    public void Explore_ReadsTheClock_IsRefused() =>
        AssertRefused("Node a reads its clock", Handling(node => _ = node.Host.Now));

    [Fact]
    public void Explore_SwallowsTheRefusalOfRandomNumbers_IsStillRefused() =>
        AssertRefused("Node a uses random numbers", Handling(node => Record.Exception(() => node.Host.Random)));

    [Fact]
    public void Explore_AnUnknownReceiver_IsRefused() =>
        AssertRefused("no node or client named 'b'. Known: a, ann.", Handling(node => node.SendTo("b", 1)));

#pragma warning disable MA0147 // The async void lambda is the mistake under test.
    [Fact]
    public void Explore_AnAsyncSetup_IsRefused() => AssertRefused("asynchronous work", async world =>
    {
        await new TaskCompletionSource().Task;
        world.AddNode("a", () => new Scripted());
    });
#pragma warning restore MA0147

    [Fact]
    public void Explore_AProtocolWithAsyncCode_IsRefused() =>
        AssertRefused("runs Awaiting, which has an async method", world => world.AddNode("a", () => new Awaiting()));

    [Fact]
    public void Explore_APropertyThatSends_IsRefused() => AssertRefused("outside its own step", world =>
    {
        var node = world.AddNode("a", () => new Scripted());
        world.AtEnd("sends", () => node.SetTimer(1, "late") is not null);
    });

    [Fact]
    public void Explore_ANodeFromOutsideTheSetup_IsRefused()
    {
        var shared = new Scripted();

        AssertRefused("same state machine as in the previous replay", world => world.AddNode("a", () => shared));
    }

    [Fact]
    public void Explore_ACounterFromOutsideTheSetup_IsRefusedInsteadOfFailing()
    {
        var sold = 0;

        AssertRefused("isn't deterministic", world =>
        {
            Handling(_ => sold++)(world);
            world.Invariant("sold once", () => sold <= 1);
        });
    }

    [Fact]
    public void Explore_ASetFromOutsideTheSetup_IsRefusedInsteadOfPassing()
    {
        var disk = new HashSet<object>();

        AssertRefused("\"stored\" is False in the first run, but \"stored\" is True in a replay", world =>
        {
            Handling(node => node.SendTo("b", "book"))(world);
            world.AddNode("b", () => new Scripted(receive: (_, message) => disk.Add(message.Body)));
            world.AtEnd("stored", () => disk.Contains("book"));
        }, new() { MaxLosses = 1 });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Explore_AMessageThatChangesAfterSending_IsRefused(bool isWrapped) =>
        AssertRefused("that a sent to ann was changed afterward", world =>
        {
            var items = new List<int>();
            Handling(node =>
            {
                items.Add(1);
                node.SendTo("ann", isWrapped ? new { Items = items } : items);
            })(world);
            world.Send("ann", "a", "again");
        });

    [Fact]
    public void Explore_ADictionaryThatIsOnlyRead_IsAccepted() => Assert.True(Explorer.Explore(Handling(node =>
    {
        var stock = new Dictionary<string, int>(StringComparer.Ordinal) { ["book"] = 1 };
        node.SendTo("ann", stock);
        _ = stock.Keys;
    })).IsComplete);

    [Fact]
    public void Explore_APropertyOfAMachineThatARestartReplaces_IsRefused() => AssertRefused("world.Machine<T>(\"a\")", world =>
    {
        var node = world.AddNode("a", () => new Scripted());
        world.Outcome(() => node.GetType().Name);
    }, new() { MaxCrashes = 1, AfterCrash = AfterCrash.RestartWithoutMemory });

    [Fact]
    public void AddNodes_AfterARestartWithoutMemory_ListsTheCurrentMachines()
    {
        var result = Explorer.Explore(world =>
        {
            var nodes = world.AddNodes(["a"], _ => new Scripted());
            world.Invariant("current", () => nodes[0] == world.Machine<Scripted>("a") && nodes.Single() == nodes[0]);
        }, new() { MaxCrashes = 1, AfterCrash = AfterCrash.RestartWithoutMemory });

        Assert.Equal((2, 0), (result.Schedules, result.FailingSchedules));
    }

    [Fact]
    public void Explore_BodiesThatDifferBetweenReplays_IsRefused() =>
        AssertRefused("two runs of one schedule differ", Handling(node => node.SendTo("ann", Guid.NewGuid())));

    [Fact]
    public void Explore_OneReplayThatSendsMore_IsRefused()
    {
        var replays = 0;

        AssertRefused("a replay had sent other messages", world =>
        {
            object[] bodies = ++replays == 2 ? [1, 2, 3] : [1, 2];
            world.AddNode("a", () => new Scripted(node => node.SendTo("b", bodies)));
            world.AddNode("b", () => new Scripted());
        });
    }

    [Fact]
    public void Explore_AMistakeInTheSetup_SaysWhich()
    {
        AssertRefused("added no nodes", _ => { });
        AssertRefused("'a' already exists", world => world.AddNodes(["a", "a"], _ => new Scripted()));
        AssertRefused("no node named 'b'", world => world.Send("ann", "b", 1));
        AssertRefused("no node named 'b'", Handling(_ => { }), new() { CrashableNodes = ["b"] });
        AssertRefused("after the nodes had started", world => Handling(_ => world.Send("bob", "a", 1))(world));
        Assert.Throws<ArgumentOutOfRangeException>("MaxLosses", () => new ExplorationOptions { MaxLosses = -1 });
    }

    private static Action<ExplorationWorld> Handling(Action<Scripted> handle) => world =>
    {
        world.AddNode("a", () => new Scripted(receive: (node, _) => handle(node)));
        world.Send("ann", "a", "go");
    };

    private static void AssertRefused(string reason, Action<ExplorationWorld> setup, ExplorationOptions? options = null)
    {
        var context = SynchronizationContext.Current;

        var explored = Assert.Throws<ExplorationException>(() => Explorer.Explore(setup, options));

        Assert.Contains(reason, explored.Message, StringComparison.Ordinal);
        Assert.Same(context, SynchronizationContext.Current);
    }

    private sealed class Awaiting() : Protocol(Peers.None)
    {
        protected override void Receive(Message message) => _ = ReplyLater(message);

        private async Task ReplyLater(Message message)
        {
            await new TaskCompletionSource().Task;
            Reply(message, "done");
        }
    }
}
