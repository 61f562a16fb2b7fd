using Fundamentals.Checkers;
using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;

namespace Fundamentals.Exercises;

/// <summary>Exercises 4.1 and 4.2: a history that keeps one model and breaks the next stronger one.</summary>
internal static class Separation
{
    /// <summary>Mistakes that a history can have whatever it is to show.</summary>
    private static IReadOnlyList<Mistake<Demand, Built>> AnyHistory { get; } =
    [
        new("Your history has no operations, so it satisfies every model.")
            { When = On(history => history.Operations.IsEmpty) },
        new("Your history reads a value that was never written, which no model allows.")
            { When = On(history => history.Operations.Any(read => read is { Action: "read", Output: not null } && !history.Operations.Any(write => write.Action == "write" && write.Key == read.Key && Equals(write.Input, read.Output)))) },
    ];

    public static Exercise<Func<History>, Demand, Built> Sequential() => new(
        "4.1",
        "Sequential but not linearizable",
        nudge: "Only linearizability cares about real time. You need a stale read that doesn't contradict anything the "
            + "reader itself has done.",
        idea: "One client writes, and after that write completes, another client reads. If the total order puts the "
            + "read first, what must it return?",
        nearly: "return History.Of(Operation.Write(\"ann\", \"x\", 1, 0, 10), Operation.Read(\"bob\", …, 20, 30)); with the value that x holds before the write.")
    {
        Cases = [Demand.Kept("sequential"), Demand.Broken("linearizable"), Demand.AtMost(2)],
        Ask = (answer, demand, _) => answer() is { } history ? demand.Of(history) : null,
        Right = demand => new Built(demand.Wanted),
        WhenSolved = "A single stale read by another client is enough, and any lagging follower produces those.",
        Mistakes =
        [
            .. AnyHistory,
            new("Your history is linearizable. Some of its operations overlap, so they can take effect in either "
                + "order. You need a read that starts strictly after a write has finished, and still misses it.")
                { When = On(history => Breaks(history, "sequential") is false && Breaks(history, "linearizable") is false && history.Operations.Any(one => history.Operations.Any(other => one.Index < other.Index && !one.Precedes(other)))) },
            new("Your history is linearizable, because the real-time order explains every result. You need a stale "
                + "read.")
                { When = On(history => Breaks(history, "linearizable") is false) },
            new("Your history is not even sequentially consistent. No single order explains what every client saw, "
                + "as when a client misses its own write or sees a value go backward. Use a different client for the "
                + "read.")
                { When = On(history => Breaks(history, "sequential") is true) },
            new("Your history separates the two models, but it's not the smallest one that does. Two operations are "
                + "enough.")
                { When = On(history => history.Operations.Length > 2) },
        ],
    };

    public static Exercise<Func<History>, Demand, Built> Causal() => new(
        "4.2",
        "Causal but not sequential",
        nudge: "Two clients concurrently write two different keys. What can two readers disagree about without "
            + "violating causality?",
        idea: "Have each reader read both keys. One sees the first write but not the second, and the other sees the "
            + "second but not the first. Which order of the writes does each reader infer?",
        nearly: "History.Of(Operation.Write(\"ann\", \"x\", 1, 0, 5), Operation.Write(\"bob\", \"y\", 2, 0, 5), then cleo reads x → 1 and y → null, and dora reads y → 2 and x → …).")
    {
        Cases = [Demand.Kept("causal"), Demand.Broken("sequential"), Demand.ReadersAndWriters(), Demand.AtMost(6)],
        Ask = (answer, demand, _) => answer() is { } history ? demand.Of(history) : null,
        Right = demand => new Built(demand.Wanted),
        WhenSolved = "This is IRIW (independent reads of independent writes): two readers see two concurrent writes in "
            + "opposite orders.",
        Mistakes =
        [
            .. AnyHistory,
            new("Your history is sequentially consistent, because one order explains all the results. The two readers "
                + "need to see the two writes in opposite orders.")
                { When = On(history => Breaks(history, "sequential") is false) },
            new("One of your readers goes back in time: it sees a write and later misses it. That violates monotonic "
                + "reads, and therefore causal consistency. Have each reader read each key once.")
                { When = On(history => Breaks(history, "causal") is true && Breaks(history, "monotonic-reads") is true && Breaks(history, "causal-weak") is true) },
            new("Your readers disagree about which of two writes to the same key came last, or one changes its mind. "
                + "Weaker variants of causal consistency allow that, but causal convergence doesn't. Use two keys.")
                { When = On(history => Breaks(history, "causal") is true && Breaks(history, "causal-weak") is false) },
            new("Your history isn't causally consistent, because a client sees an effect but misses its cause. Make "
                + "the writes concurrent by giving them to two clients that never read.")
                { When = On(history => Breaks(history, "causal") is true) },
            new("In your history a client both reads and writes, as in the seat booking. Use two clients that only "
                + "write and two that only read.")
                { When = On(history => Demand.ReadersAndWriters().Of(history).Mistake is not null) },
            new("Your history separates the two models, but it's not the smallest one that does. Two writes and four "
                + "reads are enough.")
                { When = On(history => history.Operations.Length > 6) },
        ],
    };

    private static bool? Breaks(History history, string model) => ConsistencyModel.Named(model).Check(history) switch
    {
        Satisfied => false,
        Violated => true,
        Undecided => null,
    };

    private static Func<IReadOnlyList<Attempt<Demand, Built>>, bool> On(Func<History, bool> isIt) =>
        attempts => attempts.All(attempt => attempt.Value?.History is { } history && isIt(history));
}

/// <summary>What a demand found of a history.</summary>
/// <param name="Seen">In words.</param>
/// <param name="Mistake">What to tell who built it, or null if it is met.</param>
/// <param name="History">The history; null where it is none of registers.</param>
internal sealed record Built(string Seen, string? Mistake = null, History? History = null) : Finding(Seen, Mistake);

/// <summary>Something that a history which the learner builds must be.</summary>
/// <param name="Text">The question to the history.</param>
/// <param name="Wanted">The answer that is wanted.</param>
/// <param name="Find">Finds the answer.</param>
internal sealed record Demand(string Text, string Wanted, Func<History, (bool IsMet, string Text)> Find)
{
    private const string NotMet = "This isn't a valid history that separates the two models. Every key starts as null, "
        + "the only actions are read and write, and each value can be written to a key only once.";

    private const int Shown = 12;

    public static Demand Kept(string model) => new($"is it {model}?", "yes", history => (ConsistencyModel.Named(model).Check(history) switch
    {
        Satisfied => (true, "yes"),
        var verdict => (false, $"no: {Reason(verdict)}"),
    }));

    public static Demand Broken(string model) => new($"is it {model}?", "no", history => ConsistencyModel.Named(model).Check(history) switch
    {
        Satisfied { Order.Length: > 0 } satisfied => (false, $"yes, in the order {string.Join(", ", satisfied.Order)}"),
        Satisfied => (false, "yes"),
        _ => (true, "no"),
    });

    public static Demand AtMost(int operations) => new("how many operations does it have?", $"at most {operations}", history =>
        (history.Operations.Length <= operations, $"{history.Operations.Length}"));

    public static Demand ReadersAndWriters() => new("does a client both read and write?", "no", history =>
        history.Processes.FirstOrDefault(process => history.Operations.Where(operation => operation.Process == process).Select(operation => operation.Action).Distinct().Count() > 1) is { } both
            ? (false, $"yes: {both}")
            : (true, "no"));

    public override string ToString() => $"your history: {Text}";

    /// <summary>Tries a history.</summary>
    public Built Of(History history)
    {
        var written = history.Operations.IsEmpty ? "no operations" : string.Join("; ", history.Operations.Take(Shown).Select(operation => $"{operation} ({operation.InvokedAt.TotalMilliseconds:0.#} to {operation.ReturnedAt?.TotalMilliseconds:0.#} ms)"));
        try
        {
            var (isMet, text) = Find(history);
            return new Built($"{text.TrimEnd('.')}. Your history: {written}", isMet ? null : NotMet, history);
        }
        catch (UnsuitableHistoryException unsuitable)
        {
            return new Built($"{unsuitable.Message} Your history: {written}", NotMet);
        }
    }

    private static string Reason(Verdict verdict) => verdict is Violated violated ? violated.Reason : verdict.ToString();
}
