using Fundamentals.Faults;

namespace Fundamentals.Exercises.Repairs;

/// <summary>What the best repairs achieve and a costly one doesn't. A design passes either way.</summary>
/// <param name="Text">The goal as a clause, such as "no line is published twice".</param>
/// <param name="FindMiss">
/// Takes a function that runs the learner's design in the story with the given faults. Returns a sentence that says
/// where the design misses the goal, or null if it meets it.
/// </param>
internal sealed record SecondGoal(string Text, Func<Func<FaultSchedule, Shoppers>, string?> FindMiss)
{
    // A loop that retries without a delay would otherwise make tens of thousands of calls.
    private const int MaxRefusals = 1000;

    /// <summary>Creates the goal that no customer has to wait for any one of these nodes to come back.</summary>
    public static SecondGoal OfAvailability(string text, params string[] nodes) =>
        new(text, run => FindWaitForAny(nodes, run));

    /// <summary>Crashes each node in turn, and says who has to wait for it. Returns null if nobody does.</summary>
    public static string? FindWaitForAny(string[] nodes, Func<FaultSchedule, Shoppers> run)
    {
        foreach (var (outage, faults) in nodes.SelectMany(OutagesOf))
        {
            var blocked = run(faults).Waits.Find(wait => wait.End is null || wait.End >= Shoppers.Outage);
            if (blocked is not null)
                return $"While {outage}, {blocked.What} waits for it.";
        }

        return null;
    }

    /// <summary>Lists both ways to be down: a dead machine is silent, and a dead process's host refuses.</summary>
    public static (string Text, FaultSchedule Faults)[] OutagesOf(string node)
    {
        var crash = new ScheduledFault(Fault.Crash(node), TimeSpan.Zero, Shoppers.Outage);
        var refusal = new ScheduledFault(Fault.Refuse(node, maxRequests: MaxRefusals), TimeSpan.Zero, Shoppers.Outage);
        return [($"{node} is down", new(crash)), ($"{node} is down and refuses connections", new(crash, refusal))];
    }

    public string Judge(Func<FaultSchedule, Shoppers> run) =>
        FindMiss(run) is { } miss
            ? $"Second goal, not met yet. {miss} Can you change the design so that {Text}?"
            : $"Second goal met: {Text}.";
}
