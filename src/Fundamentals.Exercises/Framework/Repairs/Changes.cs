using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>A change to a value, with the step that made it, or the default event if that isn't known.</summary>
internal readonly record struct Change<T>(T Before, T After, TraceEvent Step);

/// <summary>Records which steps change a scenario's own data, even if a reader replaces Show.</summary>
/// <param name="trace">The run's trace.</param>
/// <param name="isOn">Whether to record. Otherwise, every list of changes stays empty.</param>
internal sealed class Changes(Trace trace, bool isOn)
{
    private Action? _compare;
    private int _seenEvents;

    /// <summary>Returns a list that gains an entry whenever a value changes.</summary>
    public List<Change<T>> Of<T>(Func<T> read) =>
        Follow(read, isCurrent: known => EqualityComparer<T>.Default.Equals(known, read()));

    /// <summary>Returns a list that gains an entry whenever the items of a list change.</summary>
    public List<Change<T[]>> Of<T>(List<T> items) => Follow(items.ToArray, isCurrent: items.SequenceEqual);

    /// <summary>Shows a service's state, and looks for changes whenever the simulator reads it.</summary>
    /// <remarks>After a pause, a node takes several steps in one event, and only its Show runs between them.</remarks>
    public void Show(Service service, Func<object?> state) => service.Show(() =>
    {
        Observe();
        return state();
    });

    /// <summary>Looks for changes. Call it after every event.</summary>
    public void Observe()
    {
        if (_compare is null)
            return;
        _compare();
        _seenEvents = trace.Events.Count;
    }

    private List<Change<T>> Follow<T>(Func<T> read, Func<T, bool> isCurrent)
    {
        List<Change<T>> changes = [];
        if (!isOn)
            return changes;
        var known = read();
        _compare += () =>
        {
            if (isCurrent(known))
                return;
            changes.Add(new(known, read(), FindStep()));
            known = changes[^1].After;
        };
        return changes;
    }

    private TraceEvent FindStep() =>
        trace.Events.Skip(_seenEvents).Where(Evidence.IsStep).ToList() is [var only] ? only : default;
}

/// <summary>Finds the steps that changed one item of a list.</summary>
internal static class ListChanges
{
    public static List<TraceEvent> StepsThatAdd<T>(this List<Change<T[]>> changes, T item) =>
        [.. changes.Where(change => GrowthOf(change, item) > 0).Select(change => change.Step)];

    public static List<TraceEvent> StepsThatRemove<T>(this List<Change<T[]>> changes, T item) =>
        [.. changes.Where(change => GrowthOf(change, item) < 0).Select(change => change.Step)];

    private static int GrowthOf<T>(Change<T[]> change, T item) =>
        change.After.Count(each => Equals(each, item)) - change.Before.Count(each => Equals(each, item));
}
