namespace Fundamentals.Browser;

/// <summary>
/// Tells whether a cell has failed because no browser can do what it asks for. .NET says so by the kind of the exception, and
/// so do libraries that know what they need.
/// </summary>
internal static class Unsupported
{
    /// <summary>Gives what cannot be had, as a sentence; null if the cell failed for another reason.</summary>
    /// <param name="failure">What the cell threw.</param>
    public static string? ReasonFor(Exception? failure) => failure switch
    {
        null => null,
        PlatformNotSupportedException => failure.Message,
        DllNotFoundException => $"It needs a native library: {failure.Message}",
        AggregateException several => several.InnerExceptions.Select(ReasonFor).FirstOrDefault(reason => reason is not null),
        _ => ReasonFor(failure.InnerException),
    };
}
