namespace Fundamentals.Consensus;

/// <summary>Asks for a change of who is a member, one node at a time. Answered with <see cref="WriteAnswer"/> or <see cref="Refusal"/>.</summary>
/// <param name="Members">Who is a member from then on.</param>
public sealed record ChangeMembers(IReadOnlyList<string> Members)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => $"members {string.Join(" ", Members)}";
}

/// <summary>The first entry of each term: it changes nothing, and commits what was there before.</summary>
internal sealed record NewTerm
{
    public override string ToString() => "new term";
}

/// <summary>A candidate asks for a vote. Answered with <see cref="Vote"/>, with <see cref="TermIsOver"/>, or not at all.</summary>
/// <param name="Term">The term that it would lead.</param>
/// <param name="Last">The end of its log.</param>
/// <param name="IsTrial">Whether it only asks what the answer would be.</param>
internal sealed record VoteRequest(long Term, LogPosition Last, bool IsTrial)
{
    public override string ToString() => IsTrial ? $"would you vote in {Term}?" : $"vote in {Term}?";
}

internal sealed record Vote
{
    public override string ToString() => "yes";
}

/// <summary>A node knows of a later term: whoever hears that has nothing more to say in its own.</summary>
internal sealed record TermIsOver(long Term)
{
    public override string ToString() => $"it is term {Term}";
}

/// <summary>What only a leader says. Answered with <see cref="Appended"/> or <see cref="TermIsOver"/>.</summary>
/// <param name="Term">Its term.</param>
/// <param name="Beat">The number of its last heartbeat, which the answer repeats.</param>
internal abstract record LeaderMessage(long Term, long Beat);

/// <summary>A leader sends entries; none is a heartbeat.</summary>
/// <param name="Term">Its term.</param>
/// <param name="Beat">The number of its last heartbeat.</param>
/// <param name="Before">What comes before them in its log: who does not have that cannot take them.</param>
/// <param name="Entries">The entries.</param>
/// <param name="Committed">Up to which index entries are committed.</param>
internal sealed record Append(long Term, long Beat, LogPosition Before, IReadOnlyList<RaftEntry> Entries, long Committed) : LeaderMessage(Term, Beat)
{
    public override string ToString() => Entries.Count switch
    {
        0 => $"heartbeat ({Term})",
        1 => $"{Entries[0]}",
        _ => $"{Entries[0]} … {Entries[^1]}",
    };
}

/// <summary>A leader sends a snapshot to a node that lacks entries which are no longer kept.</summary>
internal sealed record Install(long Term, long Beat, Snapshot Snapshot) : LeaderMessage(Term, Beat)
{
    public override string ToString() => $"snapshot up to {Snapshot.Last}";
}

/// <summary>What a follower has.</summary>
/// <param name="Term">The leader's term.</param>
/// <param name="Beat">The number of its heartbeat that this answers.</param>
/// <param name="Fits">Whether the follower has what came before the entries.</param>
/// <param name="Index">If so, up to where its log is as the leader's; if not, where the leader should try next.</param>
internal sealed record Appended(long Term, long Beat, bool Fits, long Index)
{
    public override string ToString() => Fits ? $"has {Index}" : $"lacks what follows {Index}";
}

/// <summary>A follower passes a client's request on to the leader, which answers the client.</summary>
internal sealed record PassedOn(string Client, object Request)
{
    public override string ToString() => $"{Client}: {Request}";
}
