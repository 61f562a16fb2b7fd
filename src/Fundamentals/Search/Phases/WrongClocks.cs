namespace Fundamentals.Faults;

/// <summary>Sets each clock that the design reads ahead or behind: first all along, and then with a jump.</summary>
internal sealed class WrongClocks(AimedSearch search) : Phase(search)
{
    private const int StepsToGoBack = 3;

    public override string Name => "wrong clocks";

    protected override int Budget => 400;

    protected override IEnumerable<Trial> Trials()
    {
        var offsets = InTurns(Search.ClockReaders.Select(Offsets));
        var jumps = InTurns(Search.ClockReaders.Select(Jumps));
        return TryEach(offsets.Concat(jumps).Select(skew => new[] { skew }));
    }

    private IEnumerable<ScheduledFault> Offsets(string node) => TimeScale.LadderUpTo(Scale.MaxClockError)
        .Union([TimeScale.Min(Scale.Outage, Scale.MaxClockError)])
        .SelectMany(offset => Search.Menu.SkewBothWays(node, offset, TimeSpan.Zero));

    private IEnumerable<ScheduledFault> Jumps(string node)
    {
        var steps = Search.Targets.FindAll(target => !target.IsMessage && target.Node == node);
        return steps.SelectMany((step, index) =>
            Search.Menu.SkewBothWays(node, Scale.MaxClockError, step.At).Concat(JumpsBack(step, steps[..index])));
    }

    // A clock that goes back exactly to an earlier step repeats a reading, and so an ID that is made from it.
    private IEnumerable<ScheduledFault> JumpsBack(Target step, List<Target> earlier) => earlier
        .Where(other => other.Series == step.Series).TakeLast(StepsToGoBack)
        .Union(earlier.TakeLast(StepsToGoBack))
        .Select(other => step.At - other.At)
        .Where(gap => gap < Scale.MaxClockError)
        .Select(gap => Search.Menu.Skew(step.Node, -gap, step.At));
}
