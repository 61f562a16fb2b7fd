using Fundamentals.Histories;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

public sealed class WorkloadTests
{
    [Theory]
    [InlineData("success", Outcome.Ok)]
    [InlineData("rejection", Outcome.Failed)]
    [InlineData("doubt", Outcome.Unknown)]
    [InlineData("silence", Outcome.Unknown)]
    public void AddClientsTo_AnyResponse_RecordsTheOutcomeWithoutThrowing(string behavior, Outcome outcome)
    {
        var (simulation, store) = Create(behavior);

        var throws = CountThrows(simulation.Run);

        var operations = store.History.Operations;
        Assert.Equal(["read", "write"], operations.Select(operation => operation.Action).Distinct().Order());
        Assert.All(operations, operation => Assert.Equal(outcome, operation.Outcome));
        Assert.Equal(0, throws); // Exceptions would more than double the cost of a run under faults.
    }

    [Fact]
    public void AddClientsTo_ResponseOfTheWrongType_FailsTheRun()
    {
        var (simulation, store) = Create("nonsense");

        var failure = Assert.Throws<SimulationException>(simulation.Run);

        Assert.Contains("with 42 of type Int32", Assert.IsType<InvalidCastException>(failure.InnerException).Message);
        Assert.Equal(Outcome.Unknown, Assert.Single(store.History.Operations).Outcome);
    }

    private static (Simulation Simulation, ReplicatedStore Store) Create(string behavior)
    {
        var simulation = new Simulation(seed: 1);
        var store = new ReplicatedStore(simulation, ["paris"], peers => new ScriptedReplica(peers, behavior));
        new Workload { Clients = 1, WriteFraction = 0.5, Until = 20.Seconds }.AddClientsTo(store);
        return (simulation, store);
    }

    private static int CountThrows(Action action)
    {
        var (thread, count) = (Thread.CurrentThread, 0);
        AppDomain.CurrentDomain.FirstChanceException += Count;
        try
        {
            action();
            return count;
        }
        finally
        {
            AppDomain.CurrentDomain.FirstChanceException -= Count;
        }

        void Count(object? sender, EventArgs thrown)
        {
            if (Thread.CurrentThread == thread)
                count++;
        }
    }

    private sealed class ScriptedReplica(Peers peers, string behavior) : Protocol(peers), IReplica
    {
        public IReadOnlyDictionary<string, string> Contents { get; } = new Dictionary<string, string>();

        protected override void Receive(Message message)
        {
            object? response = behavior switch
            {
                "success" => message.Body is ReadRequest ? new ReadAnswer(null) : new WriteAnswer(),
                "rejection" => new Refusal("closed", HadNoEffect: true),
                "doubt" => new Refusal("closed", HadNoEffect: false),
                "nonsense" => 42,
                _ => null,
            };
            if (response is not null)
                Reply(message, response);
        }
    }
}
