namespace Fundamentals.Faults;

/// <summary>One of the things to do in a situation, which can be tried once on each route into it.</summary>
/// <param name="routes">The situation's routes, to which later runs add more.</param>
/// <param name="index">The move's position in the <see cref="MoveMenu"/>.</param>
internal sealed class Move(List<Route> routes, int index)
{
    private const int RoutesCompared = 4;

    private readonly List<Route> _untried = [];
    private int _knownRoutes;

    public int Index => index;

    /// <summary>Takes the first route, and after that random ones with few faults, or null if none is left.</summary>
    public Route? TakeRoute(RandomStream random)
    {
        var isFirst = _knownRoutes == 0;
        _untried.AddRange(routes.Skip(_knownRoutes));
        _knownRoutes = routes.Count;
        if (_untried.Count == 0)
            return null;

        var position = isFirst ? 0 : DrawShortRoute(random);
        var route = _untried[position];
        _untried.RemoveAt(position);
        return route;
    }

    private int DrawShortRoute(RandomStream random) => Enumerable.Range(0, RoutesCompared)
        .Select(_ => random.Next(_untried.Count))
        .MinBy(position => _untried[position].FaultCount);
}
