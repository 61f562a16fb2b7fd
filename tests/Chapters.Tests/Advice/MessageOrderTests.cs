namespace Chapters.Tests.Advice;

/// <summary>What chapter 12 says about failed acks and the order of messages holds on its queue and on SQLite.</summary>
[Trait("Runs", "InCi")]
public sealed class MessageOrderTests(MessageOrderTests.Chapter chapter) : IClassFixture<MessageOrderTests.Chapter>
{
    private const string NoFailure = "No failure";
    private const string Revived = "every order ends up canceled";

    private const string Shop = """"
        record StatusChanged(string Order, string Status, int Version);

        delegate Task<bool> Consume(Db db, StatusChanged change);

        var orderTables = new SqlSnapshot("""
            CREATE TABLE inbox (key TEXT PRIMARY KEY);
            CREATE TABLE orders (id TEXT PRIMARY KEY, status TEXT, version INTEGER);
            CREATE TABLE handled (status TEXT);
            """);

        Task<bool> WithInbox(Db db, StatusChanged change) => db.TryCommit(
            $"INSERT INTO inbox VALUES ({$"{change.Order} {change.Version}"})",
            $"INSERT OR REPLACE INTO orders VALUES ({change.Order}, {change.Status}, {change.Version})",
            $"INSERT INTO handled VALUES ({change.Status})");

        Task<bool> WithVersion(Db db, StatusChanged change) => db.TryCommit($"""
            INSERT INTO orders VALUES ({change.Order}, {change.Status}, {change.Version})
            ON CONFLICT (id) DO UPDATE SET status = excluded.status, version = excluded.version
            WHERE orders.version < excluded.version
            """);

        async Task PublishUntilConfirmed(Caller user, StatusChanged change)
        {
            while (true)
            {
                try
                {
                    await user.Call("Queue", new Publish(change));
                    return;
                }
                catch (Exception error) when (error.IsFailedCall())
                {
                    await user.Delay(1.Seconds);
                }
            }
        }

        // Ann and Bob each place an order and cancel it.
        class OrderFlow(MessageQueue queue)
        {
            public MessageQueue Queue => queue;
            public IReadOnlyList<string> Statuses = [];
            public IReadOnlyList<string> Handled = [];
        }

        OrderFlow AddOrderFlow(
            Simulation sim, Consume consume, QueueOptions options, int consumers = 2, bool acksRepeats = true)
        {
            string[] names = [.. Enumerable.Range(1, consumers).Select(number => $"Consumer {number}")];
            var flow = new OrderFlow(new(names, options with { VisibilityTimeout = 1.Seconds }));
            sim.AddNode("Queue", flow.Queue);
            AddDatabase(sim, orderTables, data =>
            {
                flow.Statuses = data.List($"SELECT status FROM orders");
                flow.Handled = data.List($"SELECT status FROM handled");
                return string.Join(", ", flow.Statuses);
            });
            foreach (var name in names)
            {
                sim.AddService(name, app => app.Map(async (Deliver message) =>
                {
                    var isNew = await consume(new Db(app), (StatusChanged)message.Body);
                    if (isNew || acksRepeats)
                        app.Send("Queue", new Acknowledge(message.Number));
                }));
            }
            foreach (var customer in new[] { "Ann", "Bob" })
            {
                sim.AddUser(customer, async user =>
                {
                    await PublishUntilConfirmed(user, new(customer, "placed", Version: 1));
                    await PublishUntilConfirmed(user, new(customer, "canceled", Version: 2));
                });
            }
            return flow;
        }

        void CancelOrders(Simulation sim, Consume consume, int inFlight, int consumers)
        {
            var flow = AddOrderFlow(sim, consume, new() { MaxInFlight = inFlight }, consumers);
            sim.Eventually("every order ends up canceled", () => flow.Statuses is ["canceled", "canceled"]);
            sim.RunFor(1.Minutes);
        }

        // Loses the first ack of each message.
        string LoseAcks(bool acksRepeats)
        {
            var sim = new Simulation(seed: 1);
            var flow = AddOrderFlow(sim, WithInbox, new() { MaxDeliveries = 5 }, acksRepeats: acksRepeats);
            HashSet<long> acked = [];
            sim.Network.Install(
                sent => sent.Body is Acknowledge ack && acked.Add(ack.Number) ? DeliveryDecision.Drop() : null);
            sim.RunFor(1.Minutes);
            return $"{flow.Handled.Count} handled, {flow.Queue.DeadLetters.Count} dead";
        }
        """";

    [Theory]
    [InlineData("WithInbox", 10, 2, Revived)]
    [InlineData("WithInbox", 10, 1, Revived)]
    [InlineData("WithVersion", 10, 2, NoFailure)]
    [InlineData("WithInbox", 1, 2, NoFailure)]
    public async Task CanceledOrder_UnderTheFaultSearch_NeedsAVersionOrAnOrderedQueue(
        string consumer, int inFlight, int consumers, string verdict)
    {
        var result = await chapter.RunAsync(
            $"FaultSearch.Run(sim => CancelOrders(sim, {consumer}, {inFlight}, {consumers}))");

        Assert.Contains(verdict, result!.Split('\n')[0]);
    }

    [Theory]
    [InlineData("true", "4 handled, 0 dead")]
    [InlineData("false", "4 handled, 4 dead")]
    public async Task LostAck_RepeatsNoWork_AndEndsOnlyIfTheDuplicateIsAcked(string acksRepeats, string expected) =>
        Assert.Equal(expected, await chapter.RunAsync($"LoseAcks({acksRepeats})"));

    [Theory]
    [InlineData("int.MaxValue", "")]
    [InlineData("5", "placed, canceled, canceled")]
    public async Task FailingMessage_InAnOrderedQueue_HoldsUpTheRestUntilItIsSetAside(string limit, string handled)
    {
        var result = await chapter.RunAsync($$"""
            var sim = new Simulation(seed: 1);
            Task<bool> FailForAnn(Db db, StatusChanged change) => change is { Order: "Ann", Status: "placed" }
                ? throw new FormatException()
                : WithInbox(db, change);
            var flow = AddOrderFlow(sim, FailForAnn, new() { MaxDeliveries = {{limit}} });
            sim.RunFor(1.Minutes);
            $"[{string.Join(", ", flow.Handled)}]"
            """);

        Assert.Equal($"[{handled}]", result);
    }

    public sealed class Chapter() : ReaderSession("12-messages.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup");
            await RunAsync(Shop);
        }
    }
}
