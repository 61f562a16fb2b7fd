using Fundamentals.Cli.Running;

namespace Fundamentals.Publishing.Pictures;

/// <summary>The browser that is present; none is downloaded.</summary>
internal static class ChromiumProgram
{
    /// <summary>The environment variable that may name it.</summary>
    public const string Variable = "FUNDAMENTALS_CHROMIUM";

    /// <summary>Finds it.</summary>
    /// <param name="named">The file that the user named, or null.</param>
    /// <exception cref="UserException">The file is not there, or none was named and none is found.</exception>
    public static string Find(string? named)
    {
        var (chosen, how) = named is not null ? (named, "--chromium") : (Environment.GetEnvironmentVariable(Variable), Variable);
        if (chosen is { Length: > 0 })
            return File.Exists(chosen) ? Path.GetFullPath(chosen) : throw new UserException($"{how} names {chosen}, which does not exist.");
        return InstalledChromium.Find()
            ?? throw new UserException($"No Chromium or Chrome is found to draw pictures with. Install one (on Debian and Ubuntu: apt-get install chromium), or name it with --chromium or {Variable}.");
    }
}
