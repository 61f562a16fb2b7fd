using Fundamentals.Checkers;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Histories;

/// <summary>A service that is no store: what it takes to call one, and to have its history judged.</summary>
public sealed class ServiceClientTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Invoke_OfALockService_LeavesAHistoryThatTellsWhetherTwoHeldTheLock(bool waitsForRelease)
    {
        var simulation = new Simulation(1, new SimulationOptions { Link = new LinkOptions { Duplication = 0.3 } });
        var history = new HistoryRecorder(simulation);
        simulation.AddNode("locks", new LockServer(new Peers("locks", []), waitsForRelease));
        foreach (var name in new[] { "ann", "bob", "cleo" })
        {
            simulation.AddClient(name, async client =>
            {
                var door = new LockClient(client, "locks", history);
                for (var visit = 0; visit < 3; visit++)
                {
                    await door.Acquire();
                    await door.Delay(5.Milliseconds);
                    await door.Release();
                }
            });
        }

        simulation.Run();

        Assert.Equal(18, history.History.Operations.Length);
        Assert.Equal(waitsForRelease, Linearizability.Check(history.History, new FencedLockModel()).IsSatisfied);
    }

    [Theory]
    [InlineData(true, Outcome.Failed)]
    [InlineData(false, Outcome.Unknown)]
    public void Invoke_Refused_IsInDoubtUnlessItCertainlyHadNoEffect(bool hadNoEffect, Outcome outcome)
    {
        var simulation = new Simulation(1);
        var history = new HistoryRecorder(simulation);
        simulation.AddNode("locks", new Refusing(new Refusal("it is night", hadNoEffect)));
        simulation.AddClient("ann", async client =>
        {
            var refused = await Assert.ThrowsAsync<UnavailableException>(() => new LockClient(client, "locks", history).Acquire());
            Assert.Equal("locks refused ann's 'acquire': it is night.", refused.Message);
        });

        simulation.Run();

        Assert.Equal([outcome], history.History.Operations.Select(operation => operation.Outcome));
    }

    private sealed class LockClient(Client client, string node, HistoryRecorder history) : ServiceClient(client, node, history)
    {
        public Task<long> Acquire() => Invoke<long>("acquire", "acquire");

        public Task<bool> Release() => Invoke<bool>("release", "release");
    }

    /// <summary>Gives the lock to one after the other, each with a higher token.</summary>
    private sealed class LockServer(Peers peers, bool waitsForRelease) : Protocol(peers)
    {
        private string? _holder;
        private long _token;

        protected override void Receive(Message message)
        {
            if (!IsNew(message))
                return;
            if (message.Body is "acquire")
            {
                Until(() => _holder is null || !waitsForRelease, () =>
                {
                    _holder = message.From;
                    Reply(message, ++_token);
                });
            }
            else
            {
                _holder = null;
                Reply(message, true);
            }
        }
    }

    private sealed class Refusing(Refusal refusal) : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Reply(message, refusal);
    }
}
