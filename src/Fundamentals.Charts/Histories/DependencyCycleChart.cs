using Fundamentals.Histories;
using Fundamentals.Transactions;
using Plotly.NET;
using Trace = Plotly.NET.Trace;

namespace Fundamentals.Charts;

/// <summary>
/// Draws an isolation anomaly: a box for each transaction, an arrow to the transaction that must come next, and a last
/// arrow that leads back to the first. The boxes form one narrow column, so the chart also fits a phone.
/// </summary>
public static class DependencyCycleChart
{
    private const int MaxTransactions = 8;

    /// <summary>Draws an anomaly. One that isn't a cycle shows its transactions and its explanation.</summary>
    /// <param name="anomaly">An anomaly from an <see cref="IsolationReport"/>. A long cycle is cut short.</param>
    /// <param name="title">The chart's title. The default names the anomaly.</param>
    public static Picture Of(Anomaly anomaly, string? title = null)
    {
        ArgumentNullException.ThrowIfNull(anomaly);
        title ??= $"{char.ToUpperInvariant(anomaly.CommonName[0])}{anomaly.CommonName[1..]} ({anomaly.Name})";
        ArgumentException.ThrowIfNullOrWhiteSpace(title);

        var column = new Column();
        var count = anomaly.Transactions.Length;
        var shown = count > MaxTransactions ? MaxTransactions - 1 : count;
        for (var i = 0; i < shown; i++)
        {
            var transaction = anomaly.Transactions[i];
            var incoming = anomaly.Cycle.ElementAtOrDefault((i + count - 1) % count);
            var outgoing = anomaly.Cycle.ElementAtOrDefault(i);
            column.AddBox(Heading(transaction), Steps(transaction, incoming?.Key, outgoing?.Key));
            if (outgoing is not null)
                column.AddArrow(outgoing, leadsBack: i == count - 1);
        }

        if (shown < count)
        {
            column.AddBox($"{count - shown} more transactions", []);
            column.AddArrow(anomaly.Cycle[^1], leadsBack: true);
        }

        if (anomaly.Cycle.IsEmpty)
            column.AddNote(anomaly.Explanation);
        return Picture.Of([column.HoverPoints()], column.ToLayout(), title, AltText(title, anomaly, shown));
    }

    private static string Heading(RecordedTransaction transaction) => transaction.Outcome switch
    {
        Outcome.Ok => transaction.Name,
        Outcome.Failed => $"{transaction.Name} (aborted)",
        _ => $"{transaction.Name} (outcome unknown)",
    };

    // A long transaction shows only the steps on the keys of its two dependencies.
    private static List<string> Steps(RecordedTransaction transaction, string? incomingKey, string? outgoingKey)
    {
        const int MaxSteps = 5;
        var steps = transaction.Steps.ToList();
        if (steps.Count <= MaxSteps)
            return [.. steps.Select(step => step.Text)];
        var relevant = steps.FindAll(step => step.Key == incomingKey || step.Key == outgoingKey);
        var kept = (relevant.Count > 0 ? relevant : steps).Take(MaxSteps - 1).Select(step => step.Text).ToList();
        return [.. kept, $"({steps.Count - kept.Count} other steps)"];
    }

    private static string AltText(string title, Anomaly anomaly, int shown)
    {
        var count = anomaly.Transactions.Length;
        if (anomaly.Cycle.IsEmpty)
            return $"{title}. {count} transaction{(count == 1 ? string.Empty : "s")}: {anomaly.Explanation}";
        return $"{title}. A cycle of {count} transactions: {anomaly.Explanation}. "
            + string.Join(' ', anomaly.Cycle.Take(shown));
    }

    /// <summary>Lays things out from the top down, in pixels, with x measured from the middle of the chart.</summary>
    private sealed class Column
    {
        private const int BoxLeft = -118;
        private const int BoxRight = 142;
        private const int ArrowX = -96;
        private const int ReturnX = -142;
        private const int LineHeight = 17;
        private const int Padding = 9;
        private const int BoxCharacters = 34;
        private const int LabelCharacters = 30;
        private const int MaxLines = 3;
        private const int MinHeight = 240;
        private const double ArrowWidth = 2;

        private readonly List<DynamicObj.DynamicObj> _annotations = [];
        private readonly List<DynamicObj.DynamicObj> _shapes = [];
        private readonly List<(double Y, string Text)> _hover = [];
        private double _y = 2;
        private double? _firstBoxMiddle;
        private bool _endsWithArrow;

        public void AddBox(string heading, List<string> steps)
        {
            string[] lines =
            [
                .. Wrap(heading, BoxCharacters - 4, MaxLines).Select(line => $"<b>{line}</b>"),
                .. steps.SelectMany(step => Wrap(step, BoxCharacters, MaxLines)),
            ];
            var height = (lines.Length * LineHeight) + (2 * Padding);
            _y += _firstBoxMiddle is null || _endsWithArrow ? 0 : Padding;
            _endsWithArrow = false;
            _shapes.Add(Shape("rect", Palette.Reference, 1).With(
                ("x0", BoxLeft), ("x1", BoxRight), ("y0", _y), ("y1", _y + height), ("fillcolor", Palette.FaintGrey)));
            AddText(lines, BoxLeft + Padding, _y + (height / 2.0));
            _firstBoxMiddle ??= _y + (height / 2.0);
            _y += height;
        }

        public void AddArrow(TransactionDependency dependency, bool leadsBack)
        {
            var color = dependency.Kind switch
            {
                DependencyKind.ReadWrite => Palette.Harm,
                DependencyKind.Process or DependencyKind.RealTime => Palette.Reference,
                _ => Palette.ColorOf(0),
            };
            var lines = Wrap($"{dependency.Label}: {dependency.Summary}", LabelCharacters, MaxLines + 1);
            lines[0] = $"<b>{dependency.Label}</b>{lines[0][dependency.Label.Length..]}";
            var height = (lines.Length * LineHeight) + (3 * Padding);
            AddText(lines, ArrowX + Padding, _y + (height / 2.0));
            _hover.Add((_y + (height / 2.0), dependency.Explanation));
            _endsWithArrow = true;
            if (leadsBack)
            {
                var (turn, top) = (_y + height - Padding, _firstBoxMiddle!.Value);
                var path = FormattableString.Invariant(
                    $"M{ArrowX},{_y}L{ArrowX},{turn}L{ReturnX},{turn}L{ReturnX},{top}");
                _shapes.Add(Shape("path", color, ArrowWidth).With(("path", path)));
                AddArrowhead(BoxLeft, top, ReturnX - BoxLeft - 1, 0, color);
            }
            else
            {
                AddArrowhead(ArrowX, _y + height, 0, -height, color);
            }

            _y += height;
        }

        public void AddNote(string text)
        {
            var lines = Wrap(text, BoxCharacters + 2, 4 * MaxLines);
            var height = (lines.Length * LineHeight) + (3 * Padding);
            AddText(lines, BoxLeft, _y + (height / 2.0));
            _hover.Add((_y + (height / 2.0), text));
            _y += height;
        }

        public Trace HoverPoints() => new Trace("scatter").With(
            ("mode", "markers"),
            ("x", _hover.Select(_ => 0).ToArray()),
            ("y", _hover.Select(point => point.Y).ToArray()),
            ("marker", Attributes.Of(("size", 40), ("opacity", 0), ("color", Palette.Reference))),
            ("hoverinfo", "text"),
            ("hovertext", _hover.ConvertAll(point => string.Join("<br>", Wrap(point.Text, LabelCharacters, 12)))));

        public Layout ToLayout()
        {
            var height = Math.Max(_y + Padding, MinHeight);
            return new Layout().With(
                ("height", height + HouseStyle.TopMargin),
                ("margin", Attributes.Of(("l", 0), ("r", 0), ("t", HouseStyle.TopMargin), ("b", 0))),
                ("xaxis", HiddenAxis("dependency", -1, 1)),
                ("yaxis", HiddenAxis("transaction", height, 0)),
                ("showlegend", false),
                ("shapes", _shapes.ToArray()),
                ("annotations", _annotations.ToArray()));
        }

        private static Plotly.NET.LayoutObjects.LinearAxis HiddenAxis(string title, double from, double to) =>
            Attributes.Axis(title, ("visible", false), ("fixedrange", true), ("range", new[] { from, to }));

        private static DynamicObj.DynamicObj Shape(string type, string color, double width) => Attributes.Of(
            ("type", type),
            ("xref", "x"),
            ("yref", "y"),
            ("xsizemode", "pixel"),
            ("xanchor", 0),
            ("layer", "below"),
            ("line", Attributes.Of(("color", color), ("width", width))));

        private static string[] Wrap(string text, int width, int maxLines)
        {
            var lines = PlotlyText.Lines(text, width).SelectMany(line => line.Chunk(width)).Take(maxLines + 1).ToList();
            var kept = lines.Take(maxLines).Select(line => PlotlyText.Literal(new string(line))).ToArray();
            if (lines.Count > maxLines)
                kept[^1] += "…";
            return kept;
        }

        private void AddText(string[] lines, int left, double middle) => _annotations.Add(Attributes.Of(
            ("text", string.Join("<br>", lines)),
            ("x", 0),
            ("xshift", left),
            ("xanchor", "left"),
            ("y", middle),
            ("yanchor", "middle"),
            ("align", "left"),
            ("showarrow", false),
            ("font", Attributes.Of(("color", Palette.Ink)))));

        private void AddArrowhead(int x, double y, int dx, int dy, string color) => _annotations.Add(Attributes.Of(
            ("text", string.Empty),
            ("x", 0),
            ("xshift", x),
            ("y", y),
            ("ax", dx),
            ("ay", dy),
            ("showarrow", true),
            ("arrowhead", 2),
            ("arrowwidth", ArrowWidth),
            ("arrowcolor", color)));
    }
}
