using System.Collections;

namespace Fundamentals.Simulator;

/// <summary>Turns what <see cref="Service.Show"/> returns into what a diagram shows.</summary>
internal static class ShownState
{
    public static NodeState Of(Service app)
    {
        try
        {
            var state = app.ReadState!();
            return Unions.Unwrap(state) as NodeState ?? new NodeState(TextOf(state));
        }
        catch (Exception error) when (error is not (OperationCanceledException or ThreadInterruptedException))
        {
            // Drawing a run must not change it.
            app.Simulation.Guard.Warnings.Add($"Show {app.Name}",
                $"{app.Name}'s Show threw {error.GetType().Name}, so its bar is empty there. {error.Message}");
            return new NodeState(Value: null);
        }
    }

    public static string? TextOf(object? state)
    {
        if (Unions.HidesCase(state))
            return TextOf(((IUnion)state).Value);
        var text = Unions.TextOf(state);
        if (state is string or not IEnumerable || text != state.GetType().ToString())
            return text;

        // A collection prints only the name of its type.
        var items = state is IDictionary entries
            ? entries.Keys.Cast<object>().Select(key => $"{Unions.TextOf(key)} = {TextOf(entries[key])}")
            : ((IEnumerable)state).Cast<object?>().Select(TextOf);
        var list = string.Join(", ", items);
        return list == "" ? null : list;
    }
}
