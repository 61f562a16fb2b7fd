using Fundamentals.Charts;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>A property that a challenge's nodes must have.</summary>
/// <param name="Name">Its standard name, such as <c>Election Safety</c>.</param>
/// <param name="Statement">What it requires, such as <c>at most one leader per term</c>.</param>
internal sealed record Property(string Name, string Statement)
{
    public static Property NoExceptions { get; } = new("No exceptions", "a handler never throws");

    public static Property Termination { get; } = new("Termination", "every handler returns promptly");

    public static Property BoundedWork { get; } = new("Bounded work", "messages and timers don't multiply without limit");

    public static Property ValidReplies { get; } = new("Valid replies", "a reply has the type that the request calls for");

    public static Property Determinism { get; } = new("Determinism", "the same seed gives the same run");
}

/// <summary>How a run violated a property.</summary>
/// <param name="Property">The property.</param>
/// <param name="Evidence">What the tester observed, with node names, values and times.</param>
/// <param name="Advice">The usual causes, as complete sentences, without giving the solution away.</param>
internal sealed record Violation(Property Property, string Evidence, string Advice)
{
    /// <summary>Gets the nodes and clients to draw. By default, all of them.</summary>
    public IReadOnlyList<string>? Involved { get; init; }

    /// <summary>Gets which messages to draw. By default, all messages among <see cref="Involved"/>.</summary>
    public Func<Message, bool>? Relevant { get; init; }

    /// <summary>
    /// Gets the time at which the diagram starts. By default, it shows the last few dozen messages before the end.
    /// </summary>
    public TimeSpan? From { get; init; }

    /// <summary>Gets the time at which the diagram ends. By default, the end of the run.</summary>
    public TimeSpan? Until { get; init; }

    /// <summary>Gets a function that draws something other than a space-time diagram.</summary>
    public Func<Trace, Picture>? Draw { get; init; }

    /// <summary>Gets a value indicating whether the run is too expensive to repeat for shrinking.</summary>
    public bool IsRunaway { get; init; }
}

/// <summary>Ends a run. The violation itself is in <see cref="TestRun.Violation"/>.</summary>
internal sealed class ViolationException() : Exception("The tester found a violation.");
