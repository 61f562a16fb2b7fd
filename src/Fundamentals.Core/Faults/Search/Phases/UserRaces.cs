namespace Fundamentals.Faults;

/// <summary>Starts each user later, so that its requests interleave with another user's. That takes no fault.</summary>
internal sealed class UserRaces(AimedSearch search) : Phase(search)
{
    public override string Name => "late starts";

    protected override int Budget => 300;

    protected override IEnumerable<Trial> Trials() =>
        InTurns(AtMost(LateStarts.MaxUsers, Search.Starts.Movable).Select(Search.Starts.MeetUsers));
}
