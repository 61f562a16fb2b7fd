using System.Globalization;
using System.Text;

namespace Fundamentals.Book.Pages;

/// <summary>
/// The cells of a chapter one after another. An exercise is a section of its own: from its heading to the cell with its
/// check, or to the next heading other than its own subheadings. The answer to a question, which a reader may fold until
/// there is a guess, begins with the first output after it and goes on to the next heading or
/// <see cref="EndAnswers"/>. Each <see cref="Explanation"/> and each subsection of "Going deeper" is folded too.
/// </summary>
/// <param name="foldsAnswers">Whether answers and subsections may be folded at all.</param>
internal sealed class ChapterCells(bool foldsAnswers = true)
{
    private readonly StringBuilder _html = new();
    private bool _isInExercise;
    private int _exerciseLevel;
    private bool _isAsked;
    private string? _prediction;
    private int _answers;
    private bool _isGoingDeeper;
    private bool _isInFold;
    private Explanation? _explanation;

    /// <summary>Gets the HTML that ends the core path, above "Going deeper".</summary>
    public string WayOn { get; init; } = string.Empty;

    /// <summary>Says which explanation the next cell is part of, if any.</summary>
    public void Explain(Explanation? explanation)
    {
        if (!foldsAnswers || explanation == _explanation)
            return;
        _explanation = explanation;
        _html.Append(explanation?.ToButton());
    }

    /// <summary>Adds a cell of text.</summary>
    /// <param name="parts">The text, cut at its headings.</param>
    /// <param name="host">What the cell tells a workshop's host. It goes with the last part.</param>
    public void AddText(IEnumerable<MarkdownPart> parts, HostData? host = null)
    {
        var all = parts.ToList();
        foreach (var (index, part) in all.Index())
        {
            var isSubheading = _isInExercise && !part.IsExercise && part.Level > _exerciseLevel;
            if (part.Slug is not null && !isSubheading)
                EndSection();
            var html = FoldAt(part);
            if (part.IsExercise)
            {
                _html.Append(CultureInfo.InvariantCulture, $"<section class=\"exercise\" aria-labelledby=\"{Html.Escape(part.Slug!)}\">\n");
                (_isInExercise, _exerciseLevel) = (true, part.Level);
            }

            var forHost = index == all.Count - 1 ? host?.ToAttributes() : null;
            _html.Append(CultureInfo.InvariantCulture, $"<div {AttributesOf(part)}{forHost}>\n{html}</div>\n");
            _prediction = part.Prediction ?? _prediction;
            _isAsked |= part.Asks && foldsAnswers;
        }
    }

    /// <summary>Adds a cell of code.</summary>
    /// <param name="cell">The cell.</param>
    /// <param name="endsExercise">Whether it is the one with the check of an exercise.</param>
    public void AddCode(CodeCell cell, bool endsExercise)
    {
        var answers = _isAsked && cell.Outputs.Length > 0;
        _html.Append((cell with { Prediction = _prediction, Explanation = _explanation }).ToHtml(answers));
        if (answers)
        {
            _html.Append("<div class=\"folded\">\n");
            _answers++;
            _isAsked = false;
        }

        _html.Append(cell.Help);
        if (endsExercise)
            EndSection();
    }

    /// <summary>Leaves the cells that follow visible, whether or not the reader has made a guess.</summary>
    public void EndAnswers()
    {
        for (; _answers > 0; _answers--)
            _html.Append("</div>\n");
    }

    /// <summary>Gets all cells.</summary>
    public string ToHtml()
    {
        EndSection();
        EndFold();
        return _html.ToString();
    }

    private string AttributesOf(MarkdownPart part)
    {
        var classes = _explanation is null ? "prose" : "prose folded";
        var attributes = part.Question is { } question
            ? $"class=\"{classes} {QuizQuestion.ClassName}\" data-question=\"{Html.Escape(question.ToJson())}\""
            : $"class=\"{classes}\"";
        return attributes + _explanation?.Attribute;
    }

    // Returns the part's HTML, without its heading if that now stands above a fold.
    private string FoldAt(MarkdownPart part)
    {
        if (part.Level is 0 or > GoingDeeper.Level + 1)
            return part.Html;
        EndFold();
        if (GoingDeeper.StartsAt(part.Level, part.Slug))
            _html.Append(WayOn);
        if (part.Level <= GoingDeeper.Level)
            _isGoingDeeper = foldsAnswers && GoingDeeper.StartsAt(part.Level, part.Slug);
        if (part.Level <= GoingDeeper.Level || !_isGoingDeeper)
            return part.Html;
        var (start, body) = GoingDeeper.StartFold(part);
        _html.Append(start);
        _isInFold = true;
        return body;
    }

    private void EndFold()
    {
        if (!_isInFold)
            return;
        EndSection();
        _html.Append(GoingDeeper.EndFold);
        _isInFold = false;
    }

    private void EndSection()
    {
        EndAnswers();
        if (_isInExercise)
            _html.Append("</section>\n");
        (_isInExercise, _isAsked) = (false, false);
    }
}
