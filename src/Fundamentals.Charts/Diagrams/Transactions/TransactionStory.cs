using System.Globalization;
using Fundamentals.Transactions;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Puts a run into words. Everything comes from the run, so editing the cell can't make it false.</summary>
/// <param name="run">The run.</param>
internal sealed class TransactionStory(TransactionRun run)
{
    public const string HowToRead =
        "Time runs down, and a value has the color of its writer. Dashed values aren't committed yet. "
        + "A striped read is out of date by the time its transaction ends.";

    private const int MaxCallouts = 5;

    public static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>Gives a statement's text, with the row's name as the caller has shortened it.</summary>
    public static string Statement(StoreStep step, string key) => step.Kind switch
    {
        StatementKind.Begin => "begin",
        StatementKind.Read => $"read {key} → {Number(step.Version!.Value)}",
        StatementKind.Write => $"write {key} = {Number(step.Version!.Value)}",
        StatementKind.Commit => "commit",
        StatementKind.FailedCommit => "commit fails",
        _ => "roll back",
    };

    public string Title()
    {
        var level = run.Store.Isolation switch
        {
            Isolation.ReadUncommitted => "at read uncommitted",
            Isolation.ReadCommitted => "at read committed",
            Isolation.Snapshot => "under snapshot isolation",
            _ => "at the serializable level",
        };

        // A verdict on the whole run could be about steps that the picture doesn't show.
        if (run.Steps.Count < run.Store.Steps.Count || run.Transactions.Exists(shown => shown.IsActive))
            return $"The start of a run {level}";

        var name = NameAnomaly();
        var finding = char.ToUpperInvariant(name[0]) + name[1..];
        var aborted = run.Steps.FindAll(step => step.Kind == StatementKind.FailedCommit)
            .ConvertAll(step => Words.Name(step.Transaction.Name));
        return $"{finding} {level}{(aborted.Count > 0 ? $": the database aborts {Words.List(aborted)}" : "")}";
    }

    public string Transcript()
    {
        var steps = run.Steps.Select(step =>
            $"{Words.Name(step.Transaction.Name)}: {Statement(step, Words.Name(step.Version?.Key ?? ""))}");
        return $"Initially {Rows(-1)}. {string.Join("; ", steps)}. Then {Rows(run.Steps.Count)}.";
    }

    public string Omissions()
    {
        var (hidden, keys) = (run.Store.Steps.Count - run.Steps.Count, run.HiddenKeys);
        return string.Concat(
            hidden > 0 ? $"Not shown: {Numbers.Of(hidden, "later step")}. " : "",
            keys.Count > 0 ? $"Rows without a column: {Words.List(keys.ConvertAll(Words.Name))}." : "").TrimEnd();
    }

    /// <summary>Explains the steps that matter, preferring faults if there are too many.</summary>
    public List<(int Step, NumberedSentence Sentence)> Callouts() =>
    [
        .. Enumerable.Range(0, run.Steps.Count).Select(step => (Step: step, Said: Explain(step)))
            .Where(callout => callout.Said.Text is not null).DistinctBy(callout => callout.Said.Text)
            .OrderByDescending(callout => callout.Said.IsFault).Take(MaxCallouts).OrderBy(callout => callout.Step)
            .Select((callout, index) =>
                (callout.Step, new NumberedSentence(index + 1, callout.Said.Text!, callout.Said.IsFault))),
    ];

    private static string Row(RowVersion version) => $"{Words.Name(version.Key)} = {Number(version.Value)}";

    private static string Writer(RowVersion version) => Words.Name(version.Writer!.Name);

    // The checker sees versions, so to it an update is lost even if it changed nothing, or if the row was read again.
    private string NameAnomaly()
    {
        var anomalies = IsolationChecker.Check(run.Store.History, IsolationModel.Serializable).Anomalies;
        var isUpdateLost = Enumerable.Range(0, run.Steps.Count).Any(step => run.OverwrittenRead(step) is not null);
        if (anomalies.FirstOrDefault(anomaly => isUpdateLost || anomaly.Kind != AnomalyKind.LostUpdate) is { } found)
            return found.CommonName;
        if (!anomalies.Any())
            return "no anomaly";

        // Nothing shows which of two reads a write was computed from.
        var isReread = run.Transactions.Exists(reader => run.VersionsOf(reader, StatementKind.Read)
            .Where(read => read.Writer != reader).DistinctBy(read => (read.Key, read.Value))
            .CountBy(read => read.Key).Any(row => row.Value > 1));
        return isReread ? "non-repeatable read" : "no lost update";
    }

    private string Rows(int step) => Words.List(run.Keys.ConvertAll(key => Row(run.Committed(key, step))));

    private (string? Text, bool IsFault) Explain(int index)
    {
        var step = run.Steps[index];
        var (name, version) = (Words.Name(step.Transaction.Name), step.Version!);
        return step.Kind switch
        {
            StatementKind.Read when version.Writer != step.Transaction && !run.IsCommitted(version, index) =>
                ($"{name} reads {Row(version)}, which {Writer(version)} hasn't committed.", true),
            StatementKind.Read when run.IsStaleBefore(version, index) =>
                ($"{name} reads {Row(version)} from its snapshot, although {Change(version.Key, index)}.", false),
            StatementKind.Commit => ExplainCommit(step.Transaction, index),
            StatementKind.FailedCommit => (ExplainAbort(step.Transaction, index), false),
            _ => (null, false),
        };
    }

    private (string? Text, bool IsFault) ExplainCommit(StoreTransaction transaction, int step)
    {
        var written = run.VersionsOf(transaction, StatementKind.Write).Select(write => write.Key).Distinct().ToList();
        var reads = run.VersionsOf(transaction, StatementKind.Read).Where(read => read.Writer != transaction).ToList();
        var overwritten = run.OverwrittenRead(step);
        var stale = overwritten ?? reads.Find(read => run.IsStaleBefore(read, step));
        if (written.Count == 0 && stale is null)
            return (null, false);

        var seen = reads.Count > 0 ? $"has read {Words.List([.. reads.Select(Row).Distinct()])}, and " : "";
        var writes = written.Count > 0 ? Words.List(written.ConvertAll(key => Row(run.Committed(key, step)))) : null;
        var name = Words.Name(transaction.Name);
        var text = $"{name} {seen}commits {writes ?? "without writing"}.";
        var overwrites = overwritten is not null;
        if (stale is not null)
        {
            text += $" But {Change(stale.Key, step - 1)}, so {name}'s read of {Row(stale)} is out of date"
                + (overwrites ? $", and {name} overwrites that change." : ".");
        }

        var (wasBroken, isBroken) = (run.BreaksRule(step - 1), run.BreaksRule(step));
        if (run.Rule is { } rule && !wasBroken)
            text += isBroken ? $" Now {Rows(step)}, which breaks the rule “{rule.Name}”." : " The rule still holds.";
        return (text, overwrites || (isBroken && !wasBroken));
    }

    private string ExplainAbort(StoreTransaction transaction, int step)
    {
        // The store aborts only for a changed row. Written rows come first, because they count at every level.
        var begin = run.BeginOf(transaction);
        var (writes, reads) =
            (run.VersionsOf(transaction, StatementKind.Write), run.VersionsOf(transaction, StatementKind.Read));
        var conflict = writes.Concat(reads)
            .First(used => run.Committed(used.Key, step) != run.Committed(used.Key, begin));
        var name = Words.Name(transaction.Name);
        return $"The database aborts {name} and discards its writes, because {Change(conflict.Key, step)} "
            + $"since it began, and {name} {(writes.Contains(conflict) ? "wrote" : "read")} that row.";
    }

    private string Change(string key, int step)
    {
        var latest = run.Committed(key, step);
        return $"{Writer(latest)} has set {Words.Name(key)} to {Number(latest.Value)}";
    }
}
