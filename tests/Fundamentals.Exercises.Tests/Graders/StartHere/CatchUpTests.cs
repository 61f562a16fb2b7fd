using System.Runtime.CompilerServices;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.StartHere;

[Trait("Runs", "InCi")]
public sealed class CatchUpTests() : AnswerTests<Func<string, CatchUpAnswer>>(Chapter00.CatchUp, cases: 29)
{
    private readonly Dictionary<string, string> _shared = new(StringComparer.Ordinal);

    protected override Answers RightAnswers =>
    [
        Make(other => new PatientStore(other)),
        Make(other => new Interval(other, TimeSpan.FromMilliseconds(10))),
        Make(other => new Interval(other, TimeSpan.FromMilliseconds(100))),
        Make(other => new Interval(other, TimeSpan.FromMilliseconds(5_000))),
        Make(other => new Interval(other, TimeSpan.FromMilliseconds(60_000))),
        Make(other => new Ticking(other)),
        Make(other => new BackingOff(other)),
        Make(other => new WholeState(other)),
    ];

    protected override Answers Stubs => [Make(other => new Stub(other))];

    protected override Replies WrongAnswers =>
    [
        // The store of the chapter.
        (
            "sends each update only once … seed 1: Ann writes to left cart = \"1 book\" at 0.01 s, cart = \"2 books\" at 1.01 s, cart = \"3 books\" at 2.01 s; the network is partitioned from 0.5 s to 30 s;  … in the end right has cart = \"1 book\"",
            Make(other => new Impatient(other))),
        ("gives up", Make(other => new GivesUp(other, times: 1))),
        ("gives up", Make(other => new GivesUp(other, times: 10))),
        ("gives up", Make(other => new GivesUp(other, times: 100))),
        ("goes back to an older value … right had cart = \"5 books\" at 0.122 s, and cart = \"4 books\" at 0.134 s", Make(other => new Unnumbered(other))),
        ("keeps sending", Make(other => new NeverConfirms(other))),
        ("even a duplicate or stale one", Make(other => new ConfirmsTheKept(other))),
        ("only when a client reads", Make(other => new AsksOnRead(other))),
        ("keeps a reader waiting", Make(other => new AsksFirst(other))),
        ("only when another message arrives", Make(other => new SendsWithTheNext(other))),
        ("keeps Ann waiting … left did not respond to Write(cart, 2 books) within 1 s; the request was sent at 1.01 s", Make(other => new AnswersOnceConfirmed(other))),
        ("covers exactly one update", Make(other => new ConfirmedByKey(other))),
        ("covers exactly one update", Make(other => new NewestConfirmedByKey(other))),
        ("track pending updates separately for each key", Make(other => new OneUnconfirmed(other))),
        ("when Ann removes a book … right has cart = \"3 books\"", Make(other => new Keeping(other, (copy, held) =>
            string.CompareOrdinal(copy.Value, held.GetValueOrDefault(copy.Key)?.Value) > 0))),
        ("the one stored for that key", Make(other => new Keeping(other, (copy, held) => held.Values.All(old => copy.Number > old.Number)))),
        ("whose value was written before … seed 28", Make(other => new ConfirmedByValue(other, (a, b) => a.Key == b.Key))),
        ("whose value was written before … seed 29", Make(other => new ConfirmedByValue(other, (a, b) => a.Key != b.Key || a == b))),
        ("with \"nothing\" for a key that has no value … left has coupons = \"\"", Make(other => new EmptyIfMissing(other))),
        ("share memory", Make(_ => new Sharing(_shared))),
        ("does not apply it", Make(other => new NeverKeeps(other))),
        ("never sends anything", Make(_ => new Sharing([]))),
        ("does not have the latest value itself", Make(_ => new Oblivious())),
        ("Reply with the value itself … right answered Read(cart) with 3, a Int32", Make(_ => new Answering(3))),
        ("never goes idle … The run was stopped after 250000 events at 00:00:42.3740000", Make(other => new Echo(other))),
        ("Your store threw an exception … Node right failed at 00:00:00.0010000: FormatException: hm", Make(_ => new Throwing())),
        (
            "sends in an infinite loop … Node left failed at 00:00:00.0110000: NeverReturnsException: The handler sent 10,000 messages without returning.",
            Make(other => new SendsInALoop(other))),
        ("recursed until it ran out of stack", Make(other => new CallsItself(other))),
        ("not when she writes to right", Make(other => new FromLeftOnly(other))),
        ("returned null", _ => null!),
    ];

    [Fact]
    public void Check_AStoreThatBlocks_CannotBeSimulated()
    {
        var result = Check(Make(other => new Waiting(other, _ => new SemaphoreSlim(0).Wait(CancellationToken.None))));

        Assert.Equal(CheckStatus.CannotSimulate, result.Status);
        Assert.StartsWith("Your store blocks the simulation", result.Message);
        Assert.StartsWith("Node left blocks the simulation's thread at 00:00:00.0110000", result.Got);
    }

    // No work and no wait is too much, however slow the machine.
    protected override CheckOptions Options => Within(int.MaxValue, int.MaxValue);

    [Fact]
    public void Check_LoopsUntilConfirmed_SaysSo()
    {
        var isOver = false;
        void Loop(HashSet<Copy> unconfirmed)
        {
            while (unconfirmed.Count > 0 && !Volatile.Read(ref isOver))
                Thread.SpinWait(100);
        }

        var result = Chapter00.CatchUp.Check(Make(other => new Waiting(other, Loop)), Within(maxWork: 20, int.MaxValue));
        Volatile.Write(ref isOver, true);

        Assert.Contains("is stuck in an infinite loop", result.Message);
        Assert.Equal("no result: stopped while still running", result.Got);
    }

    [Fact]
    public void Check_SleepsUntilConfirmed_SaysSo() => Assert.Contains(
        "Set a timer with node.SetTimer",
        Chapter00.CatchUp.Check(Make(other => new Waiting(other, _ => Thread.Sleep(200))), Within(int.MaxValue, maxWaits: 20)).Message);

    private static Func<string, CatchUpAnswer> Make(Func<string, IStateMachine> store) =>
        other => new CatchUpAnswer(store(other), (key, value) => new Write(key, value), key => new Read(key));

    private CheckOptions Within(int maxWork, int maxWaits) => base.Options with { Thread = new AnswerThread(() => { }, maxWork, maxWaits) };

    private sealed class SendsInALoop(string other) : PatientStore(other)
    {
        protected override void Send(INode node, Copy copy)
        {
            while (Unconfirmed.Contains(copy))
                node.Send(Other, copy);
        }
    }

    private sealed class Waiting(string other, Action<HashSet<Copy>> wait) : PatientStore(other)
    {
        protected override void Send(INode node, Copy copy)
        {
            node.Send(Other, copy);
            wait(Unconfirmed);
            node.SetTimer(TimeSpan.FromSeconds(1), copy);
        }
    }

    private sealed class CallsItself(string other) : PatientStore(other)
    {
        // As the checks do that a notebook compiles into each function.
        protected override void Send(INode node, Copy copy)
        {
            RuntimeHelpers.EnsureSufficientExecutionStack();
            Send(node, copy with { Number = copy.Number + 1 });
            Writes++; // or the compiler makes a loop of it
        }
    }

    private sealed class FromLeftOnly(string other) : PatientStore(other)
    {
        protected override void Send(INode node, Copy copy)
        {
            if (node.Name == "left")
                base.Send(node, copy);
        }
    }

    private sealed class Interval(string other, TimeSpan pause) : PatientStore(other)
    {
        protected override void Send(INode node, Copy copy)
        {
            node.Send(Other, copy);
            node.SetTimer(pause, copy);
        }
    }

    private sealed class Ticking(string other) : PatientStore(other), IStateMachine
    {
        public void Start(INode node) => node.SetTimer(TimeSpan.FromMilliseconds(100), "tick");

        public override void TimerFired(INode node, object timer)
        {
            foreach (var copy in Unconfirmed)
                node.Send(Other, copy);
            Start(node);
        }

        protected override void Send(INode node, Copy copy) => node.Send(Other, copy);
    }

    private sealed class BackingOff(string other) : PatientStore(other)
    {
        public override void TimerFired(INode node, object timer)
        {
            var (copy, pause) = ((Copy, TimeSpan))timer;
            if (Unconfirmed.Contains(copy))
                Send(node, copy, pause * 2);
        }

        protected override void Send(INode node, Copy copy) => Send(node, copy, TimeSpan.FromMilliseconds(100));

        private void Send(INode node, Copy copy, TimeSpan pause)
        {
            node.Send(Other, copy);
            node.SetTimer(pause, (copy, pause));
        }
    }

    /// <summary>Sends all it has, as an object without a text, and confirms by number.</summary>
    private sealed class WholeState(string other) : IStateMachine
    {
        private Dictionary<string, string> _values = [];
        private int _number;
        private int _confirmed;

        public void Receive(INode node, Message message)
        {
            switch (message.Body)
            {
                case Read read:
                    node.Reply(message, _values.GetValueOrDefault(read.Key, "nothing"));
                    break;
                case Write write:
                    _values = new(_values) { [write.Key] = write.Value };
                    _number++;
                    node.Reply(message, new Done());
                    TimerFired(node, _number);
                    break;
                case State state:
                    if (state.Number > _number)
                        (_number, _values) = (state.Number, state.Values);
                    node.Reply(message, state.Number);
                    break;
                case int confirmed:
                    _confirmed = Math.Max(_confirmed, confirmed);
                    break;
            }
        }

        public void TimerFired(INode node, object timer)
        {
            if ((int)timer < _number || _confirmed >= _number)
                return;
            node.Send(other, new State(_values, _number));
            node.SetTimer(TimeSpan.FromSeconds(1), timer);
        }

        private sealed class State(Dictionary<string, string> values, int number)
        {
            public Dictionary<string, string> Values => values;

            public int Number => number;
        }
    }

    private sealed class Stub(string other) : PatientStore(other)
    {
        protected override void OnWrite(INode node, Message message, Write write) => throw new NotSolvedException();
    }

    private sealed class Impatient(string other) : PatientStore(other)
    {
        protected override void OnCopy(INode node, Copy copy) => Newest[copy.Key] = copy;

        protected override void Send(INode node, Copy copy) => node.Send(Other, copy);
    }

    private sealed class GivesUp(string other, int times) : PatientStore(other)
    {
        private readonly Dictionary<Copy, int> _sent = [];

        protected override void Send(INode node, Copy copy)
        {
            _sent[copy] = _sent.GetValueOrDefault(copy) + 1;
            if (_sent[copy] <= 1 + times)
                base.Send(node, copy);
        }
    }

    private sealed class Unnumbered(string other) : PatientStore(other)
    {
        protected override void OnCopy(INode node, Copy copy)
        {
            Newest[copy.Key] = copy;
            node.Send(Other, new Copied(copy));
        }
    }

    private sealed class NeverConfirms(string other) : PatientStore(other)
    {
        protected override void OnCopied(Copied copied) => Newest.TrimExcess();
    }

    private sealed class ConfirmsTheKept(string other) : PatientStore(other)
    {
        protected override void OnCopy(INode node, Copy copy)
        {
            if (Newest.TryGetValue(copy.Key, out var old) && copy.Number <= old.Number)
                return;
            Newest[copy.Key] = copy;
            node.Send(Other, new Copied(copy));
        }
    }

    private sealed record Ask(string Key);

    private sealed class AsksOnRead(string other) : PatientStore(other)
    {
        public override void Receive(INode node, Message message)
        {
            base.Receive(node, message);
            if (message.Body is Read read && node.Name == "right")
                node.Send(Other, new Ask(read.Key));
            if (message.Body is Ask ask && Newest.TryGetValue(ask.Key, out var copy))
                node.Send(Other, copy);
        }

        protected override void Send(INode node, Copy copy) => node.Send(Other, copy);
    }

    private sealed class AsksFirst(string other) : PatientStore(other)
    {
        private readonly List<Message> _readers = [];

        public override void Receive(INode node, Message message)
        {
            if (message.Body is Read read && node.Name == "right")
            {
                _readers.Add(message);
                node.Send(Other, new Ask(read.Key));
            }
            else if (message.Body is Ask ask)
            {
                node.Send(Other, Newest.GetValueOrDefault(ask.Key) ?? new Copy(ask.Key, "nothing", 0));
            }
            else if (message.Body is Copy copy)
            {
                foreach (var reader in _readers)
                    node.Reply(reader, copy.Value);
                _readers.Clear();
            }
            else
            {
                base.Receive(node, message);
            }
        }
    }

    private sealed class SendsWithTheNext(string other) : PatientStore(other)
    {
        protected override void Send(INode node, Copy copy)
        {
            foreach (var one in Unconfirmed)
                node.Send(Other, one);
        }
    }

    private sealed class AnswersOnceConfirmed(string other) : PatientStore(other)
    {
        private readonly Dictionary<Copy, Message> _asked = [];
        private INode? _node;

        protected override void OnWrite(INode node, Message message, Write write)
        {
            _node = node;
            var copy = Newest[write.Key] = new Copy(write.Key, write.Value, ++Writes);
            Unconfirmed.Add(copy);
            _asked[copy] = message;
            Send(node, copy);
        }

        protected override void OnCopied(Copied copied)
        {
            base.OnCopied(copied);
            if (_asked.Remove(copied.Copy, out var message))
                _node!.Reply(message, new Done());
        }
    }

    private sealed class ConfirmedByKey(string other) : PatientStore(other)
    {
        protected override void OnCopied(Copied copied) => Unconfirmed.RemoveWhere(copy => copy.Key == copied.Copy.Key);
    }

    // One copy of each key is under way, and the confirmation of any ends it.
    private sealed class NewestConfirmedByKey(string other) : PatientStore(other)
    {
        protected override void OnWrite(INode node, Message message, Write write)
        {
            Unconfirmed.RemoveWhere(copy => copy.Key == write.Key);
            base.OnWrite(node, message, write);
        }

        protected override void OnCopied(Copied copied) => Unconfirmed.RemoveWhere(copy => copy.Key == copied.Copy.Key);
    }

    private sealed class OneUnconfirmed(string other) : PatientStore(other)
    {
        protected override void OnWrite(INode node, Message message, Write write)
        {
            Unconfirmed.Clear();
            base.OnWrite(node, message, write);
        }
    }

    private sealed class Keeping(string other, Func<Copy, Dictionary<string, Copy>, bool> isNewer) : PatientStore(other)
    {
        protected override void OnCopy(INode node, Copy copy)
        {
            if (isNewer(copy, Newest))
                Newest[copy.Key] = copy;
            node.Send(Other, new Copied(copy));
        }
    }

    private sealed class ConfirmedByValue(string other, Func<Copy, Copy, bool> isCovered) : PatientStore(other)
    {
        protected override void OnCopied(Copied copied) =>
            Unconfirmed.RemoveWhere(copy => copy.Value == copied.Copy.Value && isCovered(copy, copied.Copy));
    }

    private sealed class EmptyIfMissing(string other) : PatientStore(other)
    {
        public override void Receive(INode node, Message message)
        {
            if (message.Body is Read read && !Newest.ContainsKey(read.Key))
                node.Reply(message, "");
            else
                base.Receive(node, message);
        }
    }

    private sealed class Sharing(Dictionary<string, string> values) : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            if (message.Body is Read read)
                node.Reply(message, values.GetValueOrDefault(read.Key, "nothing"));
            if (message.Body is Write write)
            {
                values[write.Key] = write.Value;
                node.Reply(message, new Done());
            }
        }
    }

    private sealed class NeverKeeps(string other) : PatientStore(other)
    {
        protected override void OnCopy(INode node, Copy copy) => node.Send(Other, new Copied(copy));
    }

    private sealed class Oblivious : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Reply(message, "nothing");
    }

    private sealed class Answering(object answer) : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Reply(message, answer);
    }

    private sealed class Echo(string other) : PatientStore(other)
    {
        protected override void OnCopied(Copied copied) => Writes++;

        public override void Receive(INode node, Message message)
        {
            base.Receive(node, message);
            if (message.Body is Copied)
                node.Reply(message, message.Body);
        }
    }

    private sealed class Throwing : IStateMachine
    {
        public void Receive(INode node, Message message) => throw new FormatException("hm");
    }
}
