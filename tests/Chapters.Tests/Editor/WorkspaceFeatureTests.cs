using System.IO.Compression;
using System.Text.Json.Nodes;
using Chapters.Tests.SavedWork;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>Finding your way around a workspace in a real VS Code, and recovering from mistakes.</summary>
[Trait("Runs", "InFull")]
public sealed class WorkspaceFeatureTests
{
    private const string FirstChapter = "00-start-here.ipynb";

    private static readonly LocatorWaitForOptions Attached = new() { State = WaitForSelectorState.Attached };

    /// <summary>Gets the releases to try today, with the verdict on the first guess in their saved answers.</summary>
    /// <remarks>The front end's tests open every release's answers in each run.</remarks>
    public static TheoryData<string, string> ReleasedVerdicts => Rotation.Includes(FirstChapter)
        ? [("ebbf8e6a", "Correct."), ("909d16e1", "Not quite."), ("88bc5118", "Not quite."),
            ("878e7b8f", "Not quite."), ("2550597c", "Not quite."), ("a88ec3be", "Not quite."),
            ("94960a2d", "Not quite."), ("30c6a4aa", "Not quite."), ("e9afb741", "Not quite.")]
        : [("e9afb741", "Not quite.")];

    [Theory]
    [MemberData(nameof(ReleasedVerdicts))]
    public async Task ReleasedChapter_ThroughRestoringUndoingAndRenaming_KeepsTheReadersWork(string commit, string verdict)
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var (path, answers) = (Path.Combine(server.Workspace, FirstChapter), Path.Combine(server.Workspace, ".answers.json"));
        var original = File.ReadAllText(path);
        using var release = Release.Unpack(commit);
        File.Copy(release[$"workspace/{FirstChapter}"], path, overwrite: true);
        File.Copy(Release.PathOf($"{commit}.answers.json"), answers);
        var window = await server.OpenAsync(FirstChapter);
        // Releases since 94960a2d have only the second of these predictions.
        var prediction = window.Text.Locator("course-text:is([data-key=first-failure-why], [data-key=heal-why])")
            .GetByText(verdict).First;
        await window.TrustAsync(" \n// Mine.");
        await window.Text.Locator(".option[aria-pressed=true]").First.WaitForAsync(Attached);
        await window.SavedAsync(FirstChapter, IsEdited);

        await window.CommandAsync("Course: Restore This Cell");
        // The newest release's chapter is today's until that changes.
        if (EditionOf(release.Read($"workspace/{FirstChapter}")) == EditionOf(original))
        {
            await window.SavedAsync(FirstChapter, notebook => !IsEdited(notebook));
            await window.Button("Undo").ClickAsync();
        }
        else
        {
            await window.Page.GetByText("from an earlier version of the course").First.WaitForAsync();
        }

        await window.SavedAsync(FirstChapter, IsEdited);

        await window.CommandAsync("Course: Start This Chapter Over");
        await window.Text.Locator("course-text[data-key=heal-predict] .ask button").First.WaitForAsync(Attached);
        await window.Page.GetByText("The chapter is as new").First.WaitForAsync();
        Assert.Equal(original, File.ReadAllText(path));
        await window.CommandAsync("Course: Start This Chapter Over");
        await window.Page.GetByText("already as new").First.WaitForAsync();
        await window.CommandAsync("Course: Undo Starting Over");
        await window.Page.GetByText("Your version is back").First.WaitForAsync();
        await window.CommandAsync("Course: Undo Starting Over");
        await window.Page.GetByText("nothing to undo").First.WaitForAsync();
        await prediction.WaitForAsync(Attached);
        await window.SavedAsync(FirstChapter, IsEdited);

        await window.CommandAsync("View: Show Explorer");
        await window.Row(FirstChapter).ClickAsync();
        await window.Page.Keyboard.PressAsync("F2");
        await window.Page.Locator(".explorer-item input").FillAsync("mine.ipynb");
        await window.Page.Keyboard.PressAsync("Enter");
        await window.UntilAsync(() => File.ReadAllText(answers).Contains("mine.ipynb"));
        await window.Page.Locator(".tab.active", new() { HasText = "mine.ipynb" }).WaitForAsync();
        await prediction.WaitForAsync(Attached);

        static bool IsEdited(NotebookDocument notebook) => notebook.Cells.Any(cell => cell.Source.Contains("// Mine."));

        static string? EditionOf(string json) => (string?)JsonNode.Parse(json)!["metadata"]!["course"]?["edition"];
    }

    [Theory]
    [MemberData(nameof(Releases.WithRounds), MemberType = typeof(Releases))]
    public async Task ReleasedAnswers_WithARoundThatWasWonAndFixed_ShowBothTicks(string commit)
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        File.Copy(Release.PathOf($"{commit}.answers.json"), Path.Combine(server.Workspace, ".answers.json"));
        var window = await server.OpenAsync(FirstChapter);
        await window.Row("Continue").WaitForAsync();

        var panel = await window.ScrollToAsync(window.Text.Locator("control-panel", new() { HasText = "Ann's book vanish" }));

        await panel.Locator(".earlier").GetByText("won and fixed").WaitForAsync();
    }

    [Fact]
    public async Task Chapter_WhenSteppedThrough_ShowsResultsDefinitionsAndWholeExplanations()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync(FirstChapter);
        await window.TrustAsync();

        await window.PressAtAsync("sim.Faults.Partition(", "Shift+Enter");
        var picture = window.Text.Locator("diagram-view:has(img[alt^='Bob reads the cart after'])");
        await window.UntilAsync(async () => await picture.BoundingBoxAsync() is { Y: > 90 and < 400 });
        await window.PressAtAsync("DrawCart(", "F12", -1);
        await window.Line("Diagram DrawCart").WaitForAsync();
        await window.PressAtAsync("Diagram DrawCart", "F12", -1);
        await window.Line("class Diagram").WaitForAsync();
        await window.Page.Keyboard.TypeAsync("x");
        await window.Page.GetByText("read-only editor").First.WaitForAsync(Attached);

        await window.OpenFileAsync("09-byzantine.ipynb");
        var guess = window.Text.Locator(".ask button", new() { HasText = "only OpenAndReseal" });
        await (await window.ScrollToAsync(guess)).ClickAsync();
        var saved = await window.SavedAsync("09-byzantine.ipynb",
            notebook => !notebook.Cells.First(cell => cell.Metadata.ContainsKey("answer")).Outputs.IsEmpty);
        Assert.Single(saved.Cells, cell => cell.Metadata.ContainsKey("answer") && !cell.Outputs.IsEmpty);
    }

    [Fact]
    public async Task CourseView_KeepsThePlaceUntilTheCorePathEnds_AndOffersANewerChapter()
    {
        const string models = "04-consistency-models.ipynb";
        await using var server = new CodeServer();
        await server.InstallAsync();
        // As in a window's first seconds, VS Code reports no changes to files.
        var settings = Path.Combine(server.Workspace, ".vscode", "settings.json");
        File.WriteAllText(settings, """{ "files.watcherExclude": { "**": true }, "files.autoSave": "afterDelay" }""");
        var progress = ProgressFile.In(server.Workspace);
        progress.MarkSolved(Chapter04.ReadYourWrites.Id);
        using var release = Release.Unpack("88bc5118");
        File.Copy(release[$"workspace/{FirstChapter}"], Path.Combine(server.Workspace, FirstChapter), overwrite: true);
        File.Copy(Release.PathOf("88bc5118.answers.json"), Path.Combine(server.Workspace, ".answers.json"));
        var window = await server.OpenAsync(models);
        await window.Row("Consistency models, 0 of 1 solved").WaitForAsync();
        await window.TrustAsync();
        await window.Row("Continue").Filter(new() { HasText = "Consistency models" }).WaitForAsync();

        progress.MarkSolved(Chapter04.RepairStickySession.Id);

        await window.Row("1 of 1 solved, read on").Locator(".codicon-pass-filled").WaitForAsync();
        await LeaveInTheMiddleAndContinueAsync(window);
        await window.ScrollToAsync(window.Text.Locator("h2", new() { HasText = "Going deeper" }));
        await window.Row("Go back").WaitForAsync();
        await Assertions.Expect(window.Row("read on")).ToHaveCountAsync(0);
        await window.Row("Consistency models, 1 of 1 solved").Locator(".monaco-tl-twistie").ClickAsync();
        var optionalExercises = window.Row("0 of 1 solved, optional").And(window.Page.Locator("[aria-level='4']"));
        await optionalExercises.First.WaitForAsync();
        await window.Row("05 Time, clocks").Filter(new() { HasText = "optional" }).WaitForAsync();
        await window.Row("Continue").ClickAsync();
        // The window reads the newest frame, so this chapter's has to exist before the next one opens.
        await window.Text.Locator("h1", new() { HasText = "Failure modes" }).WaitForAsync(Attached);

        await SwitchToTheNewFirstChapterAsync(window);
        Assert.Equal(
            File.ReadAllText(release[$"workspace/{FirstChapter}"]),
            File.ReadAllText(Path.Combine(server.Workspace, "00-start-here-mine.ipynb")));
    }

    [Fact]
    public async Task Continue_AfterTheChapterWasClosedBehindAnotherNotebook_KeepsThePlace()
    {
        const string code = "sim.Faults.Partition(";
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync(FirstChapter);
        await window.Row("Continue").WaitForAsync();
        await (await window.ScrollToAsync(window.Line(code))).ClickAsync();
        await window.CommandAsync("View: Keep Editor");
        await window.CommandAsync("Course: New Notebook");
        await window.Line("record Order").ClickAsync();
        await window.CommandAsync("View: Close All Editors");
        await window.Line("record Order").WaitForAsync(new() { State = WaitForSelectorState.Hidden });

        await window.Row("Continue").ClickAsync();

        var selectedCell = window.Page.Locator(".code-cell-row.focused", new() { HasText = code });
        await window.UntilAsync(async () => await selectedCell.BoundingBoxAsync() is { Y: > 0 and < 800 });
    }

    [Fact]
    public async Task Chapter_ThatAReleaseKeptAsMine_OpensWithItsAnswersAndKernel()
    {
        await using var server = new CodeServer();
        var token = TestContext.Current.CancellationToken;
        await server.InstallAsync();
        await ZipFile.ExtractToDirectoryAsync(Release.PathOf("878e7b8f.kept.zip"), server.Workspace, token);
        var window = await server.OpenAsync(FirstChapter);
        await window.TrustAsync();
        await window.CommandAsync("View: Close All Editors");

        await window.Row("00 Start here").Locator(".collapsible").ClickAsync();
        await window.Row("Your earlier version").ClickAsync();

        await window.Page.Locator(".tab.active", new() { HasText = "00-start-here-mine" }).WaitForAsync();
        await window.Text.Locator("[data-key=first-failure-why]").GetByText("Not quite.").WaitForAsync(Attached);
        await window.WaitForKernelAsync();
    }

    [Fact]
    public async Task EarlierChapter_ThatUsesARemovedType_SaysWhyAndOffersTheNewVersion()
    {
        const string removedType = "SpaceTimeChart";
        await using var server = new CodeServer();
        await server.InstallAsync();
        var chapter = Path.Combine(server.Workspace, FirstChapter);
        var current = NotebookDocument.Load(chapter).Cells.Select(cell => cell.Source).ToList();
        File.WriteAllText(chapter, Release.ReadFile("a566b0b", $"workspace/{FirstChapter}"));
        var earlier = NotebookDocument.Load(chapter).Cells.Select(cell => cell.Source).ToList();
        var window = await server.OpenAsync(FirstChapter);
        await window.TrustAsync();

        await window.PressAtAsync(removedType, "Control+Enter");
        await window.Text.GetByText("from an earlier version of the course").WaitForAsync(Attached);
        await window.Button("Use the New Version").ClickAsync();

        await window.Page.GetByText("Yours is kept as 00-start-here-mine.ipynb").First.WaitForAsync();
        Assert.Equal(current, NotebookDocument.Load(chapter).Cells.Select(cell => cell.Source));
        var kept = NotebookDocument.Load(Path.Combine(server.Workspace, "00-start-here-mine.ipynb"));
        Assert.Equal(earlier, kept.Cells.Select(cell => cell.Source));
    }

    [Fact]
    public async Task OwnNotebooksAndTickets_NeedNoSetup()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync(FirstChapter);
        await window.TrustAsync();

        await FollowTheLinksToATicketAsync(window);
        await RunANewNotebookAsync(window);
        await RunAndSaveABlankNotebookAsync(window, server);
        await RunATicketsTestsAsync(window, server);
    }

    private static async Task FollowTheLinksToATicketAsync(EditorWindow window)
    {
        var routeLink = window.Text.GetByRole(AriaRole.Link, new() { Name = "fix the shop" }).First;
        await (await window.ScrollToAsync(routeLink)).ClickAsync();
        await window.Text.GetByRole(AriaRole.Link, new() { Name = "charged twice" }).First.ClickAsync();
        await window.Text.Locator("details:not([open])", new() { HasText = "Idempotency-Key" }).First.WaitForAsync();
    }

    private static async Task RunANewNotebookAsync(EditorWindow window)
    {
        await window.CommandAsync("View: Close All Editors");
        await window.CommandAsync("Course: New Notebook");
        await window.Line("record Order").ClickAsync();
        await window.WaitForKernelAsync();
        await window.Page.Keyboard.PressAsync("Control+Enter");
        await window.Text.Locator("[role=status]", new() { HasText = "placed twice" }).WaitForAsync(Attached);
        await window.Text.Locator("img[alt^='The failing run']").WaitForAsync(Attached);
    }

    private static async Task RunAndSaveABlankNotebookAsync(EditorWindow window, CodeServer server)
    {
        const string name = "Untitled-1.ipynb";
        var page = window.Page;
        await window.CommandAsync("View: Close All Editors");
        await window.CommandAsync("New Jupyter Notebook");
        await page.Locator(".cell-status-item", new() { HasText = "Python" }).WaitForAsync();
        await window.RunInsteadAsync(page.Locator(".notebookOverlay .view-line").Last, "new Simulation(1)");
        await window.Text.GetByText("#!import \"setup.csx\"").WaitForAsync();
        await window.RunInsteadAsync(window.Line("new Simulation"), "6 * 7");
        await window.Text.GetByText("42").WaitForAsync();

        await page.Keyboard.PressAsync("Control+s");
        await window.Button("OK").And(page.Locator(".quick-input-widget *")).ClickAsync();
        await window.UntilAsync(() => File.Exists(Path.Combine(server.Workspace, name)));
        var saved = await window.SavedAsync(name, notebook => notebook.Cells is [{ Outputs: [ResultOutput] }]);
        Assert.Equal("fundamentals-csharp", (string?)saved.Metadata["kernelspec"]!["name"]);
        saved.RequireCSharp();
    }

    private static async Task RunATicketsTestsAsync(EditorWindow window, CodeServer server)
    {
        await window.CommandAsync("Focus on Course View");
        await window.Row("Part 1").ClickAsync();
        await window.Row("Part 2").ClickAsync();
        await window.Row("Fix the shop").Locator(".monaco-tl-twistie").ClickAsync();
        await ClickTheTestButtonAsync(window, "charged twice", expectedFilter: "*Ticket01");
        await window.UntilAsync(() => Directory.Exists(Path.Combine(server.Workspace, "shop", "Incidents", "obj")));
        await window.CommandAsync("Terminal: Kill All Terminals");
        await window.Row("charged twice").ClickAsync();
        await window.Page.Keyboard.PressAsync("End");
        await ClickTheTestButtonAsync(window, "bad week", expectedFilter: "*BadWeek");
    }

    private static async Task ClickTheTestButtonAsync(EditorWindow window, string ticket, string expectedFilter)
    {
        await window.Row(ticket).HoverAsync();
        await window.Row(ticket).GetByRole(AriaRole.Button, new() { Name = "Run Ticket's Tests" }).ClickAsync();
        await window.Page.Locator(".xterm-rows", new() { HasText = expectedFilter }).WaitForAsync();
    }

    private static async Task LeaveInTheMiddleAndContinueAsync(EditorWindow window)
    {
        var heading = await window.ScrollToAsync(window.Text.Locator("h2", new() { HasText = "4. " }).First);
        await window.OpenFileAsync("solutions/03-pacelc.ipynb");
        await window.Text.Locator("h1", new() { HasText = "Solutions" }).WaitForAsync();
        // The payload would open the chapter again.
        await window.Page.GotoAsync(window.Page.Url.Split("&payload=")[0]);

        await window.Row("Continue").Filter(new() { HasText = "04 Consistency models" }).ClickAsync();

        // The place is the start of the first visible cell, so the heading can be a little lower than it was.
        await window.UntilAsync(async () => await heading.BoundingBoxAsync() is { Y: > 100 and < 1500 });
        await window.Row("read on").WaitForAsync();
    }

    private static async Task SwitchToTheNewFirstChapterAsync(EditorWindow window)
    {
        const string exercise = "make the replicas agree";
        await window.Row("00 Start here").Locator(".collapsible").ClickAsync();
        await window.Row(exercise).ClickAsync();
        await window.Button("Use the New Version").ClickAsync();
        await window.Row("Your earlier version").WaitForAsync();
        var heading = window.Text.Locator("h3", new() { HasText = exercise });
        await window.UntilAsync(async () => await heading.BoundingBoxAsync() is { Y: > 100 and < 700 });

        await window.Row("Your earlier version").ClickAsync();
        await window.Text.Locator("[data-key=first-failure-why]").GetByText("Not quite.").WaitForAsync(Attached);
    }
}
