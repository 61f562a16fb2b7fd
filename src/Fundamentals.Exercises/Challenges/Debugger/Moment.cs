using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>The whole cluster just after a step.</summary>
/// <param name="Step">The step.</param>
/// <param name="Text">What happened in it.</param>
/// <param name="Skipped">How many steps since the previous moment aren't shown.</param>
/// <param name="Nodes">Each node's state, which is empty if it's unknown.</param>
/// <param name="Faults">The faults in effect.</param>
internal sealed record Moment(
    Step Step, string Text, int Skipped, List<(string Name, NodeState State)> Nodes, List<Fault> Faults)
{
    private static readonly NodeState Unknown = new(Value: null);

    /// <summary>Gets each node's own fields, in the order of <see cref="Nodes"/>.</summary>
    public List<OwnField[]> Fields { get; private init; } = [];

    /// <summary>Lists a moment for each step that is shown.</summary>
    public static List<Moment> ListAll(StepSelection steps, Trace trace, IReadOnlyList<string> nodes, StepText text)
    {
        var moments = new List<Moment>();
        var states = nodes.ToDictionary(node => node, _ => Unknown);
        var fields = nodes.ToDictionary(node => node, _ => Array.Empty<OwnField>());
        var faults = trace.Events.Where(happened => happened.Detail is FaultChange).ToList();
        var skipped = 0;
        foreach (var step in steps.All)
        {
            if (step.After is { } state)
                states[step.Node] = state;
            if (step.Call?.Fields is { } changed)
                fields[step.Node] = changed;
            if (!steps.Shown.Contains(step))
            {
                skipped++;
                continue;
            }

            var cluster = nodes.Select(node => (node, states[node])).ToList();
            moments.Add(new Moment(step, text.Describe(step), skipped, cluster, FaultsAt(step, faults))
            {
                Fields = [.. nodes.Select(node => fields[node])],
            });
            skipped = 0;
        }

        return moments;
    }

    private static List<Fault> FaultsAt(Step step, List<TraceEvent> faults) =>
    [
        .. faults.Where(happened => happened.Id <= step.Event.Id).Select(happened => (FaultChange)happened.Detail!)
            .GroupBy(change => change.Number).Where(changes => changes.Last().Begins)
            .Select(changes => changes.First().Fault),
    ];
}
