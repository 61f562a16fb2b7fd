using System.Diagnostics.CodeAnalysis;
using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts;

/// <summary>Describes a system as boxes on a grid, boundaries around them and arrows between them.</summary>
/// <remarks>
/// The grid has 5 columns and 4 rows, counted from (0, 0) at the top left. Add a box before you refer to it by name,
/// and finish with <see cref="Draw"/>. A boundary is the smallest rectangle around the things that you name, so two
/// opposite corners are enough. A call that can't be drawn throws an <see cref="ArgumentException"/> that says what to
/// change.
/// </remarks>
[SuppressMessage("Usage", "MA0015", Justification = "Most mistakes involve two calls, so messages name the boxes.")]
public sealed class SystemDiagram
{
    private const int MaxSentenceLength = 200;

    private readonly SystemModel _model = new();
    private readonly string _title;
    private readonly string _subtitle;

    /// <summary>Starts an empty diagram.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="subtitle">A sentence to go below the title.</param>
    public SystemDiagram(string title, string subtitle = "")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(subtitle);
        (_title, _subtitle) = (Font.Clean(title, MaxSentenceLength), Font.Clean(subtitle, MaxSentenceLength));
    }

    /// <summary>Adds something that acts, such as a service, a background job or a customer.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="at">Its place on the grid.</param>
    /// <param name="caption">What it does, in a few words.</param>
    public SystemDiagram Service(string name, (int Column, int Row) at, string? caption = null) =>
        Add(NewBox(name, PartKind.Service, at, []) with { Caption = caption is null ? null : Words.Text(caption) });

    /// <summary>Adds something that holds data, such as a table, a replica or a cache.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="at">Its place on the grid.</param>
    /// <param name="values">What it holds. With more than four values, it shows three and counts the rest.</param>
    public SystemDiagram Store(string name, (int Column, int Row) at, params IEnumerable<string> values) =>
        Add(NewBox(name, PartKind.Store, at, values));

    /// <summary>Adds a queue.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="at">Its place on the grid.</param>
    /// <param name="messages">Its messages. With more than four, it shows three and counts the rest.</param>
    public SystemDiagram Queue(string name, (int Column, int Row) at, params IEnumerable<string> messages) =>
        Add(NewBox(name, PartKind.Queue, at, messages));

    /// <summary>Shades a region, a machine or whatever else some boxes have in common.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="around">The boxes or boundaries that it surrounds.</param>
    public SystemDiagram Region(string name, params IReadOnlyList<string> around) =>
        Surround(name, PartKind.Region, around);

    /// <summary>Outlines a database.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="around">The boxes or boundaries that it surrounds.</param>
    public SystemDiagram Database(string name, params IReadOnlyList<string> around) =>
        Surround(name, PartKind.Database, around);

    /// <summary>Outlines the stores that one transaction changes, and labels it "all or nothing".</summary>
    /// <param name="name">Its name.</param>
    /// <param name="around">The boxes that it surrounds.</param>
    public SystemDiagram Transaction(string name, params IReadOnlyList<string> around) =>
        Surround(name, PartKind.Transaction, around);

    /// <summary>Adds an arrow, which goes around any box in its way.</summary>
    /// <param name="from">The box or boundary where it starts.</param>
    /// <param name="to">The box or boundary where it ends.</param>
    /// <param name="label">A word or two. If there's no room for it, it's listed below the picture.</param>
    /// <param name="sentence">An explanation below the picture, numbered in the order of the calls.</param>
    /// <param name="style">How it's drawn.</param>
    public SystemDiagram Arrow(
        string from, string to, string label = "", string? sentence = null, ArrowStyle style = ArrowStyle.Main)
    {
        ArgumentNullException.ThrowIfNull(label);
        var arrow = new Connection(Find(from), Find(to), Words.Text(label).Trim(), style, Number: null);
        ThrowIf(SystemRules.Check(_model, arrow));
        _model.Arrows.Add(arrow with { Number = AddSentence(sentence, style is ArrowStyle.Lost or ArrowStyle.Error) });
        return this;
    }

    /// <summary>Marks a box in red as the one that crashes.</summary>
    /// <param name="name">The box.</param>
    /// <param name="when">The words that follow "crashes", such as "before the ack".</param>
    /// <param name="sentence">An explanation below the picture, numbered like an arrow's.</param>
    public SystemDiagram Crash(string name, string when = "", string? sentence = null)
    {
        ArgumentNullException.ThrowIfNull(when);
        var box = Find(name);
        ThrowIf(box.IsBoundary ? $"'{Words.Text(name)}' is a boundary. Name one of the boxes inside it." : null);
        ThrowIf(_model.Crashes.ContainsKey(box) ? $"'{box.Title}' already crashes. Remove one of the calls." : null);
        _model.Crashes[box] = ($"crashes {Words.Text(when)}".TrimEnd(), AddSentence(sentence, isFault: true));
        return this;
    }

    /// <summary>Marks a value as out of date, in every box that holds it and on every arrow that carries it.</summary>
    /// <param name="value">A value that a store or a queue holds.</param>
    public SystemDiagram Stale(string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var isHeld = _model.Boxes.Any(box => box.Values.Contains(value));
        ThrowIf(isHeld ? null : $"No box holds '{Words.Text(value)}'. Add it to a store or a queue first.");
        _model.StaleValues.Add(value);
        return this;
    }

    /// <summary>Draws the system.</summary>
    /// <exception cref="InvalidOperationException">The diagram has no boxes.</exception>
    public Diagram Draw() => _model.Parts.Count > 0
        ? SystemDrawing.Draw(_model, _title, _subtitle)
        : throw new InvalidOperationException("The diagram is empty. Call Service, Store or Queue before Draw.");

    private static Part NewBox(string name, PartKind kind, (int Column, int Row) at, IEnumerable<string> values)
    {
        ArgumentNullException.ThrowIfNull(values);
        var cell = new Cells(at.Column, at.Row, at.Column, at.Row);
        return new Part(name, kind, cell) { Values = [.. values.Select(value => value ?? "null")] };
    }

    private static void ThrowIf(string? problem)
    {
        if (problem is not null)
            throw new ArgumentException(problem);
    }

    private SystemDiagram Surround(string name, PartKind kind, IReadOnlyList<string> around)
    {
        ArgumentNullException.ThrowIfNull(around);
        ThrowIf(around.Count == 0 ? "A boundary can't be empty. After its name, list the boxes inside it." : null);
        var cells = around.Select(inner => Find(inner).Cells).Aggregate((all, next) => all.Union(next));
        return Add(new Part(name, kind, cells));
    }

    private SystemDiagram Add(Part part)
    {
        ThrowIf(string.IsNullOrWhiteSpace(part.Name) ? "Give every box and boundary a name." : null);
        ThrowIf(SystemRules.Check(_model, part));
        _model.Parts.Add(part);
        return this;
    }

    private Part Find(string name) => _model.Parts.Find(part => part.Name == name) ?? throw new ArgumentException(
        $"Nothing is named '{Words.Text(name ?? "null")}'. Add it first, or use one of the names so far: "
        + $"{Numbers.List([.. _model.Parts.Select(part => Words.Text(part.Name))])}.");

    private int? AddSentence(string? sentence, bool isFault)
    {
        if (string.IsNullOrWhiteSpace(sentence))
            return null;
        _model.Sentences.Add(new(_model.Sentences.Count + 1, Font.Clean(sentence, MaxSentenceLength), isFault));
        return _model.Sentences.Count;
    }
}
