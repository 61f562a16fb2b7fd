using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>A position in a cell, translated to the code that the compiler sees.</summary>
internal sealed class Caret
{
    private readonly Submission _submission;
    private readonly SourceText _cell;
    private readonly SourceText _part;

    private Caret(Submission submission, SourceText cell, SourceText part, int position) =>
        (_submission, _cell, _part, Position) = (submission, cell, part, position);

    /// <summary>Gets the position in <see cref="Root"/>.</summary>
    public int Position { get; }

    public Submission Submission => _submission;

    public SemanticModel Model => _submission.Model;

    public SyntaxNode Root => _submission.Tree.GetRoot();

    public OuterScope OuterScope => _submission.FindOuterScope();

    /// <summary>Finds a place in the submissions of one part, or returns null if rewriting has replaced it.</summary>
    /// <remarks>A part has the same lines and columns as its cell, but not the same offsets.</remarks>
    public static Caret? In(IReadOnlyList<Submission> submissions, SourceText cell, LinePosition place)
    {
        var part = SourceText.From(submissions[0].Origin.Part.Code);
        var written = OffsetOf(place, part);
        return submissions
            .Select(each => each.ToCompiled(written) is { } position ? new Caret(each, cell, part, position) : null)
            .LastOrDefault(caret => caret is not null);
    }

    /// <summary>Maps a position in <see cref="Root"/> to the cell.</summary>
    public int ToCell(int position)
    {
        var written = Math.Clamp(_submission.ToWritten(position), 0, _part.Length);
        return OffsetOf(_part.Lines.GetLinePosition(written), _cell);
    }

    /// <summary>Finds the identifier or keyword that contains the character at a position.</summary>
    public SyntaxToken? WordAt(int position)
    {
        var token = Root.FindToken(Math.Max(position, 0));
        var isWord = token.IsKind(SyntaxKind.IdentifierToken) || SyntaxFacts.IsKeywordKind(token.Kind());
        return isWord && token.Span.Contains(position) && IsWritten(token.Span) ? token : null;
    }

    // Text that rewriting has inserted maps to a single position.
    private bool IsWritten(TextSpan span) => ToCell(span.End - 1) - ToCell(span.Start) == span.Length - 1;

    private static int OffsetOf(LinePosition place, SourceText text)
    {
        var line = text.Lines[Math.Min(place.Line, text.Lines.Count - 1)];
        return Math.Min(line.Start + place.Character, line.End);
    }
}
