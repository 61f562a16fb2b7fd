namespace Chapters.Tests.Compatibility;

/// <summary>No library loses a public member or renames a parameter, according to the .NET SDK's ApiCompat.</summary>
[Collection(Releases.Collection)]
public sealed class ReleasedApiTests(Releases releases)
{
    // The newest release has the members of the earlier ones, so it is enough for a pull request.
    public static TheoryData<string> Commits => Sweep.IsWhole ? [.. Releases.WithBook] : [Releases.Newest];

    [Theory]
    [MemberData(nameof(Commits))]
    [Trait("Runs", "InCi")]
    public async Task Libraries_ComparedWithTheRelease_KeepEveryPublicMember(string commit)
    {
        var released = Directory.GetFiles(releases[commit].ApiFolder);

        var (exitCode, report) = await ApiCompat.CompareAsync(released, ApiCompat.CurrentBuildsOf(released));

        Assert.Contains("Fundamentals.Exercises.dll", released.Select(Path.GetFileName));
        Assert.True(exitCode == 0, report);
    }

    // Going back to the release would remove members, so the reversed comparison shows that the check can fail.
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Comparison_WhenAMemberIsMissing_FailsAndNamesIt()
    {
        var released = Path.Combine(releases["4e19bcd"].ApiFolder, "Fundamentals.dll");

        var (exitCode, report) = await ApiCompat.CompareAsync(ApiCompat.CurrentBuildsOf(released), [released]);

        Assert.NotEqual(0, exitCode);
        Assert.Contains("Fundamentals.Serving.Server.QueueCapacity", report, StringComparison.Ordinal);
    }
}
