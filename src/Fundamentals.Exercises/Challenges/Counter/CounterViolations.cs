using Fundamentals.Simulator;
using static Fundamentals.Exercises.Challenge3;
using static Fundamentals.Exercises.Challenges.ClientScripts;

namespace Fundamentals.Exercises.Challenges;

/// <summary>A read and its reply.</summary>
internal sealed record CompletedRead(string Node, TimeSpan SentAt, Read Request, Total Reply)
{
    public override string ToString() => $"{Node} returned {Reply.Value:N0}";
}

/// <summary>The feedback of challenge 3.</summary>
internal static class CounterViolations
{
    private static readonly Property Availability = new(
        "Availability", $"a running node replies within {CounterClient.TimeoutMs} ms");

    private static readonly Property ValidReads = new(
        "Valid reads", "a read is a sum of adds, each counted at most once");

    private static readonly Property Durability = new(
        "Durability", "a node's reads include every add it has acknowledged");

    private static readonly Property Convergence = new(
        "Convergence", "3 s after the last fault and add, all nodes have the same total, with every acknowledged add");

    public static Violation Unanswered(string node, object request, TimeSpan sentAt) => new(
        Availability,
        $"{node} didn't answer {(request is Add add ? add.Key : "the read")} sent at {TestRun.Format(sentAt)}",
        "Reply to every request, including a retry of an add that you have already counted, and don't wait for peers "
        + "that may be unreachable.")
    {
        From = sentAt,
        Relevant = message => (message.To == node && Equals(message.Body, request))
            || (message.From == node && message.To != Ann),
    };

    public static Violation WrongKey(SentAdd add, Added reply) => new(
        Property.ValidReplies,
        $"{add.Node} acknowledged {add.Request.Key} with the key \"{reply.Key}\"",
        "Reply with the key of the add that you are acknowledging.")
    {
        Involved = [Ann, add.Node],
    };

    public static Violation Unexplained(CompletedRead read, string validValues, bool isFinal) => new(
        isFinal ? Convergence : ValidReads,
        $"{read}, but {validValues}",
        "An add was lost or counted more than once. Different adds can have the same amount, amounts can be negative "
        + "or too large for an int, and a duplicate can arrive long after the original.")
    {
        Relevant = message => Concerns(message, read, add: null),
    };

    public static Violation Repeated(CompletedRead read, SentAdd add, long count) => Show(
        new Violation(
            ValidReads,
            $"{read}, which counts {add} {(count == 2 ? "twice" : $"{count} times")}",
            "Follow that add in the events. Handling a message a second time must change nothing, whether it comes "
            + "from a client or a peer, and even if the node has restarted in between."),
        read,
        add);

    public static Violation Forgotten(CompletedRead read, SentAdd add) => Show(
        new Violation(
            Durability,
            $"{read}, which lacks the acknowledged {add}",
            "Apply an add before you acknowledge it. After that, no crash or older state from a peer may undo it. "
            + "Remember that a decrement makes the newer value the smaller one."),
        read,
        add);

    // The final read comes seconds later, so the report shows the time when the add should have spread.
    public static Violation NotReplicated(
        CompletedRead read, SentAdd add, IEnumerable<string> nodes, TimeSpan faultsEnd, bool mayBeLost) => new(
        Convergence,
        $"in the end {read}, which lacks {add}",
        "That add never reached the node, or the node dropped it again. "
        + (mayBeLost
            ? "Resend an update until it arrives, with a capped delay and even after a restart of either node. "
            : "This run lost no update, but messages can overtake each other. ")
        + "Merging must always keep the newer state, and a clock can't tell you which one that is.")
    {
        Involved = [Ann, add.Node, read.Node, .. nodes],

        // During a long fault, the other traffic would fill the report before it shows when the resending stopped.
        Relevant = faultsEnd - add.SentAt > 2.Seconds
            ? message => Concerns(message, read, add) && (message.From == Ann || message.From == add.Node)
            : message => Concerns(message, read, add) || (message.From == read.Node && message.To == add.Node),
        From = add.SentAt,
        Until = (faultsEnd > add.SentAt ? faultsEnd : add.SentAt) + 300.Milliseconds,
    };

    public static Violation Disagreement(CompletedRead one, CompletedRead other) => new(
        Convergence,
        $"in the end {one} and {other}",
        "An add that timed out may be counted or not, but all nodes must make the same choice.")
    {
        Involved = [Ann, one.Node, other.Node],
        Relevant = message => message.Body is Add or Added,
    };

    private static Violation Show(Violation violation, CompletedRead read, SentAdd add) => violation with
    {
        From = add.SentAt,
        Relevant = message => Concerns(message, read, add),
    };

    // Reads are equal as records, so the one to draw is identified by reference.
    private static bool Concerns(Message message, CompletedRead read, SentAdd? add) => message switch
    {
        { From: Ann, Body: Add request } => add is null || request.Key == add.Request.Key,
        { To: Ann, Body: Added reply } => add is null || reply.Key == add.Request.Key,
        { From: Ann } or { To: Ann } =>
            ReferenceEquals(message.Body, read.Request) || ReferenceEquals(message.Body, read.Reply),
        _ => message.To == read.Node,
    };
}
