using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

public sealed class ChargeOnceTests() : AnswerTests<Func<Func<Charge, string>, IStateMachine>>(Chapter01.ChargeOnce, cases: 68)
{
    private readonly Dictionary<string, string> _shared = [];

    protected override Answers RightAnswers =>
    [
        Serve(() => ByKey(charge => charge.Key)),
        Serve(() =>
        {
            HashSet<long> messages = [];
            System.Collections.Concurrent.ConcurrentDictionary<string, string> receipts = [];
            return (node, message, pay) =>
            {
                if (messages.Add(message.Id))
                    node.Reply(message, receipts.GetOrAdd(((Charge)message.Body).Key, _ => pay((Charge)message.Body)));
            };
        }),
        pay => new Unhurried(pay),
    ];

    protected override Answers Stubs => [Serve((_, _, _) => throw new NotSolvedException())];

    protected override Replies WrongAnswers =>
    [
        ("the network duplicated a message", Serve((node, message, pay) => node.Reply(message, pay((Charge)message.Body)))),
        ("A retry is a new message with a new Id", Serve(() => ByMessage(message => message.Id))),
        ("A retry is a new message with a new Id", Serve(() => ByMessage(message => message.Request))),
        ("forgot a key", Serve(() =>
        {
            var (key, receipt) = ("", "");
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                if (charge.Key != key)
                    (key, receipt) = (charge.Key, pay(charge));
                node.Reply(message, receipt);
            };
        })),
        ("A customer can buy the same item twice", Serve(() => ByKey(charge => $"{charge.Card} {charge.Cents}"))),
        ("even if the other fields differ", Serve(() => Remembering(message => (Charge)message.Body))),
        ("even if the other fields differ", Serve(() => ByKey(charge => $"{charge.Key} {charge.Cents}"))),
        ("even if the other fields differ", Serve(() => ByKey(charge => $"{charge.Key} {charge.Card}"))),
        ("regardless of the sender", Serve(() => Remembering(message => (message.From, ((Charge)message.Body).Key)))),
        ("forgot a key", Serve(() =>
        {
            List<(string Key, string Receipt)> last = [];
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                if (!last.Exists(one => one.Key == charge.Key))
                    last.Add((charge.Key, pay(charge)));
                node.Reply(message, last.Find(one => one.Key == charge.Key).Receipt);
                if (last.Count > 10)
                    last.RemoveAt(0);
            };
        })),
        ("forgot a key … five minutes after", Serve(() =>
        {
            Dictionary<string, (string Receipt, DateTimeOffset ExpiresAt)> saved = [];
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                if (saved.GetValueOrDefault(charge.Key).ExpiresAt < node.Now)
                    saved[charge.Key] = (pay(charge), node.Now.AddMinutes(1));
                node.Reply(message, saved[charge.Key].Receipt);
            };
        })),
        ("node.Reply", Serve(() =>
        {
            Dictionary<string, string> receipts = [];
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                receipts.TryAdd(charge.Key, receipts.GetValueOrDefault(charge.Key) ?? pay(charge));
                node.Send(message.From, receipts[charge.Key]);
            };
        })),
        ("does not respond to retries", Serve(() =>
        {
            HashSet<string> keys = [];
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                if (keys.Add(charge.Key))
                    node.Reply(message, pay(charge));
            };
        })),
        ("did not respond", Serve((_, _, _) => { })),
        ("something other than the receipt", Serve(() =>
        {
            HashSet<string> keys = [];
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                node.Reply(message, keys.Add(charge.Key) ? pay(charge) : "paid already");
            };
        })),
        ("the receipt of another purchase", Serve(() =>
        {
            var (keys, last) = (new HashSet<string>(), "");
            return (node, message, pay) =>
            {
                var charge = (Charge)message.Body;
                if (keys.Add(charge.Key))
                    last = pay(charge);
                node.Reply(message, last);
            };
        })),
        ("without charging the card", Serve((node, message, _) => node.Reply(message, "receipt 1000"))),
        ("that no client requested", Serve((node, message, pay) =>
        {
            var charge = (Charge)message.Body;
            node.Reply(message, pay(charge with { Cents = charge.Cents + 1 }));
        })),
        ("static field", Serve(SharedAmongRuns)),
        ("never goes idle", _ => new Restless()),
        ("returned null", _ => null!),
        ("Your function threw FormatException instead of returning: hm", Serve((_, _, _) => throw new FormatException("hm"))),
        ("static field … not charged", Sharing([])),
    ];

    private static Action<INode, Message, Func<Charge, string>> ByKey(Func<Charge, string> keyOf) => Remembering(message => keyOf((Charge)message.Body));

    private static Action<INode, Message, Func<Charge, string>> ByMessage(Func<Message, long> keyOf) => Remembering(keyOf);

    private static Action<INode, Message, Func<Charge, string>> Remembering<TKey>(Func<Message, TKey> keyOf)
        where TKey : notnull
    {
        Dictionary<TKey, string> receipts = [];
        return (node, message, pay) =>
        {
            if (!receipts.TryGetValue(keyOf(message), out var receipt))
                receipts[keyOf(message)] = receipt = pay((Charge)message.Body);
            node.Reply(message, receipt);
        };
    }

    private static Func<Func<Charge, string>, IStateMachine> Serve(Action<INode, Message, Func<Charge, string>> receive) => Serve(() => receive);

    private static Func<Func<Charge, string>, IStateMachine> Serve(Func<Action<INode, Message, Func<Charge, string>>> make) => pay => new Service(make(), pay);

    private void SharedAmongRuns(INode node, Message message, Func<Charge, string> pay)
    {
        var charge = (Charge)message.Body;
        if (!_shared.ContainsKey(charge.Card))
            _shared[charge.Card] = pay(charge);
        node.Reply(message, _shared[charge.Card]);
    }

    private sealed class Service(Action<INode, Message, Func<Charge, string>> receive, Func<Charge, string> pay) : IStateMachine
    {
        public void Receive(INode node, Message message) => receive(node, message, pay);
    }

    private sealed class Unhurried(Func<Charge, string> pay) : IStateMachine
    {
        private readonly List<(string Key, string Receipt)> _receipts = [];

        public void Receive(INode node, Message message)
        {
            var charge = (Charge)message.Body;
            if (_receipts.All(one => one.Key != charge.Key))
                _receipts.Add((charge.Key, pay(charge)));
            node.SetTimer(TimeSpan.FromMilliseconds(5), message);
        }

        public void TimerFired(INode node, object timer) =>
            node.Reply((Message)timer, _receipts.First(one => one.Key == ((Charge)((Message)timer).Body).Key).Receipt);
    }

    private sealed class Restless : IStateMachine
    {
        public void Start(INode node) => node.SetTimer(TimeSpan.Zero, "again");

        public void Receive(INode node, Message message)
        {
        }

        public void TimerFired(INode node, object timer) => node.SetTimer(TimeSpan.Zero, timer);
    }

    private static Func<Func<Charge, string>, IStateMachine> Sharing(Dictionary<string, string> receipts) =>
        pay => new SharingService(pay, receipts);

    private sealed class SharingService(Func<Charge, string> pay, Dictionary<string, string> receipts) : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            var charge = (Charge)message.Body;
            node.Reply(message, receipts[charge.Key] = receipts.GetValueOrDefault(charge.Key) ?? pay(charge));
        }
    }
}
