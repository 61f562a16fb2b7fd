namespace Fundamentals.Faults;

/// <summary>Lists the faults that could take a part of a model away for good, and when each could begin.</summary>
internal sealed class Outages(Simulation baseline, List<Target> targets)
{
    private IReadOnlyList<string> Nodes => baseline.Trace.Nodes;

    public IEnumerable<Fault> Crashes() => Nodes.Select(node => Fault.Crash(node));

    /// <summary>Lists the cuts of each link in use, and then those of all of a node's links.</summary>
    public IEnumerable<Fault> Cuts()
    {
        var used = targets.Where(target => target.IsMessage).Select(sent => (sent.Node, sent.Receiver)).ToHashSet();
        var links = (
            from one in Nodes.Index()
            from other in Nodes.Skip(one.Index + 1)
            where used.Contains((one.Item, other)) || used.Contains((other, one.Item))
            select new[] { one.Item, other }).ToList();
        var hubs = Nodes.Where(node => links.Count(ends => ends.Contains(node)) > 1);
        return [.. links.SelectMany(ends => CutsOfLink(ends[0], ends[1])), .. hubs.SelectMany(CutsOfNode)];
    }

    /// <summary>Lists the times after zero at which it matters whether a fault has begun, in order.</summary>
    public List<TimeSpan> StepsOf(Fault fault) => [.. TimesOf(fault).Where(time => time > TimeSpan.Zero).Distinct()];

    /// <summary>Lists the users who are served in the baseline, but not in another run.</summary>
    public IEnumerable<string> UnansweredIn(Simulation sim) =>
        from user in sim.Clients
        where user.IsServed is false || !user.IsFinished
        where baseline.Clients.Any(calm => calm.Name == user.Name && calm is { IsServed: true, IsFinished: true })
        select user.Name;

    private static Fault[] CutsOfLink(string one, string other) =>
        [Fault.Partition([one], [other]), Fault.PartitionOneWay([one], [other]), Fault.PartitionOneWay([other], [one])];

    private IEnumerable<TimeSpan> TimesOf(Fault fault)
    {
        if (fault.IsBetweenGroups)
        {
            var cut = new ActiveFault(baseline.Effects, number: 0, fault, since: TimeSpan.Zero);
            var dropped = targets.Where(target => target.IsMessage && cut.Affects(target.Node, target.Receiver));
            return dropped.Select(message => message.At);
        }

        // A fault on a node begins before that node's step, so the last step needs a start of its own.
        var steps = targets.Where(target => target.Node == fault.Nodes[0]).Select(step => step.At).ToList();
        return [.. steps, steps.LastOrDefault() + TimeSpan.FromTicks(1)];
    }

    private Fault[] CutsOfNode(string node)
    {
        var others = Nodes.Where(other => other != node).ToList();
        return [Fault.Isolate(node), Fault.PartitionOneWay(others, [node]), Fault.PartitionOneWay([node], others)];
    }
}
