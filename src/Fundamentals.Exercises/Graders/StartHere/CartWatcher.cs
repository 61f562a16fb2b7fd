using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Follows which of Ann's carts a service shows, whatever else its text contains, such as a version.</summary>
/// <param name="sim">The run.</param>
/// <param name="service">The service's name.</param>
/// <param name="carts">The carts that Ann saves, oldest first.</param>
internal sealed class CartWatcher(Simulation sim, string service, string[] carts)
{
    private readonly HashSet<string?> _seen = [];
    private Node? _node;
    private long _observedSteps;

    /// <summary>Gets the cart that it showed when it was last observed, or null if it showed none.</summary>
    public string? Cart { get; private set; }

    public bool HasGoneBack { get; private set; }

    public bool HasHeld(string cart) => _seen.Contains(cart);

    /// <summary>Reads the service's state. Call it after every event.</summary>
    public void Observe()
    {
        // Calling Show after every event would take a quarter of the check. Only a step or the clock can change it.
        _node ??= sim.FindNode(service)!;
        var steps = _node.Service!.Steps;
        if (steps > 0 && steps == _observedSteps && !_node.HasReadClock)
            return;
        _observedSteps = steps;

        var state = sim.StateOf<object>(service);
        var text = (state is NodeState shown ? shown.Value : state?.ToString()) ?? "";
        var cart = FindCartIn(text);
        if (cart == Cart)
            return;

        HasGoneBack |= IsOlder(cart, than: Cart);
        Cart = cart;
        _seen.Add(cart);
    }

    public bool IsOlder(string? cart, string? than) => Array.IndexOf(carts, cart) < Array.IndexOf(carts, than);

    /// <summary>Lists the changes to the cart in a run whose states were recorded.</summary>
    public IEnumerable<Change<string?>> ListChanges()
    {
        string? before = null;
        foreach (var shown in sim.Trace.States.Where(each => each.Node == service))
        {
            var after = FindCartIn(shown.State.Value ?? "");
            if (after != before)
                yield return new(before, after, sim.Trace.EventWith(shown.Cause));
            before = after;
        }
    }

    /// <summary>Asks for a plainer Show if the recorded states leave the cart unclear, or returns null.</summary>
    /// <param name="hasFaults">Whether a fault may have kept every cart from the service.</param>
    public string? AskForCart(bool hasFaults)
    {
        var texts = sim.Trace.States.Where(each => each.Node == service)
            .Select(each => each.State.Value ?? "").Distinct().ToList();
        var changesWithoutCart = !hasFaults && texts.Count > 1 && texts.TrueForAll(text => FindCartIn(text) is null);
        var unclear = changesWithoutCart ? texts[^1] : texts.Find(text => carts.Count(text.Contains) > 1);
        return unclear is null ? null : $"The check can't tell from “{unclear}” which cart {service} holds. "
            + $"Let its Show name only that cart, as Ann wrote it, such as “{carts[0]}”. A version beside it is fine.";
    }

    private string? FindCartIn(string text) =>
        Array.FindLast(carts, each => text.Contains(each, StringComparison.Ordinal));
}
