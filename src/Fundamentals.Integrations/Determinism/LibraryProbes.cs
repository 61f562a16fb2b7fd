using System.ComponentModel;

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
    public static T Used<T>(T value, string member, string method, object? constructing)
    {
        var site = ProbeSite.InLibrary(method, constructing);
        value = Tracking.Observe(value, member, site);
        if (!site.IsObserved)
            Seeds.TaintIfSource(member);
        else if (value is not null && !IsDefaultSource(member))
            site.Report(Hazards.Of(member, value));
        return value;
    }

    /// <summary>Starts a statement that may compute a seed.</summary>
    public static int Mark() => Seeds.HazardCount;

    /// <inheritdoc cref="SimulationProbes.Argument{T}(int, T, string, string, Type)"/>
    public static T Argument<T>(int mark, T value, string member, string method, object? constructing)
    {
        var site = ProbeSite.InLibrary(method, constructing);
        if (!Seeds.TryOffer(member, value, isTainted: mark != Seeds.HazardCount)
            && (site.IsObserved || Tracking.IsEmit(member)))
            site.Report(Hazards.OfArgument(member, value, site));
        return value;
    }

    /// <inheritdoc cref="SimulationProbes.Argument{T}(int, T, string, string, Type)"/>
    public static ReadOnlySpan<char> Argument(
        int mark, ReadOnlySpan<char> value, string member, string method, object? constructing)
    {
        if (ProbeSite.InLibrary(method, constructing).IsObserved)
            Argument<string>(mark, value.ToString(), member, method, constructing);
        return value;
    }

    // A library may keep one of these as a default that its caller replaces. If it uses it, the next probe says so.
    private static bool IsDefaultSource(string member) =>
        member is "TimeProvider.System" or "Random.Shared" or "new Random";
}
