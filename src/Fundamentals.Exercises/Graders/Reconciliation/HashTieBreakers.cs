using Fundamentals.Exercises.Checking;
using Profile = System.Collections.Generic.IReadOnlyDictionary<string, Fundamentals.Exercises.FieldWrite>;

namespace Fundamentals.Exercises;

/// <summary>
/// Recognizes a merge that breaks ties by hash code. That obeys the merge laws within one process, so no scenario can
/// expose it, but its winners follow this process's hash codes.
/// </summary>
internal static class HashTieBreakers
{
    // Any other rule matches a given hash code in all of these ties once in about 10^14 checks.
    private const int Ties = 48;

    private static readonly Func<FieldWrite, int>[] HashCodes =
    [
        write => StringComparer.Ordinal.GetHashCode(write.Replica),
        write => StringComparer.Ordinal.GetHashCode(write.Value!),
        write => write.GetHashCode(),
        write => HashCode.Combine(write.Value, write.Replica),
        write => HashCode.Combine(write.Replica, write.Value),
    ];

    public static Finding? Find(Func<Profile, Profile, Profile> merge)
    {
        var ties = (
            from tie in Enumerable.Range(1, Ties)
            let mine = new FieldWrite($"Lyon {tie}", 9, $"paris-{tie}")
            let theirs = new FieldWrite($"Kobe {tie}", 9, $"tokyo-{tie}")
            let winner = merge(ProfileOf(mine), ProfileOf(theirs))?.GetValueOrDefault("city")
            select winner == mine ? (Winner: mine, Loser: theirs) : (Winner: theirs, Loser: mine)).ToList();
        if (!HashCodes.Any(hashOf => ties.DistinctBy(tie => hashOf(tie.Winner) > hashOf(tie.Loser)).Count() == 1))
            return null;

        return new(
            "winners that follow GetHashCode",
            "Your merge breaks ties by hash code. A string's hash code is different in every process, so two real "
            + "replicas can pick different winners and disagree forever. Compare the replica names themselves.")
        {
            Counterexample = ($"{Ties} pairs of writes with equal timestamps", "the same winners in every process"),
        };
    }

    private static Dictionary<string, FieldWrite> ProfileOf(FieldWrite city) => new() { ["city"] = city };
}
