namespace Fundamentals.Faults;

/// <summary>Starts each user later, so that its requests land between the steps of a background job.</summary>
internal sealed class JobRaces(AimedSearch search) : Phase(search)
{
    public override string Name => "late starts";

    protected override int Budget => 200;

    protected override IEnumerable<Trial> Trials() =>
        InTurns(AtMost(LateStarts.MaxUsers, Search.Starts.Movable).Select(Search.Starts.MeetJobs));
}
