namespace Fundamentals.Charts.Diagrams;

/// <summary>Seats a map's actors on a small grid, so that its links are short and pass through no box.</summary>
internal sealed class Seating
{
    private const int Side = 3;
    private const int Seats = Side * Side;
    private const int Blocked = 100;
    private const int Crossing = 30;
    private const int NewRow = 24;
    private const int MaxMoves = 2;

    // By the columns and then the rows between a link's ends. Labels need width, so a vertical link is a poor one.
    private static readonly int[][] LinkCosts = [[0, 60, 24], [0, 4, 14], [10, 40, 20]];

    private readonly int _count;
    private readonly (int One, int Other)[] _links;
    private readonly (int User, int Home)[] _homes;

    /// <summary>The seat of each actor that has a place already, and -1 for the others.</summary>
    private readonly int[] _kept;

    private Seating(Film film, int[] kept)
    {
        var names = film.Scene.Lines;
        _kept = kept;
        _count = names.Count;
        _links = [.. film.Trips.Select(trip => trip.Link).Distinct().Select(link => Find(link.Item1, link.Item2))];
        _homes = [.. film.Scene.Trace.Whole.Homes.Select(home => Find(home.Key, home.Value))];
        _homes = Array.FindAll(_homes, home => home.User >= 0 && home.Home >= 0);

        (int, int) Find(string one, string other) => (names.IndexOf(one), names.IndexOf(other));
    }

    /// <summary>Lists places to try, starting with those that change the given ones least.</summary>
    public static IEnumerable<IReadOnlyList<MapPlace>> List(Film film)
    {
        var given = film.Scene.Options.Places;
        var names = film.Scene.Lines;
        var newcomers = names.Except(given.Select(place => place.Name)).ToList();
        if (newcomers is not [])
        {
            if (newcomers.Count < names.Count && Seat(film, newcomers) is { } added)
                yield return added.Places;
            yield return Choose(film);
            yield break;
        }

        yield return given;

        // A fault can bring a new link that passes through a box. Moving one actor is better than having no map.
        var moves = names.Select(name => Seat(film, [name])).OfType<Arrangement>().OrderBy(move => move.Cost);
        foreach (var move in moves.Where(move => move.Places.Except(given).Any()).Take(MaxMoves))
            yield return move.Places;
    }

    private static List<MapPlace> Choose(Film film)
    {
        var seating = new Seating(film, [.. film.Scene.Lines.Select(_ => -1)]);
        var seats = Starts(film).Select(seating.Improve).MinBy(seating.CostOf)!;
        return [.. film.Scene.Lines.Select((name, i) => new MapPlace(name, Column(seats[i]), Row(seats[i])))];
    }

    // The grid is stretched over the given places, so that the others stay put and the map keeps its size.
    private static Arrangement? Seat(Film film, List<string> movers)
    {
        var given = film.Scene.Options.Places;
        var names = film.Scene.Lines;
        var shares = FloorPlan.SharesOf(given);
        int[] kept = [.. names.Select(name => movers.Contains(name) ? -1 : SeatAt(shares[name]))];
        var free = new Queue<int>(Enumerable.Range(0, Seats).Except(kept));
        if (free.Count + names.Count - movers.Count > Seats)
            return null;
        var seating = new Seating(film, kept);
        var seats = seating.Improve([.. kept.Select(seat => seat < 0 ? free.Dequeue() : seat), .. free]);
        var moved = from name in movers
                    let seat = seats[names.IndexOf(name)]
                    let column = Stretch(Column(seat), given.Select(place => place.Column))
                    select new MapPlace(name, column, Stretch(Row(seat), given.Select(place => place.Row)));

        // A name's first place counts. Its old one still holds the map's edges.
        return new([.. moved, .. given], seating.CostOf(seats));
    }

    private static int SeatAt(MapPlace share) =>
        ((int)Math.Round(share.Column * (Side - 1)) * Side) + (int)Math.Round(share.Row * (Side - 1));

    private static double Stretch(int step, IEnumerable<double> given) => given.Max() > given.Min()
        ? double.Lerp(given.Min(), given.Max(), step / (Side - 1.0))
        : given.Min() + step - 1;

    private static int Column(int seat) => seat / Side;

    private static int Row(int seat) => seat % Side;

    private static int Turn(int from, int via, int to) => Math.Sign(
        ((Column(via) - Column(from)) * (Row(to) - Row(from)))
        - ((Row(via) - Row(from)) * (Column(to) - Column(from))));

    private static int CostOf(int from, int to) =>
        LinkCosts[Math.Abs(Column(from) - Column(to))][Math.Abs(Row(from) - Row(to))];

    // Each start lists every seat, and the actors take the first ones.
    private static IEnumerable<int[]> Starts(Film film)
    {
        List<int> middleFirst = [3, 4, 5, 6, 7, 8, 0, 1, 2];
        List<int> sidesFirst = [1, 7, 0, 8, 2, 6, 3, 4, 5];
        List<int> nodesInTheMiddle = [];
        foreach (var name in film.Scene.Lines)
            nodesInTheMiddle.Add((film.IsUser(name) ? sidesFirst : middleFirst).Except(nodesInTheMiddle).First());
        yield return [.. nodesInTheMiddle.Union(middleFirst)];
        yield return [0, 3, 6, 8, 5, 2, 1, 4, 7];
    }

    private int[] Improve(int[] seats)
    {
        var lowest = CostOf(seats);
        var before = int.MaxValue;
        while (lowest < before)
        {
            before = lowest;
            for (var actor = 0; actor < _count; actor++)
            {
                for (var other = actor + 1; other < Seats; other++)
                    lowest = SwapIfBetter(seats, actor, other, lowest);
            }
        }

        return seats;
    }

    private int SwapIfBetter(int[] seats, int one, int other, int lowest)
    {
        if (_kept[one] >= 0 || (other < _count && _kept[other] >= 0))
            return lowest;
        (seats[one], seats[other]) = (seats[other], seats[one]);
        var cost = CostOf(seats);
        if (cost < lowest)
            return cost;
        (seats[one], seats[other]) = (seats[other], seats[one]);
        return lowest;
    }

    private int CostOf(int[] seats)
    {
        // A story reads best if it starts on the left.
        var cost = Column(seats[0]) + CostOfNewRows(seats);
        foreach (var (user, home) in _homes)
            cost += 2 * CostOf(seats[user], seats[home]);
        for (var i = 0; i < _links.Length; i++)
        {
            var from = seats[_links[i].One];
            var to = seats[_links[i].Other];
            cost += CostOf(from, to) + (IsBlocked(seats, from, to) ? Blocked : 0);
            for (var j = 0; j < i; j++)
                cost += Cross(from, to, seats[_links[j].One], seats[_links[j].Other]) ? Crossing : 0;
        }

        return cost;
    }

    // A newcomer between two rows would crowd them, because the map doesn't grow.
    private int CostOfNewRows(int[] seats)
    {
        var keptRows = 0;
        foreach (var seat in _kept)
            keptRows |= seat < 0 ? 0 : 1 << Row(seat);
        var cost = 0;
        for (var actor = 0; actor < _count && keptRows > 0; actor++)
            cost += (keptRows & (1 << Row(seats[actor]))) == 0 ? NewRow : 0;
        return cost;
    }

    private bool IsBlocked(int[] seats, int from, int to)
    {
        var hasMiddle = (Column(from) + Column(to)) % 2 == 0 && (Row(from) + Row(to)) % 2 == 0;
        return hasMiddle && Array.IndexOf(seats, (from + to) / 2) < _count;
    }

    private static bool Cross(int a, int b, int c, int d) =>
        Turn(a, b, c) * Turn(a, b, d) < 0 && Turn(c, d, a) * Turn(c, d, b) < 0;

    private sealed record Arrangement(List<MapPlace> Places, int Cost);
}
