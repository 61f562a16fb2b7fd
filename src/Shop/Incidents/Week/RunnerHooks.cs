using System.Reflection;
using Incidents.Week;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(WeekLast))]
[assembly: RecordResult]

namespace Incidents.Week;

/// <summary>Runs the week after the tickets, so that its gate knows their results.</summary>
public sealed class WeekLast : ITestCollectionOrderer
{
    /// <summary>Whether this run has only one ticket, counting the week as one.</summary>
    internal static bool IsSingleTicket { get; private set; }

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection
    {
        IsSingleTicket = testCollections.Count(collection => !Holds(collection, typeof(HappyPath))) == 1;
        var usualOrder = DefaultTestCollectionOrderer.Instance.OrderTestCollections(testCollections);
        return [.. usualOrder.OrderBy(collection => Holds(collection, typeof(BadWeek)))];
    }

    // Each class has a collection of its own, whose name contains the class's.
    private static bool Holds(ITestCollection collection, Type tests) =>
        collection.TestCollectionDisplayName.Contains(tests.FullName!, StringComparison.Ordinal);
}

/// <summary>Records each test's result, and says after a lone ticket's pass that the week is still to come.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class RecordResultAttribute : BeforeAfterTestAttribute
{
    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        var tests = methodUnderTest.DeclaringType!;
        TicketResults.Add(tests, TestContext.Current.TestState!.Result);
        var number = Array.IndexOf(TicketTests.Classes, tests) + 1;
        if (number == 0 || !WeekLast.IsSingleTicket || TicketResults.Find(tests) != Outcome.Passes)
            return;

        // Of everything that a passing test can report, dotnet test shows only the names of its attachments.
        var note = $"Ticket {number} passes. The bad week is still to come";
        TestContext.Current.TestOutputHelper?.WriteLine($"{note}.");
        TestContext.Current.AddAttachment(note, "See tickets/13-bad-week.md."u8.ToArray(), "text/plain");
    }
}
