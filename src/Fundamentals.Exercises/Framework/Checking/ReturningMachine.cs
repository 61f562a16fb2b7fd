using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Checking;

/// <summary>
/// A learner's machine in a simulation. It is stopped when it sends without end before it returns: nothing else can happen
/// meanwhile, and what it sends would fill the memory.
/// </summary>
internal sealed class ReturningMachine(IStateMachine machine) : IStateMachine
{
    /// <summary>So many things may be sent, answered and set at one event; no machine here has reason for more than a few dozen.</summary>
    public const int MaxDeeds = 10_000;

    /// <summary>Runs a simulation of such machines.</summary>
    /// <returns>What ended it before its time, or null.</returns>
    /// <exception cref="NotSolvedException">A machine is a stub still.</exception>
    /// <exception cref="InsufficientExecutionStackException">A machine calls itself without end.</exception>
    public static SimulationException? Failure(Action run)
    {
        try
        {
            run();
            return null;
        }
        catch (SimulationException failure)
        {
            return failure.InnerException switch
            {
                NotSolvedException or NotImplementedException => throw new NotSolvedException(),
                InsufficientExecutionStackException endless => throw endless,
                _ => failure,
            };
        }
    }

    public void Start(INode node) => machine.Start(new CountingNode(node));

    public void Receive(INode node, Message message) => machine.Receive(new CountingNode(node), message);

    public void TimerFired(INode node, object timer) => machine.TimerFired(new CountingNode(node), timer);

    private sealed class CountingNode(INode node) : INode
    {
        private int _deeds;

        public string Name => node.Name;

        public DateTimeOffset Now => node.Now;

        public RandomStream Random => node.Random;

        public void Send(string to, object body, long request = 0)
        {
            Count();
            node.Send(to, body, request);
        }

        public long NewRequest() => node.NewRequest();

        public void Reply(Message request, object body)
        {
            Count();
            node.Reply(request, body);
        }

        public IDisposable SetTimer(TimeSpan after, object timer)
        {
            Count();
            return node.SetTimer(after, timer);
        }

        public void Note(string state)
        {
            Count();
            node.Note(state);
        }

        private void Count()
        {
            if (++_deeds > MaxDeeds)
                throw new NeverReturnsException();
        }
    }
}

/// <summary>A machine sends over and over, and does not return.</summary>
internal sealed class NeverReturnsException() : Exception($"The handler sent {ReturningMachine.MaxDeeds:N0} messages without returning.");
