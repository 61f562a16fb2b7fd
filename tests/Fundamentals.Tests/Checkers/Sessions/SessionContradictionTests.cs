using Fundamentals.Checkers;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Checkers;

public sealed class SessionContradictionTests
{
    private static readonly int Histories = Sweep.Of(20_000);

    public static TheoryData<string> Models => ["cas-register", "kv", "set", "queue", "mutex", "fenced-lock"];

    [Theory]
    [InlineData("register")]
    [MemberData(nameof(Models))]
    public void Find_RandomResults_ContradictsOnlyWhatBruteForceRejects(string model)
    {
        var subject = Subject.Of(model);
        if (model == "kv")
            subject = subject with { Requests = [.. subject.Requests, ("put", "b"), ("put", "ab"), ("get", null)] };
        var random = new RandomStream(seed: 1, model);
        var found = 0;
        for (var i = 0; i < Histories; i++)
        {
            var history = RandomHistory(subject, random);
            if (Find(history, model) is null)
                continue;
            found++;
            Assert.False(BruteForce.IsSequential(history, subject.Object), string.Join('\n', history.Operations));
        }

        Assert.InRange(found, Histories / 100, Histories);
    }

    [Theory]
    [MemberData(nameof(Models))]
    public void CheckSequential_LongHistoryWhereAClientContradictsItself_IsViolatedWithoutASearch(string model)
    {
        var history = BusyClients.WithViolation(BusyClients.Record(model, 2_100), model);

        var verdict = NamedModels.Named(model).CheckSequential(history, new() { Configurations = 50_000 });

        Assert.InRange(Assert.IsType<Violated>(verdict).Evidence.Length, 1, 4);
    }

    private static SessionContradiction? Find(History history, string model)
    {
        var limit = new SearchLimit(new CheckLimits());
        return model switch
        {
            "register" => SessionContradiction.Find(history, new RegisterModel(), limit),
            "cas-register" => SessionContradiction.Find(history, new CasRegisterModel(), limit),
            "kv" => SessionContradiction.Find(history, new KeyValueModel(), limit),
            "set" => SessionContradiction.Find(history, new SetModel(), limit),
            "queue" => SessionContradiction.Find(history, new QueueModel(), limit),
            "mutex" => SessionContradiction.Find(history, new MutexModel(), limit),
            _ => SessionContradiction.Find(history, new FencedLockModel(), limit),
        };
    }

    // Two clients and few values, so that values recur and sessions are long enough to contradict themselves.
    private static History RandomHistory(Subject subject, RandomStream random) =>
        History.Of(Enumerable.Range(0, 3 + random.Next(4)).Select(step =>
        {
            var (action, input) = subject.Requests[random.Next(subject.Requests.Length)];
            var outcome = random.Next(10) switch { 0 => Outcome.Failed, 1 => Outcome.Unknown, _ => Outcome.Ok };
            var process = random.Chance(0.7) ? "a" : "b";
            var operation = Operation.Of(process, action, "x", input, null, step, step + 0.5, outcome);
            return SmallHistory.HasAnswer(operation)
                ? operation with { Output = SmallHistory.Other(subject, operation, random.Next(60)) }
                : operation;
        }).ToList());
}
