using Chapters.Tests.SavedWork;
using Fundamentals.Book.Review;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;

namespace Chapters.Tests.Lessons;

public sealed class LessonCommandTests : IDisposable
{
    private const string Lesson = "team/outages/payout.ipynb";

    private readonly LessonWorkspace _workspace = new();

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Verify_TheTemplateInASubfolderAndTheExample_Pass()
    {
        await _workspace.RunAsync("new-lesson", "team/outages/payout");
        var example = Book.PathOf("extras/lock-lost-in-a-failover.ipynb");

        var (exitCode, output, error) = await _workspace.RunAsync("verify", Lesson, example);

        Assert.True(exitCode == ExitCodes.Success, output + error);
        Assert.Contains("Repair payout", File.ReadAllText(_workspace[Lesson]));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Lesson_AmongTheFilesOfAnEarlierRelease_SurvivesTheUpgrade()
    {
        const string Copy = "workspace/extras/payout.ipynb";
        await _workspace.RunAsync("new-lesson", Lesson);
        var lesson = File.ReadAllText(_workspace[Lesson]);
        using var snapshot = Release.Unpack(Releases.Newest);
        snapshot.Write(Copy, lesson);
        var course = WorkspaceContents.Of(new Repository(Book.Root));

        new Workspace(snapshot["workspace"]).Update(course, [], TestContext.Current.CancellationToken);

        Assert.Equal(lesson, snapshot.Read(Copy));
        Assert.True(File.Exists(snapshot["workspace/extras/lock-lost-in-a-failover.ipynb"]));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Verify_MistakesOfAnAuthor_NamesEachOneAndItsCell()
    {
        const string Add = "orders.Add(save.OrderId)", AddOnce = $"if (orders is []) {Add}";
        await _workspace.RunAsync("new-lesson", Lesson);
        _workspace.Copy(
            Lesson,
            "design.ipynb",
            ("design", Add, $"{{ {AddOnce}; }}"),
            ("repair", Add, AddOnce),
            ("repair-text", "!orders.Contains(save.OrderId)", "true"));
        _workspace.Copy(
            Lesson,
            "text.ipynb",
            ("chart", "placed twice", "duplicated"),
            ("repair-text", "<summary>Hint", "<summary>Tip"),
            ("repair-text", "orders.Contains", "orders.Has"),
            ("q-check", "is right", "is wrong"),
            ("prediction", "**Predict.**", "**Predict:**"));
        _workspace.Copy(Lesson, "rule.ipynb", ("round", "orders.Count > 1", "orders.Count > 0"));

        var (exitCode, _, error) = await _workspace.RunAsync("verify", "design.ipynb", "text.ipynb", "rule.ipynb");

        Assert.Equal(ExitCodes.Differs, exitCode);
        Assert.Contains("design.ipynb, cell 3 (round): the round can't be won.", error);
        Assert.Contains("design.ipynb, cell 5 (repair): the exercise is solved as it stands", error);
        Assert.Contains("design.ipynb, cell 5 (repair): the solution fails", error);
        Assert.Contains("text.ipynb, cell 4 (chart): the page won't judge predictions", error);
        Assert.Contains("text.ipynb, cell 4 (chart): its choices get no buttons", error);
        Assert.Contains("rule.ipynb, cell 3 (round): a rule breaks without any fault", error);
        Assert.Contains("text.ipynb, cell 5 (repair): the text above it has no hint", error);
        Assert.Contains("text.ipynb, cell 5 (repair): the solution doesn't run", error);
        Assert.Contains("text.ipynb, text (q-check): the page shows the question", error);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData("10", null)]
    [InlineData("11", "the round can't be won")]
    [InlineData("1", "the round is won before the first move")]
    public async Task Verify_ARoundWithControls_TriesItsSettings(string goal, string? problem)
    {
        await _workspace.RunAsync("new-lesson", Lesson);
        var round = $$"""
            Interact(ui =>
            {
                var retries = ui.Slider("Retries", 1, 10, start: 1);
                ui.Goal("Retry enough.", isMet: retries >= {{goal}});
                return retries;
            });
            """;
        _workspace.Copy(Lesson, Lesson, ("design", "record Save", $"{round}\nrecord Save"));

        var (exitCode, output, error) = await _workspace.RunAsync("verify", Lesson);

        Assert.True(exitCode == (problem is null ? ExitCodes.Success : ExitCodes.Differs), output + error);
        Assert.Contains(problem ?? "", error);
    }

    [Theory]
    [Trait("Runs", "InCi")]
    [InlineData("mine", "already exists")]
    [InlineData("../elsewhere", "isn't in a workspace")]
    [InlineData("say \"hi\"", "can't name a lesson")]
    public async Task NewLesson_ABadName_WritesNothing(string name, string problem)
    {
        File.WriteAllText(_workspace["mine.ipynb"], "My work");

        var (exitCode, _, error) = await _workspace.RunAsync("new-lesson", name);

        Assert.Equal(ExitCodes.BadInput, exitCode);
        Assert.Contains(problem, error);
        Assert.Equal("My work", File.ReadAllText(_workspace["mine.ipynb"]));
    }

    [Fact]
    public void Questions_InAWorkspacesChapters_AreThoseOfTheCourse() => Assert.All(Book.Chapters, chapter =>
    {
        var published = Book.Load(chapter.Data);

        var mine = LearnerNotebook.From(published, chapter.Data, new WorkspaceLinks(new Dictionary<string, string>()));

        Assert.Equal(ChapterRecap.Of(published).Questions.Count, ChapterRecap.Of(mine).Questions.Count);
    });

    public void Dispose() => _workspace.Dispose();
}
