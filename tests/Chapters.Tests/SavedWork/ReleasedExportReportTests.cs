using System.IO.Compression;
using Fundamentals.Cli.Reporting;
using Fundamentals.Cli.Running;
using static System.StringComparison;

namespace Chapters.Tests.SavedWork;

/// <summary>The team's report reads what each release exported, and judges it against today's course.</summary>
[Trait("Runs", "InCi")]
public sealed class ReleasedExportReportTests : IDisposable
{
    private static readonly Lazy<List<Chapter>> Course =
        new(() => Chapter.ReadAll(new Repository(Book.Root), lessons: [], Book.Root));

    private readonly TemporaryFolder _folder = new();

    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void BookExport_HasItsExercisesAndAnswers(string commit)
    {
        File.Copy(Release.PathOf($"{commit}.export.json"), _folder["Ann.json"]);
        var hasAnswers = Release.ReadSample(commit, "export")["answers"] is not null;

        var report = Report();

        Assert.Matches(@"\(00-start-here\).*\n +Ann .*plus 1 optional", report);
        Assert.Matches(@"\(1-unique-ids\).*\n +Ann +solved 1 of", report);
        Assert.Equal(hasAnswers, report.Contains("1 of 1 in 00-start-here: Question", Ordinal));
    }

    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void EditorExport_HasItsExercisesAndAnswers(string commit)
    {
        PackWorkspace(commit);
        var hasAnswers = File.Exists(Release.PathOf($"{commit}.answers.json"));

        var report = Report();

        Assert.Matches(@"\(00-start-here\).*\n +Ann .*plus 1 optional", report);
        Assert.Matches(@"\(1-unique-ids\).*\n +Ann +solved 2 of", report);
        Assert.Equal(hasAnswers, report.Contains("1 of 1 in 00-start-here: Question", Ordinal));
    }

    [Theory]
    [MemberData(nameof(Releases.WithRounds), MemberType = typeof(Releases))]
    public void BothExports_HaveTheRoundAndThePrediction(string commit)
    {
        PackWorkspace(commit);
        File.Copy(Release.PathOf($"{commit}.export.json"), _folder["Bob.json"]);

        var report = Report();

        Assert.Matches(@"Ann .*won 1 of \d rounds, fixed 1", report);
        Assert.Matches(@"Bob .*won 1 of \d rounds, fixed 1", report);
        Assert.Contains("1 of 2 in 00-start-here: What does Bob see after", report, Ordinal);
    }

    [Fact]
    public void RoundThatTheEpisodeSkips_IsMissedOnlyOnceSomeoneHasWonIt()
    {
        var chapter = Course.Value.First(each => each.Rounds.Any(each.EpisodeSkips));
        var skipped = chapter.Rounds.First(chapter.EpisodeSkips);
        Person[] people = [new("Ann"), new("Bob")];
        people[0].Open(chapter.Key);

        var before = Miss.OfRounds(chapter, people).ToList();
        people[1].Open(chapter.Key).Won.Add(skipped.Cell);

        Assert.Equal(chapter.Rounds.Count(round => !chapter.EpisodeSkips(round)), before.Count);
        Assert.Equal(before.Count + 1, Miss.OfRounds(chapter, people).Count());
    }

    public void Dispose() => _folder.Dispose();

    // An export is the workspace's files under one folder. The answers were captured apart from the rest.
    private void PackWorkspace(string commit)
    {
        const string Workspace = "workspace/";
        using var snapshot = ZipFile.OpenRead(Release.PathOf($"{commit}.zip"));
        using var export = ZipFile.Open(_folder["Ann.zip"], ZipArchiveMode.Create);
        foreach (var entry in snapshot.Entries.Where(entry => entry.FullName.StartsWith(Workspace, Ordinal)))
        {
            using var source = entry.Open();
            using var target = export.CreateEntry($"my-course/{entry.FullName[Workspace.Length..]}").Open();
            source.CopyTo(target);
        }

        var answers = Release.PathOf($"{commit}.answers.json");
        if (File.Exists(answers))
            export.CreateEntryFromFile(answers, "my-course/.answers.json");
    }

    private string Report()
    {
        var team = Team.Read(_folder.Path, TestContext.Current.CancellationToken);
        Assert.Empty(team.Skipped);
        using var output = new StringWriter { NewLine = "\n" };
        new TeamReport(team, Course.Value).WriteTo(output);
        return output.ToString();
    }
}
