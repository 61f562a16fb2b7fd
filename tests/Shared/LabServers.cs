namespace Fundamentals.Tests.Shared;

/// <summary>The servers that labs start as programs of their own.</summary>
internal static class LabServers
{
    /// <summary>Skips the test where none can be started.</summary>
    public static void Require() => Assert.SkipWhen(OperatingSystem.IsWindows(), "Servers are started on Linux and macOS only.");
}
