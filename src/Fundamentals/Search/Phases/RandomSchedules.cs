namespace Fundamentals.Faults;

/// <summary>Tries other seeds, which give other latencies and random choices, with several faults at once.</summary>
internal sealed class RandomSchedules(AimedSearch search) : Phase(search)
{
    private const int AimedSeeds = 30;
    private const int ChainLength = 3;
    private const int FewLinks = 6;
    private const int SampledCuts = 2;
    private const int MaxHalvings = 10;

    public override string Name => "random schedules";

    // The number of seeds limits this phase.
    protected override int Budget => int.MaxValue;

    protected override IEnumerable<Trial> Trials()
    {
        IsSample = true;
        var nemesis = NemesisSearch.SpreadOver(Scale.CalmLength);
        nemesis = nemesis with { Kinds = [.. nemesis.Kinds.Where(Search.Options.Allows)] };
        var nodes = Search.Baseline.Trace.Nodes;
        for (var seed = 1UL; seed <= (ulong)Search.Seeds; seed++)
        {
            foreach (var trial in seed <= AimedSeeds * Search.Effort ? AimAt(seed) : [])
                yield return trial;

            // The nemesis adds what can't be aimed: partitions into groups, slow nodes and drifting clocks.
            if (nodes.Count > 1 && nemesis.Kinds.Count > 0)
                yield return Search.Try(NemesisSearch.Generate(seed, Search.Baseline, nemesis), seed);
        }
    }

    private IEnumerable<Trial> AimAt(ulong seed)
    {
        var repeatsBaseline = seed == 1 || !Search.Baseline.HasReadSeed;
        if (repeatsBaseline)
            return Chain(seed, Search.Targets);
        var calm = Search.Try([], seed);
        var targets = TargetFinder.Find(calm.Simulation, TimeSpan.Zero, Scale.Horizon);
        return Chain(seed, targets).Concat(Cuts(seed, targets)).Prepend(calm);
    }

    // Each fault is aimed at the run before it.
    private IEnumerable<Trial> Chain(ulong seed, List<Target> targets)
    {
        List<ScheduledFault> faults = [];
        while (targets.Count > 0)
        {
            var target = Search.Random.Pick(targets);
            var menu = Search.Menu.For(target, DrawLength());
            if (menu.Count == 0)
                yield break;
            faults.Add(Search.Random.Pick(menu));
            var trial = Search.Try(faults, seed);
            yield return trial;
            if (faults.Count == ChainLength)
                yield break;
            targets = TargetFinder.Find(trial.Simulation, target.At, target.At + Scale.Horizon);
        }
    }

    // A design may have survived a cut link only because of the baseline's random choices.
    private IEnumerable<Trial> Cuts(ulong seed, List<Target> targets)
    {
        var cuts = targets.Where(target => target.IsMessage)
            .Select(message => Fault.PartitionOneWay([message.Node], [message.Receiver]))
            .Distinct()
            .Select(cut => new ScheduledFault(cut, TimeSpan.Zero, Scale.Outage))
            .Where(Search.Options.Allows)
            .ToList();
        var chosen = cuts.Count <= FewLinks ? cuts : cuts.OrderBy(_ => Search.Random.NextDouble()).Take(SampledCuts);
        return chosen.Select(cut => Search.Try([cut], seed));
    }

    // Every order of magnitude is about as likely as any other.
    private TimeSpan DrawLength()
    {
        var share = Search.Random.NextDouble() / (1 << Search.Random.Next(MaxHalvings));
        var exact = Scale.Brief + ((Scale.Outage - Scale.Brief) * share);
        return TimeSpan.FromMilliseconds((long)exact.TotalMilliseconds);
    }
}
