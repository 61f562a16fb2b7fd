using Fundamentals.Charts.Diagrams;
using Fundamentals.Transactions;

namespace Fundamentals.Charts;

/// <summary>Transactions side by side, statement by statement, next to the committed value of each row.</summary>
/// <remarks>
/// The title and the sentences come from the run. A long run is shown up to its 24th step or its third transaction,
/// with the first three rows that it uses.
/// </remarks>
public static class TransactionTimeline
{
    /// <summary>Draws everything that a store has executed so far.</summary>
    /// <param name="db">The store.</param>
    /// <exception cref="ArgumentException">No transaction has begun.</exception>
    public static Diagram Of(MultiVersionStore db) => Draw(db, rule: null);

    /// <summary>Draws a run, and shows whether the committed rows satisfy a business rule after each commit.</summary>
    /// <param name="db">The store.</param>
    /// <param name="rule">The rule in a few words, such as <c>cash + gift ≥ 0</c>.</param>
    /// <param name="holds">Checks the rule, given the committed value of every row.</param>
    /// <exception cref="ArgumentException">No transaction has begun, or the rule has no name.</exception>
    public static Diagram Of(MultiVersionStore db, string rule, Func<IReadOnlyDictionary<string, int>, bool> holds)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(rule);
        ArgumentNullException.ThrowIfNull(holds);
        return Draw(db, new RowRule(Words.Text(rule), holds));
    }

    private static Diagram Draw(MultiVersionStore db, RowRule? rule)
    {
        ArgumentNullException.ThrowIfNull(db);
        if (db.Steps.Count == 0)
            throw new ArgumentException("Nothing has run yet. Call Begin and run some statements first.", nameof(db));

        var run = new TransactionRun(db, rule);
        var story = new TransactionStory(run);
        var drawing = new TransactionDrawing(run);
        var canvas = new Canvas(Canvas.UsualWidth);
        var bottom = canvas.Heading(story.Title(), TransactionStory.HowToRead);
        var callouts = story.Callouts();
        bottom = drawing.Draw(canvas, bottom + 12, callouts.Select(callout => callout.Step));
        bottom = drawing.HasRoomForSentences
            ? drawing.DrawBeside(canvas, callouts)
            : NumberedSentence.Draw(canvas, bottom, callouts.ConvertAll(callout => callout.Sentence));
        var omitted = story.Omissions();
        if (omitted.Length > 0)
            bottom = canvas.Note(bottom, omitted);

        return canvas.ToDiagram(bottom, [story.Transcript(), .. callouts.Select(one => $"{one.Sentence}"), omitted]);
    }
}
