namespace Chapters.Tests.Compatibility;

/// <summary>No library loses a public member or renames a parameter, according to the .NET SDK's ApiCompat.</summary>
[Collection(Release4e19bcd.Collection)]
public sealed class ReleasedApiTests(Release4e19bcd release)
{
    [Fact]
    public async Task Libraries_ComparedWithTheRelease_KeepEveryPublicMember()
    {
        var released = Directory.GetFiles(release.ApiFolder);

        var (exitCode, report) = await ApiCompat.CompareAsync(released, released.Select(ApiCompat.CurrentBuildOf));

        Assert.Equal(6, released.Length);
        Assert.True(exitCode == 0, report);
    }

    // Going back to the release would remove members, so the reversed comparison shows that the check can fail.
    [Fact]
    public async Task Comparison_WhenAMemberIsMissing_FailsAndNamesIt()
    {
        var released = Path.Combine(release.ApiFolder, "Fundamentals.dll");

        var (exitCode, report) = await ApiCompat.CompareAsync([ApiCompat.CurrentBuildOf(released)], [released]);

        Assert.NotEqual(0, exitCode);
        Assert.Contains("Fundamentals.Serving.Server.QueueCapacity", report, StringComparison.Ordinal);
    }
}
