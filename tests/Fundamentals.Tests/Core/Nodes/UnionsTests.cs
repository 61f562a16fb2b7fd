using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Simulator;

public sealed class UnionsTests
{
    private static readonly Command PayFive = new Pay(5);

    private readonly Simulation _sim = new(seed: 1);

    public static TheoryData<int, string> Requests => new()
    {
        { 0, "pay" }, { 1, "pay" }, { 2, "pay" }, { 3, "refund" }, { 4, "number" }, { 5, "text" },
    };

    [Fact]
    public void StateMachine_GetsTheCase_OfMessagesAndTimers()
    {
        var bank = new Listener(start: node => node.SetTimer(1.Seconds, (Command)new Refund()));
        _sim.AddNode("bank", bank);
        _sim.AddUser("Ann", ann => Send(ann, "bank", (Either<Command>)PayFive));

        _sim.RunUntilIdle();

        Assert.Equal(["Pay { Amount = 5 }", "Refund { }"], bank.Heard);
    }

    [Fact]
    public void Is_ForAUnionOfTheBody_WrapsIt()
    {
        var message = new Message(1, "Ann", "bank", PayFive);

        Assert.True(message.Is(out Command command) && command is Pay { Amount: 5 });
        Assert.False(message.Is(out Either<bool> _));
        Assert.IsType<Refund>((message with { Body = (Command)new Refund() }).Body);
    }

    [Theory]
    [MemberData(nameof(Requests))]
    public void HandlerOfAUnion_GetsEveryCase(int request, string response)
    {
        object[] requests = [new Pay(5), PayFive, (Either<Command>)PayFive, new PartialRefund(), 7, "hello"];
        _sim.AddService("bank", bank => bank.Map((Either<Command> either) => either switch
        {
            Command command => command is Pay ? "pay" : "refund",
            int => "number",
            string => "text",
        }));
        var ann = _sim.AddUser("Ann", ann => ann.Call<string>("bank", requests[request]));

        _sim.Run();

        Assert.Equal(response, ann.Result);
    }

    [Fact]
    public void HandlerOfACase_ComesBeforeThatOfItsUnion()
    {
        _sim.AddService("bank", bank =>
        {
            bank.Map((Command _) => "union");
            bank.Map((Pay _) => "case");
        });
        _sim.AddUser("Ann", ann => ann.Call<string>("bank", PayFive));

        _sim.Run();

        Assert.Equal("Ann case", _sim.Outcome);
    }

    [Fact]
    public void Call_ConvertsBetweenAUnionAndItsCase()
    {
        _sim.AddService("bank", bank =>
        {
            bank.Map("case", () => new Pay(5));
            bank.Map("union", () => PayFive);
            bank.Map("empty", () => default(Command));
        });
        _sim.AddClient("Ann", async ann =>
        {
            Assert.Equal(PayFive, await ann.Call<Command>("bank", "case"));
            Assert.Equal(PayFive, await ann.Call<Command?>("bank", "case"));
            Assert.Equal(new Pay(5), await ann.Call<Pay>("bank", "union"));
            Assert.Null((await ann.Call<Command>("bank", "empty")).Value);
            Assert.Null(await ann.Call<Pay>("bank", "empty"));
        });

        _sim.Run();
    }

    [Fact]
    public void Handler_ThatReturnsARefusalInAUnion_Fails()
    {
        Either<Refusal> closed = new Refusal("closed", HadNoEffect: true);
        _sim.AddService("bank", bank => bank.Map("pay", () => closed));
        _sim.AddUser("Ann", ann => ann.Call("bank", "pay"));

        _sim.Run();

        Assert.Equal("Ann is refused", _sim.Outcome);
    }

    [Fact]
    public void Send_AUnionWithoutAValue_IsRefusedLikeNull()
    {
        _sim.AddNode("bank", new Echo());
        _sim.AddClient("Ann", ann => Send(ann, "bank", default(Command)));

        Assert.IsType<ArgumentNullException>(Assert.Throws<SimulationException>(_sim.Run).InnerException);
    }

    [Fact]
    public void AimedFault_StrikesTheCase_AndFiltersFindEither()
    {
        _sim.AddNode("bank", new Echo());
        _sim.AddUser("Ann", ann => ann.Call("bank", PayFive));
        _sim.Faults.Begin(Fault.LoseMessage("Ann", "bank", nameof(Pay)));

        _sim.Run();

        Assert.Equal("Ann times out", _sim.Outcome);
        Assert.NotEmpty(_sim.Trace.Messages<Pay>().Events);
        Assert.Equal(_sim.Trace.Messages<Pay>().Events, _sim.Trace.Messages<Command>().Events);
    }

    [Fact]
    public void CollectReplies_OfAUnion_CountsItsCases()
    {
        var teller = new Teller();
        _sim.AddNode("teller", teller);
        _sim.AddNode("bank", new Echo());

        _sim.RunUntilIdle();

        Assert.Equal([PayFive], teller.Replies);
    }

    [Fact]
    public void Queue_DeliversTheCase()
    {
        object? delivered = null;
        _sim.AddNode("queue", new MessageQueue("bank"));
        _sim.AddService("bank", bank => bank.Map((Deliver delivery) => delivered = delivery.Body));
        _sim.AddUser("Ann", ann => ann.Call("queue", new Publish(PayFive)));

        _sim.RunFor(1.Seconds);

        Assert.Equal(new Pay(5), delivered);
    }

    [Fact]
    public void Explorer_DeliversTheCase()
    {
        HashSet<string> heard = [];

        Explorer.Explore(world =>
        {
            var bank = world.AddNode("bank", () => new Listener(node => node.SetTimer(1.Seconds, (Either<bool>)7)));
            world.Send("Ann", "bank", PayFive);
            world.Invariant("it listens", () =>
            {
                heard.UnionWith(bank.Heard);
                return true;
            });
        });

        Assert.Equivalent(new[] { "Pay { Amount = 5 }", "7" }, heard, strict: true);
    }

    [Fact]
    public void ShowAndResults_PrintTheCase()
    {
        _sim.AddService("bank", bank => bank.Show(() => PayFive));
        _sim.AddService("log", log => log.Show(() => new List<Either<Command>> { PayFive, 7 }));
        _sim.AddUser("Ann", _ => Task.FromResult(PayFive));

        _sim.Run();

        string[] shown = ["Pay { Amount = 5 }", "Pay { Amount = 5 }, 7"];
        Assert.Equal(shown, _sim.Trace.States.Select(change => change.State.Value));
        Assert.Equal("Ann Pay { Amount = 5 }", _sim.Outcome);
        Assert.Equal(new Pay(5), _sim.StateOf<Pay>("bank"));
        Assert.Equal(PayFive, _sim.StateOf<Command>("bank"));
    }

    [Fact]
    public void LabelOf_UnionsInsideRecordsAndTuples_PrintsTheirCases()
    {
        var label = Message.LabelOf((new Batch(PayFive, new Refund()), (Either<bool>)7));

        Assert.Equal("(Batch { First = Pay { Amount = 5 }, Second = Refund { } }, 7)", label);
    }

    private static Task Send(Client client, string to, object body)
    {
        client.Send(to, body);
        return Task.CompletedTask;
    }

    private union Command(Pay, Refund);

    private union Either<T>(T, int, string);

    private sealed record Pay(int Amount);

    private record Refund;

    private sealed record PartialRefund : Refund;

    private sealed record Batch(Command First, Command? Second);

    private sealed class Teller() : Protocol(Peers.None)
    {
        public IReadOnlyList<Command> Replies { get; private set; } = [];

        protected override void Start() => CollectReplies<Command>(
            ["bank"], new Pay(5), quorum: 1, retryInterval: null, timeout: null, replies => Replies = replies);

        protected override void Receive(Message message)
        {
        }
    }
}
