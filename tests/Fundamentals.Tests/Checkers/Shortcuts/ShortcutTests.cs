using Fundamentals.Checkers;
using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Checkers;

[Trait("Runs", "InCi")]
public sealed class ShortcutTests
{
    private static readonly CheckLimits ShortcutsOnly = new() { ShortHistoryLength = 0 };
    private static readonly CheckLimits Modest = new() { Memory = 200_000_000 };

    public static TheoryData<string> Models => ["register", "cas-register", "kv", "set", "queue"];

    [Theory]
    [MemberData(nameof(Models))]
    public void Check_SmallHistoriesWithTimeouts_AgreesWithBruteForce(string model)
    {
        var (count, satisfied) = (Sweep.Of(5_000), 0);
        foreach (var history in Mutants(model, length: 7, count))
        {
            var verdict = NamedModels.Named(model).CheckLinearizable(history, ShortcutsOnly);

            var expected = BruteForce.IsLinearizable(history, () => BusyClients.ObjectFor(model));
            Assert.Equal((expected, !expected), (verdict.IsSatisfied, verdict.IsViolated));
            AssertValidOrder(verdict, history, model);
            satisfied += expected ? 1 : 0;
        }

        Assert.InRange(satisfied, count / 20, count * 19 / 20);
    }

    [Theory]
    [MemberData(nameof(Models))]
    public void Check_LongerHistories_BlocksWhereTheSearchDoes(string model)
    {
        foreach (var history in Mutants(model, length: model is "kv" or "queue" ? 12 : 24, Sweep.Of(2_000)))
        {
            var verdict = NamedModels.Named(model).CheckLinearizable(history, ShortcutsOnly);

            var searched = NamedModels.Named(model).CheckLinearizable(history);
            Assert.Equal(searched.GetType(), verdict.GetType());
            AssertValidOrder(verdict, history, model);
            if (!HasCompetingDequeues(history))
                Assert.Equal((searched as Violated)?.Blocked, (verdict as Violated)?.Blocked);
            if (model == "register")
                Assert.Equal(searched.ToString(), verdict.ToString());
        }
    }

    [Theory]
    [MemberData(nameof(Models))]
    public void Check_IrregularHistories_AgreesWithTheSearch(string model)
    {
        var (count, satisfied) = (Sweep.Of(5_000), 0);
        for (var seed = 0; seed < count; seed++)
        {
            var history = new IrregularHistory(model, seed).Generate();

            var verdict = NamedModels.Named(model).CheckLinearizable(history, ShortcutsOnly);

            var searched = NamedModels.Named(model).CheckLinearizable(history);
            Assert.Equal((seed, searched.GetType()), (seed, verdict.GetType()));
            if (history.Operations.All(operation => operation.Key == "x"))
                AssertValidOrder(verdict, history, model);
            satisfied += verdict.IsSatisfied ? 1 : 0;
        }

        Assert.InRange(satisfied, count / 20, count * 19 / 20);
    }

    [Fact]
    public void Check_SubclassOfRegisterModel_UsesItsOwnRules()
    {
        var history = History.Of(
        [
            Operation.Write("a", "x", 1, 0, 1),
            Operation.Write("a", "x", 2, 2, 3),
            Operation.Read("a", "x", 1, 4, 5),
        ]);

        Assert.IsType<Satisfied>(Linearizability.Check(history, new WriteOnceRegister(), ShortcutsOnly));
    }

    [Theory]
    [InlineData("register", "write", "read", "new")]
    [InlineData("register", "write", "read", "lost 0")]
    [InlineData("cas-register", "write", "read", "new")]
    [InlineData("kv", "put", "get", "new")]
    public void Check_StaleReadAfterThirtyUnreadTimeouts_BlamesTheRead(
        string model, string write, string read, string newer)
    {
        var history = History.Of(
        [
            .. Enumerable.Range(0, 30)
                .Select(i => Operation.Of($"p{i}", write, "x", $"lost {i}", null, 0, 1, Outcome.Unknown)),
            Operation.Of("a", write, "x", "old", null, 2, 3),
            Operation.Of("a", write, "x", newer, null, 4, 5),
            Operation.Of("b", read, "x", null, "old", 6, 7),
        ]);

        var verdict = Assert.IsType<Violated>(NamedModels.Named(model).CheckLinearizable(history, Modest));

        Assert.Equal(history.Operations[^1], verdict.Blocked);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void Check_TwoMismatches_NeedOneUnreadWriteEach(int unreadWrites, bool isLinearizable)
    {
        var history = History.Of(
        [
            .. Enumerable.Range(10, unreadWrites)
                .Select(i => Operation.Of($"p{i}", "write", "x", i, null, 0, 1, Outcome.Unknown)),
            Operation.Write("a", "x", 1, 2, 3),
            Operation.Of("a", "cas", "x", (1, 3), false, 4, 5),
            Operation.Write("a", "x", 2, 6, 7),
            Operation.Of("a", "cas", "x", (2, 4), false, 8, 9),
        ]);

        var verdict = Linearizability.Check(history, new CasRegisterModel(), ShortcutsOnly);

        Assert.Equal(isLinearizable, verdict.IsSatisfied);
        AssertValidOrder(verdict, history, "cas-register");
    }

    [Fact]
    public void Check_MismatchAfterARetriedUnreadWrite_IsSatisfied()
    {
        var history = History.Of(
        [
            Operation.Of("a", "write", "x", 1, null, 0, 1, Outcome.Unknown),
            Operation.Of("a", "write", "x", 1, null, 2, 3, Outcome.Unknown),
            Operation.Write("b", "x", 2, 4, 5),
            Operation.Of("b", "cas", "x", (2, 3), false, 6, 7),
        ]);

        Assert.IsType<Satisfied>(Linearizability.Check(history, new CasRegisterModel(), ShortcutsOnly));
    }

    [Theory]
    [InlineData("queue", 100, 0, "c0: dequeue x → -2")]
    [InlineData("queue", 3_000, 0.05, "c0: dequeue x → -2")]
    [InlineData("register", 3_000, 0.05, "c0: read x → -1")]
    [InlineData("cas-register", 3_000, 0.05, "c0: read x → -1")]
    [InlineData("kv", 3_000, 0.01, "c0: get x → \"old\"")]
    [InlineData("set", 3_000, 0, "c0: contains x -1 → false")]
    [Trait("Runs", "InFull")]
    public void Check_BusyClients_DecidesInLittleMemory(string model, int length, double timeouts, string blocked)
    {
        var history = BusyClients.Record(model, length, timeouts);
        var broken = BusyClients.WithViolation(history, model);

        AssertValidOrder(Assert.IsType<Satisfied>(Check(history)), history, model);
        Assert.Equal(blocked, Assert.IsType<Violated>(Check(broken)).Blocked!.ToString());

        Verdict Check(History each) => NamedModels.Named(model).CheckLinearizable(each, Modest);
    }

    [Fact]
    public void Explain_LongHistoryWithAStaleRead_KeepsThreeOperations()
    {
        var history = BusyClients.WithViolation(BusyClients.Record("register", 3_000, timeouts: 0.01), "register");

        var verdict = Assert.IsType<Violated>(ConsistencyModel.Named("linearizable").Explain(history));

        Assert.Equal(
            ["c0: write x -1", "c0: read x → -3", "c0: read x → -1"],
            verdict.Evidence.Select(operation => operation.ToString()));
    }

    /// <summary>Correct histories with up to 30% timeouts, in which one result is then replaced or swapped.</summary>
    private static IEnumerable<History> Mutants(string model, int length, int count) =>
        Enumerable.Range(0, count).Select(seed =>
        {
            var random = new RandomStream((ulong)seed, "mutants");
            var history = BusyClients.Record(model, length, timeouts: seed % 4 / 10.0, (ulong)seed);
            var answered = history.Operations.Where(SmallHistory.HasAnswer).ToList();
            if (answered.Count == 0)
                return history;
            var (one, other) = (answered[random.Next(answered.Count)], answered[random.Next(answered.Count)]);
            if (one.Action == other.Action && (one.Output is ValueList || random.Chance(0.5)))
                return history.Replace(one with { Output = other.Output }).Replace(other with { Output = one.Output });
            var input = history.Operations[random.Next(length)].Input;
            var output = one.Output switch
            {
                bool flag => !flag,
                ValueList elements => new ValueList(elements.Skip(1)),
                string => input ?? string.Empty,
                _ => input is ValueList pair ? pair[1] : input,
            };
            return history.Replace(one with { Output = output });
        });

    // The search can get further by giving an item to another dequeue than the first that returns it.
    private static bool HasCompetingDequeues(History history)
    {
        var dequeues = history.Operations.Where(operation => operation.Action == "dequeue").ToList();
        return dequeues.Exists(dequeue => dequeue.Outcome == Outcome.Unknown)
            || dequeues.Select(dequeue => dequeue.Output).OfType<long>().CountBy(item => item).Any(n => n.Value > 1);
    }

    private static void AssertValidOrder(Verdict verdict, History history, string model)
    {
        var (order, end) = verdict is Violated violated
            ? (violated.Prefix, violated.Blocked!.Return)
            : (((Satisfied)verdict).Order, Operation.Never);
        var isValid = BruteForce.Explains(
            order,
            history,
            () => BusyClients.ObjectFor(model),
            (a, b) => a.Precedes(b),
            each => each.Outcome == Outcome.Ok && each.Return < end);
        if (!isValid)
            Assert.Fail($"{string.Join(", ", order)} does not explain\n{HistoryText.Write(history)}");
    }

    private sealed class WriteOnceRegister : RegisterModel
    {
        protected override bool TryDo(RegisterState state, Operation operation, out RegisterState next)
        {
            next = state;
            return (operation.Action == "write" && state.Value is not null) || base.TryDo(state, operation, out next);
        }
    }
}
