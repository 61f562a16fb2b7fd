using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Bookings = System.Collections.Generic.IReadOnlyList<(string Parcel, int Locker)>;
using Design = (
    System.Func<Fundamentals.Simulator.Client, string, System.Threading.Tasks.Task<int>> BookLocker,
    System.Action<Fundamentals.Simulator.Service> Database);

namespace Fundamentals.Exercises;

/// <summary>The first incident: a timeout makes two databases hand out the same locker.</summary>
internal static class Lockers
{
    public const int Count = 10;

    private const string First = "db 1", Second = "db 2";
    private const int MaxParcels = 5;

    public static Design Original => (BookLocker, LockerDatabase);

    public static string Evidence => Logs.Of(
        start: new(17, 42, 9, 310),
        shoppers => RunBookings(shoppers, Original),
        new(Fault.Partition([First], [Second]), TimeSpan.Zero, For: 1.Seconds),
        new(Fault.Pause(First), At: 41.Seconds, For: 3.Seconds));

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "18.2",
        "Repair the lockers",
        "When the API gives up on db 1, what does it know about db 1? Which databases may then be choosing a locker?",
        "A timeout doesn't stop db 1, so both can choose at once, each before it hears from the other. Either only one "
            + "of them may ever choose, or their choices must be unable to collide.",
        "Let db 1 choose only from lockers 1 to 5, and db 2 only from 6 to 10.")
    {
        Original = Original,
        Scenario = RunBookings,
        Seeds = 130,
        Promise = $"every parcel gets a locker from 1 to {Count} in the end, and no two parcels get the same one",
        WhenSolved = "Here is what your repair costs in time and messages. The table doesn't count lockers: if each "
            + "database has its own, it can run out while the other has room, and a retry can book a second one.",
        SecondGoal = SecondGoal.OfAvailability(
            "both customers are served while either database is down", First, Second),
    };

    public static bool IsOutOfRange((string Parcel, int Locker) booking) => booking.Locker is < 1 or > Count;

    private static bool IsShared(Bookings bookings) =>
        bookings.Any(one => bookings.Any(other => one.Locker == other.Locker && one.Parcel != other.Parcel));

    private static async Task<int> BookLocker(Client api, string parcel)
    {
        try
        {
            return await api.Call<int>(First, new Assign(parcel), timeout: 500.Milliseconds);
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            return await api.Call<int>(Second, new Assign(parcel));
        }
    }

    private static void LockerDatabase(Service db)
    {
        var lockers = new Dictionary<string, int>();
        db.Map(async (Assign request) =>
        {
            var free = Enumerable.Range(1, Count).Except(lockers.Values);
            if (!lockers.TryGetValue(request.Parcel, out var locker))
                lockers[request.Parcel] = locker = free.First();
            try
            {
                await db.Call(db.Name == First ? Second : First, new Taken(request.Parcel, locker), 200.Milliseconds);
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                // A slow or broken peer mustn't stop the bookings.
            }

            return locker;
        });
        db.Map((Taken taken) => lockers.TryAdd(taken.Parcel, taken.Locker));
    }

    private static void RunBookings(Shoppers shoppers, Design design)
    {
        var (sim, random) = (shoppers.Simulation, shoppers.Random);
        var (bookings, isShared) = (new List<(string Parcel, int Locker)>(), false);
        shoppers.SetLatency(10.Milliseconds);
        sim.AddDurableService(First, design.Database);
        sim.AddDurableService(Second, design.Database);
        var annSwitches = WatchForFailover(sim, "Ann");
        var (number, isBobEarly) = shoppers.IsStory ? (80, false) : (random.Next(100, 900), random.Chance(0.5));
        var ann = sim.AddUser("Ann", async api =>
        {
            await Book(api);
            return "";
        });
        sim.AddUser("Bob", async api =>
        {
            // Whatever timeouts the design has, Bob comes at the worst moment.
            if (!isBobEarly)
                await shoppers.Until(api, () => ann.IsFinished || annSwitches());
            await api.Delay(ann.IsFinished ? shoppers.ThinkTime : TimeSpan.Zero);
            for (var parcels = !shoppers.IsStory && random.Chance(0.2) ? MaxParcels - 1 : 1; parcels > 0; parcels--)
                await Book(api);
            return "";
        });
        var harm = new LockerHarm(shoppers, bookings);
        shoppers.Never("two parcels get the same locker", () => isShared, harm.FindSharedLocker);
        shoppers.Never(
            "a parcel gets a locker that doesn't exist",
            () => bookings.Exists(IsOutOfRange),
            harm.FindUnknownLocker);
        shoppers.Outcome = () => string.Join(", ", bookings.Select(each => $"{each.Parcel} gets locker {each.Locker}")
            .DefaultIfEmpty("no parcel gets a locker"));
        shoppers.Run();

        async Task Book(Client api)
        {
            number += shoppers.IsStory ? 1 : random.Next(1, 21);
            var parcel = $"parcel {number}";
            var locker = await shoppers.Insist(api, $"{api.Name}'s locker", () => design.BookLocker(api, parcel));
            bookings.Add((parcel, locker));
            isShared = IsShared(bookings);
            api.Note($"gets locker {locker}");
        }
    }

    private static Func<bool> WatchForFailover(Simulation sim, string client)
    {
        var (seen, called) = (0, new HashSet<string>());
        return () =>
        {
            for (; seen < sim.Trace.Events.Count; seen++)
            {
                if (sim.Trace.Events[seen] is { Kind: TraceKind.Send, Message: { } sent } && sent.From == client)
                    called.Add(sent.To);
            }

            return called.Count > 1;
        };
    }

    private sealed record Assign(string Parcel);

    private sealed record Taken(string Parcel, int Locker);
}
