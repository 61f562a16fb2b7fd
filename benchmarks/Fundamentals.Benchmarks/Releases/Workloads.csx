// What ReleaseCosts measures. Both checkouts compile this file, so it may use only released API.
// Each public method returns how many simulations it ran.
static class Workloads
{
    const int Callers = 5;
    const int RequestsPerCaller = 20;

    record Save(int Order);
    record Ship(int Order);
    record MarkSent(int Order);
    record Replicate(int Index);
    record Replicated(int Index);

    public static int RunStateMachines(int runs) => Repeat(runs, sim =>
    {
        sim.AddNode("api", new Leader());
        sim.AddNode("follower", new Follower());
        for (var client = 0; client < Callers; client++)
            sim.AddClient($"client {client}", PlaceOrders);
    });

    public static int RunServices(int runs) => Repeat(runs, sim =>
    {
        sim.AddService("api", api => api.Map(async (Save save) =>
        {
            await api.Delay(1.Milliseconds);
            return await api.Call<int>("database", save);
        }));
        sim.AddDurableService("database", database => database.Map((Save save) => save.Order));
        for (var user = 0; user < Callers; user++)
            sim.AddUser($"user {user}", PlaceOrders);
    });

    public static int SearchOutbox(int users, int apis, int seconds) =>
        Search(sim => RunOutbox(sim, users, apis, seconds.Seconds));

    public static int Search(Action<Simulation> scenario)
    {
        var runs = 0;
        var search = FaultSearch.Run(sim =>
        {
            runs++;
            scenario(sim);
        });
        return search.Failure is null ? runs : throw new InvalidOperationException(search.ToString());
    }

    static int Repeat(int runs, Action<Simulation> build)
    {
        const int messagesPerRequest = 4;
        for (var seed = 1; seed <= runs; seed++)
        {
            var sim = new Simulation((ulong)seed);
            build(sim);
            sim.RunFor(10.Seconds);
            if (sim.Network.MessageCount != Callers * RequestsPerCaller * messagesPerRequest)
                throw new InvalidOperationException("The simulation didn't serve every request exactly once.");
        }

        return runs;
    }

    static async Task PlaceOrders(Client caller)
    {
        for (var order = 0; order < RequestsPerCaller; order++)
        {
            await caller.Call<int>("api", new Save(order));
            await caller.Delay(10.Milliseconds);
        }
    }

    // The repaired outbox of docs/services.md, with an order for each user.
    static void RunOutbox(Simulation sim, int users, int apis, TimeSpan duration)
    {
        var orders = new List<int>();
        var parcels = new List<int>();
        for (var api = 0; api < apis; api++)
            sim.AddService($"api {api}", StartOutboxApi);
        sim.AddDurableService("database", database =>
        {
            var sent = new List<int>();
            database.Map("unsent", () => orders.Except(sent).ToArray());
            database.Map((MarkSent mark) => sent.Add(mark.Order));
            database.Map((Save save) => orders.Add(save.Order));
            database.Show(() => $"orders: {orders.Count}");
        });
        sim.AddDurableService("warehouse", warehouse =>
        {
            warehouse.Map((Ship ship) =>
            {
                if (!parcels.Contains(ship.Order))
                    parcels.Add(ship.Order);
            });
            warehouse.Show(() => $"parcels: {parcels.Count}");
        });
        foreach (var order in Enumerable.Range(0, users))
            sim.AddUser($"user {order}", user => user.Call($"api {order % apis}", new Save(order)));

        sim.Never("an order ships twice", () => parcels.Count > users);
        sim.Eventually("every saved order ships", () => orders.All(parcels.Contains));
        sim.RunFor(duration);
    }

    static void StartOutboxApi(Service api)
    {
        api.Map((Save save) => api.Call("database", save));
        api.Every(1.Seconds, async () =>
        {
            foreach (var order in await api.Call<int[]>("database", "unsent"))
            {
                await api.Call("warehouse", new Ship(order));
                await api.Call("database", new MarkSent(order));
            }
        });
    }

    class Leader : IStateMachine
    {
        readonly List<Message> _requests = [];

        public void Receive(INode node, Message message)
        {
            if (message.Body is Replicated replicated)
            {
                node.Reply(_requests[replicated.Index], replicated.Index);
                return;
            }

            node.Send("follower", new Replicate(_requests.Count));
            _requests.Add(message);
        }
    }

    class Follower : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            var request = (Replicate)message.Body;
            node.Send(message.From, new Replicated(request.Index));
        }
    }
}
