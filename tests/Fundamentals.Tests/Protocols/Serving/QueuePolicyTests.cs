using Fundamentals.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Serving;

public sealed class QueuePolicyTests
{
    [Theory]
    [InlineData(QueueOrder.Fifo, "0 at 12, 1 at 22, 2 at 32")]
    [InlineData(QueueOrder.Lifo, "0 at 12, 2 at 22, 1 at 32")]
    public void QueueOrder_PicksTheNextRequest_WithoutPreemption(QueueOrder order, string expected) =>
        Assert.Equal(expected, Send(new Server(10.Milliseconds) { QueueOrder = order }, null, null, null));

    // Request 1 is dequeued at 11 ms. Request 0 expires while it is being processed, and request 2 has no deadline.
    [Theory]
    [InlineData(false, 11, 0, "0 at 12, 1 at 22, 2 at 32")]
    [InlineData(true, 11, 0, "0 at 12, 2 at 22")]
    [InlineData(true, 12, 0, "0 at 12, 1 at 22, 2 at 32")]
    [InlineData(true, 12, 1, "0 at 12, 2 at 22")]
    public void SkipExpired_ChecksTheDeadlineOnDequeue(bool skip, int deadlineMs, int marginMs, string expected)
    {
        var server = new Server(10.Milliseconds) { SkipExpired = skip, DeadlineMargin = marginMs.Milliseconds };

        Assert.Equal(expected, Send(server, 5, deadlineMs, null));
        Assert.Equal(0, server.QueueLength);
    }

    [Fact]
    public void SkipExpired_ExpiredOnArrival_LeavesTheServerIdle() =>
        Assert.Equal("1 at 12", Send(new Server(10.Milliseconds) { SkipExpired = true }, 0, 100));

    [Theory]
    [InlineData(QueueOrder.Fifo, 0, true, false)]
    [InlineData(QueueOrder.Lifo, 0, true, true)]
    [InlineData(QueueOrder.Fifo, 10, true, true)]
    [InlineData(QueueOrder.Fifo, 10, false, false)]
    public void RetryStorm_EndsOnlyIfRequestsCanFinishInTime(QueueOrder order, int marginMs, bool sendDeadline, bool recovers)
    {
        for (ulong seed = 1; seed <= (ulong)Sweep.Of(5, sample: 1); seed++)
        {
            var simulation = new Simulation(seed, new SimulationOptions { Trace = false });
            var users = new Users("server", 280) { ShouldRetry = () => true, SendDeadline = sendDeadline };
            simulation.AddNode("server", new Server((1.0 / 300).Seconds)
            {
                SkipExpired = true,
                QueueOrder = order,
                DeadlineMargin = marginMs.Milliseconds,
            });
            simulation.AddNode("users", users);
            simulation.At(10.Seconds, () => simulation.Faults.Pause("server"));
            simulation.At(20.Seconds, () => simulation.Faults.Resume("server"));
            simulation.RunUntil(45.Seconds);

            Assert.InRange(Enumerable.Range(22, 20).Average(users.Served), recovers ? 260 : 0, recovers ? 300 : 200);
        }
    }

    /// <summary>Sends one request per deadline at time 0, and lists the responses with their times in milliseconds.</summary>
    private static string Send(Server server, params int?[] deadlinesMs)
    {
        var simulation = new Simulation(seed: 1);
        var sender = new Sender(deadlinesMs);
        simulation.AddNode("server", server);
        simulation.AddNode("sender", sender);
        simulation.RunFor(1.Seconds);
        return string.Join(", ", sender.Responses);
    }

    private sealed class Sender(int?[] deadlinesMs) : IStateMachine
    {
        private readonly List<long> _requests = [];
        private DateTimeOffset _start;

        public List<string> Responses { get; } = [];

        public void Start(INode node)
        {
            _start = node.Now;
            foreach (var deadlineMs in deadlinesMs)
            {
                _requests.Add(node.NewRequest());
                object body = deadlineMs is { } ms ? new RequestWithDeadline(_start + ms.Milliseconds) : "buy";
                node.Send("server", body, _requests[^1]);
            }
        }

        public void Receive(INode node, Message message) =>
            Responses.Add($"{_requests.IndexOf(message.Request)} at {(node.Now - _start).TotalMilliseconds}");
    }
}
