using Fundamentals.Faults;
using Fundamentals.Messaging;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Messaging;

public sealed class MessageQueueTests
{
    private static readonly QueueOptions NeverAgain = new() { VisibilityTimeout = 1000.Hours };

    [Fact]
    public void Receive_ConfirmedMessages_AllReachTheConsumerUnderFaults() => Assert.DoesNotContain(Seeds(1000), seed => Lost(seed, new QueueOptions()));

    [Fact]
    public void Receive_WithoutHandingOutAgain_LosesMessages() => Assert.Contains(Seeds(200), seed => Lost(seed, NeverAgain));

    [Fact]
    public void Receive_OneAtATime_KeepsTheOrderUnderFaults() => Assert.DoesNotContain(Seeds(1000), seed => Overtakes(seed, new QueueOptions()));

    [Fact]
    public void Receive_SeveralAtATime_LosesTheOrder() => Assert.Contains(Seeds(200), seed => Overtakes(seed, new QueueOptions { MaxInFlight = 3 }));

    [Fact]
    public void DeadLetters_MessageThatIsNeverAcknowledged_IsThereAndTheNextOneComes()
    {
        var simulation = new Simulation(seed: 1);
        var (queue, consumer) = (new MessageQueue("consumer", new QueueOptions { MaxDeliveries = 3 }), new Consumer(body => body is not "bad"));
        Add(simulation, queue, consumer);
        simulation.AddClient("shop", async shop =>
        {
            await shop.Call<Published>("queue", new Publish("bad"));
            await shop.Call<Published>("queue", new Publish("good"));
        });

        simulation.RunUntilIdle();

        Assert.Equal([(1L, "bad", 1), (1, "bad", 2), (1, "bad", 3), (2, "good", 1)], consumer.Got.Select(got => (got.Number, (string)got.Body, got.DeliveryCount)));
        Assert.Equal(["bad"], queue.DeadLetters);
    }

    [Theory]
    [InlineData(true, "1 3", "2 4")]
    [InlineData(false, "1 3", "2 4 1 3")]
    public void CompetingConsumers_TakeTurns_AndGetWhatTheOtherDoesNotAcknowledge(bool firstAcks, string first, string second)
    {
        var simulation = new Simulation(seed: 1);
        var (a, b) = (new Consumer(_ => firstAcks), new Consumer(_ => true));
        simulation.AddNode("queue", new MessageQueue(["a", "b"], new QueueOptions { MaxInFlight = 4 }));
        simulation.AddNode("a", a);
        simulation.AddNode("b", b);
        simulation.AddClient("shop", async shop =>
        {
            for (var number = 1; number <= 4; number++)
                await shop.Call<Published>("queue", new Publish(number));
        });

        simulation.RunUntilIdle();

        Assert.Equal([first, second], new[] { a, b }.Select(consumer => string.Join(' ', consumer.Got.Select(got => got.Body))));
        Assert.Equal(firstAcks ? 0 : 2, simulation.Trace.Events.Count(e => e is { Kind: TraceKind.Note, Node: "queue" }));
    }

    [Fact]
    public void Options_OutOfRange_AreRefusedByName()
    {
        Assert.Equal("VisibilityTimeout", Assert.Throws<ArgumentOutOfRangeException>(() => new QueueOptions { VisibilityTimeout = TimeSpan.Zero }).ParamName);
        Assert.Equal("MaxInFlight", Assert.Throws<ArgumentOutOfRangeException>(() => new QueueOptions { MaxInFlight = 0 }).ParamName);
        Assert.Equal("MaxDeliveries", Assert.Throws<ArgumentOutOfRangeException>(() => new QueueOptions { MaxDeliveries = 0 }).ParamName);
        Assert.Throws<ArgumentException>(() => new MessageQueue(""));
        Assert.Throws<ArgumentException>(() => new MessageQueue([]));
    }

    private static IEnumerable<ulong> Seeds(int count) => Enumerable.Range(0, Sweep.Of(count)).Select(seed => (ulong)seed);

    private static bool Lost(ulong seed, QueueOptions options)
    {
        var (confirmed, consumer) = Run(seed, options);
        return confirmed.Except(consumer.Got.Select(got => (int)got.Body)).Any();
    }

    private static bool Overtakes(ulong seed, QueueOptions options)
    {
        var first = Run(seed, options).Consumer.Got.Select(got => got.Number).Distinct().ToList();
        return !first.SequenceEqual(first.Order());
    }

    /// <summary>Publishes ten messages while the network loses and duplicates, and queue and consumer crash and are cut off; then all is well for a while.</summary>
    private static (List<int> Confirmed, Consumer Consumer) Run(ulong seed, QueueOptions options)
    {
        var link = new LinkOptions { Latency = Latency.Exponential(5.Milliseconds), Loss = 0.1, Duplication = 0.1 };
        var simulation = new Simulation(seed, new SimulationOptions { Trace = false, Link = link });
        var (confirmed, consumer) = (new List<int>(), new Consumer(_ => true));
        Add(simulation, new MessageQueue("consumer", options), consumer);
        Nemesis.Generate(seed, ["queue", "consumer"], new NemesisOptions
        {
            Kinds = [FaultKind.Crash, FaultKind.Partition, FaultKind.Pause],
            Duration = 1.Seconds,
            MeanInterval = 200.Milliseconds,
            MinFaultDuration = 20.Milliseconds,
            MaxFaultDuration = 200.Milliseconds,
            MaxDuplicateDelay = 3.Seconds,
        }).Install(simulation);
        simulation.At(2.Seconds, () => simulation.Network.Options = new LinkOptions());
        simulation.AddClient("shop", async shop =>
        {
            for (var number = 0; number < 10; number++)
            {
                try
                {
                    await shop.Call<Published>("queue", new Publish(number), 50.Milliseconds);
                    confirmed.Add(number);
                }
                catch (TimeoutException)
                {
                    // Perhaps the queue has it, perhaps not: nothing is promised.
                }
            }
        });
        simulation.RunUntil(10.Seconds);
        return (confirmed, consumer);
    }

    private static void Add(Simulation simulation, MessageQueue queue, Consumer consumer)
    {
        simulation.AddNode("queue", queue);
        simulation.AddNode("consumer", consumer);
    }

    private sealed class Consumer(Func<object, bool> canRead) : IStateMachine
    {
        public List<Deliver> Got { get; } = [];

        public void Receive(INode node, Message message)
        {
            var got = (Deliver)message.Body;
            Got.Add(got);
            if (canRead(got.Body))
                node.Reply(message, new Acknowledge(got.Number));
        }
    }
}
