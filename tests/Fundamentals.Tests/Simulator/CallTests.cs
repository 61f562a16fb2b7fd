using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Simulator;

public sealed class CallTests
{
    [Fact]
    public void Call_Answered_TakesTwoWays()
    {
        var simulation = new Simulation(1, new SimulationOptions { Link = new() { Latency = 10.Milliseconds } });
        simulation.AddNode("server", new Echo());
        var answer = "";
        simulation.AddClient("ann", async client => answer = await client.Call<string>("server", "hello"));

        simulation.Run();

        Assert.Equal("hello", answer);
        Assert.Equal(20.Milliseconds, simulation.Now);
    }

    [Fact]
    public void Call_AnswerAfterDeadline_IsIgnoredAndTraced()
    {
        var simulation = new Simulation(1, new SimulationOptions { Link = new() { Latency = 10.Milliseconds } });
        simulation.AddNode("server", new Echo());
        Exception? failure = null;
        simulation.AddClient("ann", async client => failure = await Record.ExceptionAsync(() => client.Call("server", "hello", 15.Milliseconds)));

        simulation.Run();
        Assert.Equal(15.Milliseconds, simulation.Now);
        simulation.RunUntilIdle();

        Assert.Equal("server did not answer ann's hello within 15 ms. The outcome is unknown: the request may or may not have been processed.", Assert.IsType<TimeoutException>(failure).Message);
        var late = Assert.Single(simulation.Trace.Only(TraceKind.Drop).Events);
        Assert.Equal((20.Milliseconds, "ann", new Dropped(DropReason.Late)), (late.At, late.Node, late.Detail));
        Assert.Equal(["ann sends", "server gets", "server sends", "ann drops"], simulation.Trace.CausesOf(late).Select(happened => $"{happened.Node} {Verb(happened.Kind)}"));

        static string Verb(TraceKind kind) => kind switch { TraceKind.Send => "sends", TraceKind.Deliver => "gets", TraceKind.Drop => "drops", _ => $"{kind}" };
    }

    [Fact]
    public void Call_DeadlinePasses_IsTracedAndTheCauseOfWhatFollows()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Listener());
        simulation.AddClient("ann", async client =>
        {
            await Assert.ThrowsAsync<TimeoutException>(() => client.Call("server", "hello", 15.Milliseconds));
            client.Send("server", "again");
        });

        simulation.Run();

        var timeout = Assert.Single(simulation.Trace.Only(TraceKind.Timeout).Events);
        Assert.Equal((15.Milliseconds, "ann", "hello", null), (timeout.At, timeout.Node, timeout.Message!.Body, timeout.Detail));
        var again = simulation.Trace.Only(TraceKind.Send).Events[^1];
        Assert.Equal([TraceKind.Send, TraceKind.Timeout, TraceKind.Send], simulation.Trace.CausesOf(again).Select(happened => happened.Kind));
        Assert.Contains("15 ms  ann     times out waiting for server to answer: hello", simulation.Trace.ToText());
        Assert.Contains("15 ms: timeout of the call to server: hello\nann {\"ann\":2}", simulation.Trace.ToShiViz());
    }

    [Fact]
    public void Call_DeadlinePassesAndTheTraceIsOff_TimesOutAllTheSame()
    {
        var simulation = new Simulation(1, new SimulationOptions { Trace = false });
        simulation.AddNode("server", new Listener());
        simulation.AddClient("ann", client => Assert.ThrowsAsync<TimeoutException>(() => client.Call("server", "hello", 15.Milliseconds)));

        simulation.Run();

        Assert.Equal(15.Milliseconds, simulation.Now);
        Assert.Empty(simulation.Trace.Events);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Call_AnsweredOrCancelled_IsNoTimeout(bool isAnswered)
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", isAnswered ? new Echo() : new Listener());
        using var source = new CancellationTokenSource();
        simulation.At(5.Milliseconds, source.Cancel);
        simulation.AddClient("ann", async client => await Record.ExceptionAsync(() => client.Call("server", "hello", 15.Milliseconds, source.Token)));

        simulation.RunUntilIdle();

        Assert.DoesNotContain(simulation.Trace.Events, happened => happened.Kind == TraceKind.Timeout);
    }

    [Fact]
    public void Call_AnsweredTwice_TheSecondIsLate()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Listener(receive: (node, message) =>
        {
            node.Reply(message, "first");
            node.Reply(message, "second");
        }));
        var answer = "";
        simulation.AddClient("ann", async client => answer = await client.Call<string>("server", "hello"));

        simulation.RunUntilIdle();

        Assert.Equal("first", answer);
        Assert.Equal(new Dropped(DropReason.Late), Assert.Single(simulation.Trace.Events, happened => happened.Kind == TraceKind.Drop).Detail);
    }

    [Fact]
    public void Send_ToAClientThatAsksNothing_IsUnexpected()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Listener(node => node.Send("ann", "news")));
        simulation.AddClient("ann", client => client.Delay(5.Milliseconds));

        simulation.Run();

        Assert.Equal(new Dropped(DropReason.Unexpected), Assert.Single(simulation.Trace.Events, happened => happened.Kind == TraceKind.Drop).Detail);
    }

    [Fact]
    public void Reply_Null_SaysWhatToSendInstead()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Listener(receive: (node, message) => node.Reply(message, null!)));
        simulation.AddClient("ann", client => client.Call("server", "hello"));

        var error = Assert.Throws<SimulationException>(simulation.Run);

        Assert.Contains("A message cannot be null. To represent a missing value, send an empty string or a record of your own.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Call_UnknownNode_NamesThoseThatAre()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Echo());
        simulation.AddClient("ann", client => client.Call("b", "hello"));

        var error = Assert.Throws<SimulationException>(simulation.Run);

        Assert.Contains("There is no node or client named 'b'. Known: server, ann.", error.Message);
    }

    [Fact]
    public void Call_OtherTypeThanExpected_SaysBoth()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("server", new Echo());
        simulation.AddClient("ann", client => client.Call<int>("server", "hello"));

        Assert.Contains("server answered ann's hello with hello of type String; Int32 was expected.", Assert.Throws<SimulationException>(simulation.Run).Message);
    }
}
