using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Finds the wrong bookings in a failed run of <see cref="Lockers"/>.</summary>
/// <param name="shoppers">The run.</param>
/// <param name="bookings">The bookings, in the order in which their requests ended.</param>
internal sealed class LockerHarm(Shoppers shoppers, List<(string Parcel, int Locker)> bookings)
{
    public Harm FindSharedLocker()
    {
        var sharing = bookings.GroupBy(each => each.Locker).First(group => group.Count() > 1).Take(2).ToList();
        return HarmOf(
            $"Locker {sharing[0].Locker} was given to both {sharing[0].Parcel} and {sharing[1].Parcel}.",
            sharing.Select(MarkBooking));
    }

    public Harm FindUnknownLocker()
    {
        var booking = bookings.Find(Lockers.IsOutOfRange);
        return HarmOf(
            $"Locker {booking.Locker} was given to {booking.Parcel}, but the lockers go from 1 to {Lockers.Count}.",
            MarkBooking(booking));
    }

    private HarmMark? MarkBooking((string Parcel, int Locker) booking)
    {
        var wait = shoppers.Served[bookings.IndexOf(booking)];
        var result = $"{wait.Client.Name} gets locker {booking.Locker} for {booking.Parcel}";
        return shoppers.Simulation.Trace.MarkResult(wait, result);
    }
}
