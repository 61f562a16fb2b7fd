using System.ComponentModel;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts;

/// <summary>
/// A bar chart of the number of keys on each node, with a line at the mean. For weighted nodes, each bar has a line at
/// its expected load.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LoadChart
{
    /// <summary>Draws how a partitioner spreads some keys.</summary>
    /// <param name="partitioner">The partitioner.</param>
    /// <param name="keys">At least one key.</param>
    /// <param name="colors">The nodes' colors. By default, they are assigned in node order.</param>
    /// <param name="title">
    /// The title. By default, it compares the fullest node with the mean, or weighted nodes with their expected shares.
    /// </param>
    /// <exception cref="ArgumentException">There are no keys.</exception>
    /// <exception cref="InvalidOperationException">The partitioner has no nodes.</exception>
    public static Picture Of(IPartitioner partitioner, IEnumerable<string> keys, NodeColors? colors = null, string? title = null) =>
        Of(KeyLoad.Of(partitioner, keys), load => ExpectedLoad.Of(load, partitioner), colors, title);

    /// <summary>Draws a measured load, comparing it with the mean and ignoring weights.</summary>
    /// <param name="load">The load.</param>
    /// <param name="colors">The nodes' colors. By default, they are assigned in node order.</param>
    /// <param name="title">The title. By default, it compares the fullest node with the mean.</param>
    public static Picture Of(KeyLoad load, NodeColors? colors = null, string? title = null)
    {
        ArgumentNullException.ThrowIfNull(load);
        return Of(load, ExpectedLoad.Mean, colors, title);
    }

    private static Picture Of(KeyLoad load, Func<KeyLoad, ExpectedLoad> expectedOf, NodeColors? colors, string? title)
    {
        var expected = expectedOf(load);
        title ??= LoadText.Finding(load, expected);
        var layout = LoadBars.LayoutOf(load, expected, load.Nodes.Max(node => node.Keys));
        return Picture.Of([LoadBars.Trace(load, expected, colors)], layout, title, $"{title}. {LoadText.Describe(load, expected)}");
    }
}
