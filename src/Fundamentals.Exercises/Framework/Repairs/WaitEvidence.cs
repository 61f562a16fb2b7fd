using Fundamentals.Charts.Diagrams;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Finds out how a customer's wait ended, or that it didn't.</summary>
internal static class WaitEvidence
{
    /// <summary>Finds the client's step that ended a wait's latest attempt, such as a response or a timeout.</summary>
    /// <remarks>A client's delay leaves no event, so an attempt that ends with one has no such step.</remarks>
    public static TraceEvent LastStepOf(this Trace trace, ShopperWait wait) => trace.Events.During(wait)
        .LastOrDefault(each => each.IsStep() && each.Node == wait.Client.Name && each.At == wait.LastResultAt);

    /// <summary>Finds where the response that ended a wait was sent.</summary>
    public static TraceEvent ResponseTo(this Trace trace, ShopperWait wait) => trace.SendOf(trace.LastStepOf(wait));

    /// <summary>Finds the first timeout or error that the client got during a wait.</summary>
    public static TraceEvent FailedCallOf(this Trace trace, ShopperWait wait) => trace.Events.During(wait)
        .Where(each => each.IsStep() && each.Node == wait.Client.Name)
        .FirstOrDefault(each => each is { Kind: TraceKind.Timeout } or { Message.Body: Refusal });

    public static IEnumerable<TraceEvent> During(this IEnumerable<TraceEvent> events, ShopperWait wait) =>
        events.Within(wait.EventsAtStart, wait.EventsAtLastResult);

    /// <summary>Marks the response that gave a wait its result, or the client's step if it combined several.</summary>
    public static HarmMark? MarkResult(this Trace trace, ShopperWait wait, string result)
    {
        var step = trace.LastStepOf(wait);
        var responses = ListResponses(trace, wait);
        if (responses is [])
            return step.Mark($"{result}, without a successful call.");

        var latestPerNode = responses.GroupBy(response => response.Message!.From).Select(group => group.Last());
        var sources = string.Join(", ", latestPerNode.Select(DescribeSource));
        return responses is [var only] && only.Id >= step.Id
            ? trace.SendOf(only).Mark($"{result} after this response from {only.Message!.From}.")
            : step.Mark($"{result} after hearing from {sources}.");
    }

    /// <summary>Gives a staged run's damage, and marks the response if a customer's result broke the rule.</summary>
    public static Harm BlameLastResult(Shoppers shoppers, string sentence)
    {
        var trace = shoppers.Simulation.Trace;
        var step = trace.Invariants?.Violation?.Step;
        if (step is null)
            return FindUnserved(shoppers) ?? HarmOf(sentence);
        var now = shoppers.Simulation.Now;
        var wait = shoppers.Waits.FindLast(each => each.End == now && trace.LastStepOf(each).Id == step);
        return wait is null
            ? HarmOf(sentence)
            : HarmOf(sentence, trace.MarkResult(wait, $"{wait.Client.Name} gets “{wait.Result}”"));
    }

    /// <summary>Says who was still waiting for what when the run ended. Returns null if everyone was served.</summary>
    public static Harm? FindUnserved(Shoppers shoppers)
    {
        var sim = shoppers.Simulation;
        var wait = shoppers.Waits.Find(each => each is { End: null, Client.IsFinished: false });
        if (wait is null)
        {
            var stuck = sim.Clients.FirstOrDefault(client => !client.IsFinished);
            return stuck is null ? null : HarmOf($"{stuck.Name} still hadn't finished after {Words.Time(sim.Now)}.");
        }

        var name = wait.Client.Name;
        var what = wait.What.Replace($"{name}'s ", "the ", StringComparison.Ordinal);
        var waiting = $"After {Words.Time(sim.Now - wait.Start)}, {name} was still waiting for {what}";
        var ending = wait.LastError switch
        {
            null => ", without a result or an error",
            TimeoutException => ", and the last failure was a timeout",
            var error => $", and the last error was “{error.Message.TrimEnd('.')}”",
        };
        return HarmOf($"{waiting}{ending}.", MarkFailure(sim.Trace, wait));
    }

    // A response to an earlier request, such as the third of a quorum, can also arrive during a wait.
    private static List<TraceEvent> ListResponses(Trace trace, ShopperWait wait)
    {
        var requests = trace.SendsFrom(wait.Client.Name).During(wait).Select(sent => sent.Message!.Request).ToHashSet();
        return [.. trace.DeliveriesTo(wait.Client.Name).During(wait).Where(IsSuccess)];

        bool IsSuccess(TraceEvent response) =>
            response.Message!.Body is not Refusal && requests.Contains(response.Message.Request);
    }

    private static string DescribeSource(TraceEvent response) => response.Message!.Body is bool vote
        ? $"{response.Message.From} ({(vote ? "true" : "false")})"
        : response.Message.From;

    private static HarmMark? MarkFailure(Trace trace, ShopperWait wait)
    {
        var step = trace.LastStepOf(wait);
        if (step.Kind is TraceKind.Timeout)
            return step.Mark($"{step.Node}'s call to {step.Message!.To} times out.");
        if (step.Message?.Body is not Refusal refusal)
            return step.Mark($"{step.Node}'s attempt fails here.");
        if (refusal.InjectedBy is not null)
            return step.Mark($"{step.Node}'s call to {step.Message.From} fails with an error.");

        // The first such error is near the fault, and the last is minutes away from it.
        var first = trace.SendsTo(step.Node).During(wait).FirstOrDefault(sent => refusal.Equals(sent.Message!.Body));
        return first.Mark($"{first.Node} responds to {step.Node} with an error.");
    }
}
