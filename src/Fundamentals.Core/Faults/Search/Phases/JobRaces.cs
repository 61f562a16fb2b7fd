namespace Fundamentals.Faults;

/// <summary>Starts each user later, so that its requests land between the steps of a background job.</summary>
internal sealed class JobRaces(AimedSearch search) : Phase(search)
{
    private const int MaxUsers = 8;

    public override string Name => "late starts";

    protected override int Budget => 200;

    protected override IEnumerable<Trial> Trials() =>
        InTurns(AtMost(MaxUsers, Search.Starts.Users).Select(Search.Starts.MeetingJobs)).Select(Search.Starts.Try);
}
