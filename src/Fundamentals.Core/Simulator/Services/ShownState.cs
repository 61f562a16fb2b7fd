using System.Collections;

namespace Fundamentals.Simulator;

/// <summary>Turns what <see cref="Service.Show"/> returns into what a diagram shows.</summary>
internal static class ShownState
{
    public static NodeState Of(object? state) => state as NodeState ?? new NodeState(TextOf(state));

    private static string? TextOf(object? state)
    {
        var text = state?.ToString();
        if (state is string or not IEnumerable || text != state.GetType().ToString())
            return text;

        // A collection prints only the name of its type.
        var items = state is IDictionary entries
            ? entries.Keys.Cast<object>().Select(key => $"{key} = {TextOf(entries[key])}")
            : ((IEnumerable)state).Cast<object?>().Select(TextOf);
        var list = string.Join(", ", items);
        return list == "" ? null : list;
    }
}
