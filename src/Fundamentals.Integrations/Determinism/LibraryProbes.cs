using System.ComponentModel;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// The probes that the notebook host adds to a library as it loads. They mirror <see cref="SimulationProbes"/>, but
/// know the library's method instead of a cell's line. Not for direct use.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LibraryProbes
{
    /// <summary>Warns if simulated code has reached a use of the wall clock or unseeded randomness.</summary>
    /// <param name="value">The member's result or receiver, which is returned.</param>
    /// <param name="member">The member, such as <c>DateTime.Now</c> or <c>new Timer</c>.</param>
    /// <param name="method">The method that uses it, as "Namespace:Type.Method".</param>
    /// <param name="constructing">The object whose constructor that method is, if any.</param>
    /// <param name="isTracked">Whether the member is one of <see cref="SimulationProbes.TrackedLabels"/>.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Used<T>(T value, string member, string method, object? constructing, bool isTracked) =>
        isTracked || MayBeObserved(constructing)
            ? ProbeSite.InLibrary(method, constructing).Check(value, member)
            : value;

    /// <summary>Checks an argument, or notes it for the probe on the call's result.</summary>
    /// <inheritdoc cref="Used{T}(T, string, string, object, bool)"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Argument<T>(T value, string member, string method, object? constructing, bool isTracked)
    {
        if (isTracked || MayBeObserved(constructing))
            ProbeSite.InLibrary(method, constructing).CheckArgument(value, member, Seeds.LastDerived);
        return value;
    }

    /// <inheritdoc cref="Argument{T}(T, string, string, object, bool)"/>
    public static ReadOnlySpan<char> Argument(
        ReadOnlySpan<char> value, string member, string method, object? constructing, bool isTracked)
    {
        if (MayBeObserved(constructing))
            Argument<string>(value.ToString(), member, method, constructing, isTracked);
        return value;
    }

    /// <summary>Notes that the construction of a state machine has begun.</summary>
    public static void Constructing() => NodeConstruction.Begin();

    /// <summary>Starts watching an expression that may be a seed.</summary>
    public static int Mark() => Seeds.Mark();

    /// <summary>Ends a mark, and remembers whether the seed came from the wall clock or unseeded randomness.</summary>
    public static int Derived(int value, int mark)
    {
        Seeds.LastDerived = Seeds.Derive(mark, value);
        return value;
    }

    // Libraries have hot paths, so outside a simulation a probe should cost little more than this.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool MayBeObserved(object? constructing) =>
        ProbeSite.IsThreadObserved || constructing is IStateMachine;
}
