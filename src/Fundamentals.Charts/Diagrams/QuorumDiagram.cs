using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts;

/// <summary>Every group of replicas that could answer a read, next to the replicas that a write has reached.</summary>
public static class QuorumDiagram
{
    private const int MaxReplicas = 5;
    private const double RowHeight = 46;
    private const double ValueHeight = 28;
    private const double ResultWidth = 130;

    /// <summary>Draws the worst case, in which only the first <paramref name="w"/> replicas have the write.</summary>
    /// <param name="replicas">The names of two to five replicas.</param>
    /// <param name="w">How many replicas the write waited for, from 1 to all.</param>
    /// <param name="r">How many replicas a read waits for, from 1 to all.</param>
    /// <param name="before">The value before the write.</param>
    /// <param name="after">The value that was written.</param>
    /// <exception cref="ArgumentOutOfRangeException">A count is outside its range.</exception>
    public static Diagram Of(IReadOnlyList<string> replicas, int w, int r, string before, string after)
    {
        ArgumentNullException.ThrowIfNull(replicas);
        if (replicas.Count is < 2 or > MaxReplicas)
            throw new ArgumentOutOfRangeException(nameof(replicas), $"Give 2 to {MaxReplicas} replicas.");
        if (Math.Min(w, r) < 1 || Math.Max(w, r) > replicas.Count)
            throw new ArgumentOutOfRangeException(nameof(w), $"W and R must be from 1 to {replicas.Count}.");

        var reads = Groups(first: 0, replicas.Count, r).ToList();
        var missCount = reads.Count(read => read[0] >= w);
        var title = $"W = {w}, R = {r}: " + (missCount == 0
            ? "every possible read hears from a replica that has the write"
            : $"{missCount} of the {reads.Count} possible reads {(missCount == 1 ? "misses" : "miss")} the write");
        var canvas = new Canvas(Canvas.UsualWidth);
        var top = canvas.Heading(title, "Each row is a group of replicas that could be the first to respond to a read.");
        var grid = new Grid(canvas, top + 14, replicas.Count, w, Words.Text(before), Words.Text(after));
        var bottom = grid.DrawColumns(replicas, reads.Count);
        foreach (var (row, read) in reads.Index())
            grid.DrawRead(row, read);

        var results = reads.Select(read =>
            $"A read of {Words.List([.. read.Select(i => Words.Name(replicas[i]))])} returns “{grid.ValueOf(read[0])}”.");
        return canvas.ToDiagram(bottom, results);
    }

    // Each group is in ascending order, so it has the write if its first replica does.
    private static IEnumerable<int[]> Groups(int first, int end, int size) => size == 0
        ? [[]]
        : Enumerable.Range(first, end - first)
            .SelectMany(next => Groups(next + 1, end, size - 1), (next, rest) => (int[])[next, .. rest]);

    private sealed class Grid(Canvas canvas, double top, int count, int w, string before, string after)
    {
        private const double HeaderHeight = 56;

        private readonly double _columnWidth = (canvas.Width - (2 * Canvas.Margin) - ResultWidth - 90) / count;

        public string ValueOf(int replica) => replica < w ? after : before;

        public double DrawColumns(IReadOnlyList<string> replicas, int rowCount)
        {
            var written = new Box(Canvas.Margin, top, w * _columnWidth, HeaderHeight + (rowCount * RowHeight) + 4);
            canvas.Rectangle(written, Ink.Transaction, Hue.OfVersion(1).Line, radius: 8);
            Label(written.Left, written.Width, top + 18, w == 1 ? "has the write" : "have the write", Font.Body);
            if (w < count)
                Label(written.Right, (count - w) * _columnWidth, top + 18, "not yet", Font.Body);
            foreach (var (index, name) in replicas.Index())
                Label(LeftOf(index), _columnWidth, top + 42, name, Font.Name);
            Label(canvas.Width - Canvas.Margin - ResultWidth, ResultWidth, top + 42, "the read returns", Font.Name);
            return written.Bottom;
        }

        public void DrawRead(int row, int[] read)
        {
            var y = top + HeaderHeight + ((row + 0.5) * RowHeight);
            var (isFresh, left) = (read[0] < w, canvas.Width - Canvas.Margin - ResultWidth);
            canvas.Arrow(new(LeftOf(read[0] + 0.5), y), new(left - 4, y), isFresh ? Ink.Text : Hue.Fault.Line, 1.5);
            foreach (var replica in read)
            {
                var box = Geometry.Around(new(LeftOf(replica + 0.5), y), _columnWidth - 28, ValueHeight);
                canvas.Value(box, ValueOf(replica), replica < w ? Hue.Blue : Hue.Amber, isStale: replica >= w);
            }

            var result = new Box(left, y - (ValueHeight / 2), ResultWidth, ValueHeight);
            canvas.Value(result, ValueOf(read[0]), isFresh ? Hue.Blue : Hue.Fault);
        }

        private double LeftOf(double column) => Canvas.Margin + (column * _columnWidth);

        private void Label(double left, double width, double y, string text, Font font) =>
            canvas.CenteredText(new(left + (width / 2), y), font.Fit(text, width - 8), font);
    }
}
