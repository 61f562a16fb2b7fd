using Kind = Fundamentals.Simulator.ExplorationStepKind;

namespace Fundamentals.Simulator;

/// <summary>Lists the steps that an execution can take next, and describes them.</summary>
internal static class EnabledSteps
{
    /// <summary>Replaces the contents of <paramref name="steps"/>, in an order that every replay repeats.</summary>
    public static void List(Execution execution, List<ExplorationStep> steps)
    {
        steps.Clear();
        for (var i = 0; i < execution.Clients.Count; i++)
        {
            if (execution.Clients[i].Requests.Count > 0)
                steps.Add(new ExplorationStep(Kind.Request, i));
        }

        AddMessageSteps(execution, steps);
        AddTimerSteps(execution, steps);
        AddNodeSteps(execution, steps);
    }

    /// <summary>Describes each step, and numbers those that would otherwise read the same.</summary>
    public static List<string> Describe(Execution execution, List<ExplorationStep> steps)
    {
        var descriptions = new List<string>(steps.Count);
        foreach (var step in steps)
        {
            var text = Describe(execution, step);
            var unique = text;
            for (var number = 2; descriptions.Contains(unique); number++)
                unique = $"{text} (#{number})";
            descriptions.Add(unique);
        }

        return descriptions;
    }

    private static void AddMessageSteps(Execution execution, List<ExplorationStep> steps)
    {
        var options = execution.Options;
        for (var i = 0; i < execution.InFlight.Count; i++)
        {
            var pending = execution.InFlight[i];
            if (!options.InOrder || pending.IsCopy || IsFirstOnLink(execution.InFlight, i))
            {
                steps.Add(new ExplorationStep(Kind.Deliver, i));
                if (execution.Duplicates < options.MaxDuplicates && pending.To.IsUp)
                    steps.Add(new ExplorationStep(Kind.DeliverAndDuplicate, i));
            }

            if (execution.Losses < options.MaxLosses && !pending.IsCopy)
                steps.Add(new ExplorationStep(Kind.Lose, i));
        }
    }

    private static bool IsFirstOnLink(List<PendingMessage> inFlight, int index)
    {
        var (from, to) = (inFlight[index].Message.From, inFlight[index].To);
        for (var i = 0; i < index; i++)
        {
            if (inFlight[i].To == to && inFlight[i].Message.From == from && !inFlight[i].IsCopy)
                return false;
        }

        return true;
    }

    private static void AddTimerSteps(Execution execution, List<ExplorationStep> steps)
    {
        var isEarly = execution.IsBusy;
        if (isEarly && execution.EarlyTimeouts == execution.Options.MaxEarlyTimeouts)
            return;
        for (var i = 0; i < execution.Timers.Count; i++)
        {
            if (execution.Timers[i].CanFire)
                steps.Add(new ExplorationStep(isEarly ? Kind.EarlyTimeout : Kind.Timeout, i));
        }
    }

    private static void AddNodeSteps(Execution execution, List<ExplorationStep> steps)
    {
        var options = execution.Options;
        for (var i = 0; i < execution.Nodes.Count; i++)
        {
            var node = execution.Nodes[i];
            if (!node.IsUp && options.AfterCrash != AfterCrash.StayDown)
                steps.Add(new ExplorationStep(Kind.Restart, i));
            if (node.IsUp && execution.Crashes < options.MaxCrashes
                && (options.CrashableNodes?.Contains(node.Name) ?? true))
            {
                steps.Add(new ExplorationStep(Kind.Crash, i));
            }
        }
    }

    private static string Describe(Execution execution, ExplorationStep step) => step.Kind switch
    {
        Kind.Request => DescribeArrival(execution.Clients[step.Index].Requests.Peek()),
        Kind.Deliver => DescribeArrival(execution.InFlight[step.Index]),
        Kind.DeliverAndDuplicate => $"deliver and duplicate {execution.InFlight[step.Index].Message}",
        Kind.Lose => $"lose {execution.InFlight[step.Index].Message}",
        Kind.Crash => $"crash {execution.Nodes[step.Index].Name}",
        Kind.Restart => $"restart {execution.Nodes[step.Index].Name}",
        _ => $"fire timer at {execution.Timers[step.Index].Node.Name}: {execution.Timers[step.Index].Payload}",
    };

    private static string DescribeArrival(PendingMessage pending) =>
        pending.To.IsUp ? $"deliver {pending.Message}" : $"drop {pending.Message} ({pending.To.Name} is down)";
}
