using System.ComponentModel;

namespace Fundamentals.Labs;

/// <summary>Reads an installed program's version.</summary>
internal static class ProgramVersion
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Returns the version that ends the first line of <c>--version</c>, or null if there is none.</summary>
    public static Version? Of(string file)
    {
        try
        {
            using var process = FixedEnvironment.StartTool(file, "--version");
            if (!process.WaitForExit(Timeout))
            {
                process.Kill(entireProcessTree: true);
                return null;
            }

            var lastWord = process.StandardOutput.ReadLine()?.Split(' ')[^1];
            return Version.TryParse(lastWord, out var version) ? version : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}
