using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Tracing;

public sealed class CountsTests
{
    [Fact]
    public void Flights_UnderEveryChance_AddUp()
    {
        var link = new LinkOptions { Loss = 0.2, Duplication = 0.3, Corruption = 0.2 };
        var sim = Chatter.Run(seed: 5, nodes: 4, messages: 500, link);
        sim.RunFor(TimeSpan.FromMicroseconds(1));

        var flights = Flights.Of(sim.Trace);

        Assert.Equal(sim.Network.MessageCount, flights.Count(flight => !flight.IsCopy));
        Assert.Equal(sim.Trace.Only(TraceKind.Duplicate).Events.Count, flights.Count(flight => flight.IsCopy));
        Assert.Equal(sim.Trace.Only(TraceKind.Drop).Events.Count, flights.Count(flight => flight.Dropped is not null));
        Assert.Equal(sim.Trace.Only(TraceKind.Deliver).Events.Count, flights.Count(flight => flight.Arrived));
        Assert.Equal(sim.Trace.Only(TraceKind.Corrupt).Events.Count, flights.Count(flight => flight.IsDamaged && !flight.IsCopy));
        Assert.NotEmpty(sim.Trace.Only(TraceKind.Corrupt).Events);
    }

    [Fact]
    public void Flights_OfAPart_FindTheirOtherEndInTheWhole()
    {
        var trace = Story.Run().Trace;

        var flights = Flights.Of(trace.Only(TraceKind.Deliver));

        Assert.Equal(7, flights.Count);
        Assert.All(flights, flight => Assert.Equal(TimeSpan.FromMilliseconds(1), flight.Duration));
        Assert.Equal(flights, Flights.Of(trace).Where(flight => flight.Arrived));
    }

    [Fact]
    public void Calls_TheStory_AreAnsweredAfterARoundTrip()
    {
        var calls = Calls.Of(Story.Run().Trace);

        Assert.Equal(["Write { Key = x, Value = 1 }: ok", "Write { Key = x, Value = 2 }: ok", "Read { Key = x }: 1"], calls.Select(call => $"{call.Request.Body}: {call.Answer!.Body}"));
        Assert.All(calls, call => Assert.Equal(TimeSpan.FromMilliseconds(2), call.Answered - call.Sent));
    }

    [Fact]
    public void NameOf_Bodies_IsAsInCode() => Assert.Equal(
        ["string", "int", "Byte[]", "List<string>", "Write", "ValueTuple<int, bool>", "DayOfWeek"],
        new object[] { "a", 1, new byte[1], new List<string>(), new Write("a", 1), (1, true), DayOfWeek.Friday }.Select(BodyType.NameOf));
}
