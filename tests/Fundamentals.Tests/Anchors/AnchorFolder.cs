namespace Fundamentals.Tests.Anchors;

/// <summary>Numbers from outside that are not part of the project: recorded histories, and long tables.</summary>
internal static class AnchorFolder
{
    private const string Variable = "FUNDAMENTALS_ANCHORS";

    /// <summary>Finds a file or folder among the anchors, or null where it is absent.</summary>
    public static string? Find(string name)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } folder)
            return null;
        var path = Path.Combine(folder, name);
        return Path.Exists(path) ? path : null;
    }

    /// <summary>Skips the test where the file or folder is absent. In CI a skipped test is a failed one.</summary>
    public static string Require(string name)
    {
        var found = Find(name);
        if (found is null)
            Assert.Skip($"The optional test data '{name}' is missing. docs/testing.md says where to get it.");
        return found!;
    }
}
