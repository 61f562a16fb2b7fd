namespace Fundamentals.Charts.Diagrams;

/// <summary>A sentence that explains the badge with the same number.</summary>
internal sealed record NumberedSentence(int Number, string Text, bool IsFault = false)
{
    /// <summary>Draws sentences below a rule, one under another, makes each a step, and returns the y below them.</summary>
    public static double Draw(Canvas canvas, double top, IReadOnlyList<NumberedSentence> sentences)
    {
        if (sentences.Count == 0)
            return top;

        var (left, right, y) = (Canvas.Margin, canvas.Width - Canvas.Margin, top + 20);
        canvas.Line(new(left, top + 14), new(right, top + 14), Ink.Faint);
        canvas.EndPicture(top + 12);
        foreach (var sentence in sentences)
        {
            y = canvas.Sentence(new(left, y + 8), right - left, sentence);
            canvas.Markers.AddStep(new(sentence.Text, canvas.BadgeOf(sentence.Number), sentence.Number));
        }

        return y;
    }

    public override string ToString() => $"({Number}) {Text}";
}
