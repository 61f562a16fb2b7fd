namespace Fundamentals.Controls;

/// <summary>The orders in which the steps of several sequences can run.</summary>
internal static class Interleavings
{
    /// <summary>Lists each order that keeps every sequence's own, beginning with one sequence after another.</summary>
    public static IEnumerable<string[]> Of(string[][] sequences)
    {
        if (Array.TrueForAll(sequences, steps => steps is []))
            return [[]];
        return
            from next in sequences.Index()
            where next.Item is not []
            from rest in Of([.. sequences[..next.Index], next.Item[1..], .. sequences[(next.Index + 1)..]])
            select (string[])[next.Item[0], .. rest];
    }
}
