using Fundamentals.Exercises.Checking;
using Profile = System.Collections.Generic.IReadOnlyDictionary<string, Fundamentals.Exercises.FieldWrite>;

namespace Fundamentals.Exercises;

/// <summary>The latest write to one field of a profile, in exercise 11.1.</summary>
/// <param name="Value">The value, or null for a tombstone.</param>
/// <param name="Timestamp">The write's Lamport timestamp. Writes at different replicas can have the same one.</param>
/// <param name="Replica">The replica that accepted the write.</param>
public sealed record FieldWrite(string? Value, long Timestamp, string Replica);

/// <summary>Exercise 11.1: merging a map of last-writer-wins registers.</summary>
internal sealed class ProfileMerge : IMergeSpecification<Profile>
{
    // Timestamps start at 9, so that comparing them as text fails in a short scenario.
    private const long TimestampOffset = 8;

    // Not in alphabetical order, so that comparing values can't stand in for comparing timestamps.
    private static readonly string[] Cities = ["Lyon", "Nice", "Kobe", "Arles", "Turin", "Bergen", "Porto"];
    private static readonly string[] Names = ["Annie", "Ann", "Anna", "Nan", "Anne", "Nancy", "Anya"];

    public Profile Empty { get; } = new Dictionary<string, FieldWrite>().AsReadOnly();

    public IReadOnlyList<string> Keys { get; } = ["city", "name"];

    public bool HasTies => true;

    public static Exercise<Func<Profile, Profile, Profile>, ProfileMerge, Finding> Make() => new(
        "11.1",
        "Merge customer profiles",
        nudge: "Paris and Tokyo write different cities with the same timestamp. What could both of them compare to "
            + "pick the same winner? And what happens if a replica forgets that a field was deleted?",
        idea: "Treat each field separately. Keep the write with the higher timestamp, and compare replica names on a "
            + "tie. A tombstone is a write like any other, so it stays in the result.",
        nearly: "Group mine.Concat(theirs) by Key. From each group, take the Value that comes last when you order by "
            + "Timestamp and then by Replica, and build the result with ToDictionary.")
    {
        Cases = [new ProfileMerge()],
        Describe = _ => "scenarios of updates and merges on three replicas",
        Ask = (answer, type, input) => type.Check(input.Count(answer)),
        Right = _ => new Finding("the latest write to each field"),
        WhenSolved = $"{MergeSearch.Coverage} Concurrent edits to different fields both survive.",
    };

    public Profile Apply(Profile state, ReplicaUpdate update) => new Dictionary<string, FieldWrite>(state)
    {
        [update.Key] = new(ValueOf(update), update.Timestamp + TimestampOffset, update.Replica),
    }.AsReadOnly();

    public Profile Freeze(Profile state) => new Dictionary<string, FieldWrite>(state).AsReadOnly();

    public MergeFailure? Judge(Profile state, IReadOnlyList<ReplicaUpdate> history)
    {
        foreach (var (field, write) in state)
        {
            if (write is null || !Keys.Contains(field))
                return new("Your result has a null or unknown entry.", "only entries from mine or theirs", field);
        }

        return Keys.Select(field => JudgeField(state, field, history)).FirstOrDefault(failure => failure is not null);
    }

    public string FormatValue(Profile state) =>
        string.Join(", ", Keys.Select(field => FormatField(field, state.GetValueOrDefault(field)?.Value)));

    public string FormatState(Profile state)
    {
        var fields = state.OrderBy(field => field.Key, StringComparer.Ordinal).Select(field =>
            $"{field.Key}: ({field.Value.Value ?? "null"}, {field.Value.Timestamp}, {field.Value.Replica})");
        return $"{{{string.Join(", ", fields)}}}";
    }

    public string FormatUpdate(ReplicaUpdate update) =>
        update.IsRemoval ? $"deletes {update.Key}" : $"sets {update.Key} to {ValueOf(update)}";

    private Finding Check(Func<Profile, Profile, Profile> merge)
    {
        var found = MergeSearch.Check(this, merge);
        return found.Mistake is null ? HashTieBreakers.Find(merge) ?? found : found;
    }

    private static MergeFailure? JudgeField(Profile state, string field, IReadOnlyList<ReplicaUpdate> history)
    {
        var value = state.GetValueOrDefault(field)?.Value;
        var latest = FindLatestValues(field, history);
        if (latest.Contains(value))
            return null;

        var message = (value, latest[0]) switch
        {
            (null, _) when state.ContainsKey(field) => "An older delete beat a newer write, so a deleted field can "
                + "never be set again. A tombstone competes by timestamp like any other write.",
            (null, _) => "Your merge loses an update. Decide field by field, and keep a field that only one side has.",
            (_, null) => "A deleted field came back. A tombstone competes by timestamp like any other write, and it "
                + "has to stay in the result to beat older writes that arrive later.",
            _ => "Your merge loses an update, because an older write beat a newer one. Compare each field's "
                + "timestamps first, and keep the winning write unchanged.",
        };
        var expected = string.Join(" or ", latest.Select(each => FormatField(field, each)));
        return new(message, expected, FormatField(field, value));
    }

    /// <summary>Returns the values of the writes that tie for the highest timestamp. Null means no value.</summary>
    private static List<string?> FindLatestValues(string field, IReadOnlyList<ReplicaUpdate> history)
    {
        List<string?> values = [null];
        var highest = 0L;
        foreach (var update in history)
        {
            if (update.Key != field || update.Timestamp < highest)
                continue;
            if (update.Timestamp > highest)
                values.Clear();
            highest = update.Timestamp;
            values.Add(ValueOf(update));
        }

        return values;
    }

    private static string FormatField(string field, string? value) =>
        value is null ? $"no {field}" : $"{field} = {value}";

    private static string? ValueOf(ReplicaUpdate update)
    {
        var values = update.Key == "city" ? Cities : Names;
        var offset = update.Replica switch { "paris" => 0, "tokyo" => 2, _ => 4 };
        return update.IsRemoval ? null : values[(update.Timestamp - 1 + offset) % values.Length];
    }
}
