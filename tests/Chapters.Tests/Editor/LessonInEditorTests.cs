using Chapters.Tests.Controls;
using Chapters.Tests.Lessons;
using Fundamentals.Book.Lessons;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Editor;

[Trait("Runs", "InFull")]
public sealed class LessonInEditorTests
{
    private const string Title = "The order that was placed twice";

    // Publishing may have to build the browser's engine first.
    private static readonly TimeSpan PublishTimeout = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task Lesson_CopiedWithItsOutputsIntoASubfolder_HidesItsAnswersAndEarnsATick()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var lesson = await WriteAndRunAsync();
        Directory.CreateDirectory(Path.Combine(server.Workspace, "team"));
        lesson.Save(Path.Combine(server.Workspace, "team", "payout.ipynb"));
        var window = await server.OpenAsync(notebook: null);
        await window.Row($"{Title}, 0 of 1 solved").ClickAsync();
        await window.Page.Locator(".tab.active", new() { HasText = "payout" }).WaitForAsync();

        await window.ScrollToAsync(Button(window, "Show the explanation"));
        await Expect(window.Text.GetByText("A timeout doesn't tell")).ToBeHiddenAsync();
        var yes = await window.ScrollToAsync(Button(window, "Yes"));
        await window.ScrollToAsync(window.Text.GetByText("Run the cell above"));
        await Expect(window.Text.GetByText("Once a round trip")).ToBeHiddenAsync();
        await Expect(window.Text.Locator(".js-plotly-plot:visible")).ToHaveCountAsync(0);
        await (await window.ScrollToAsync(yes, direction: -1)).ClickAsync();
        await window.Text.Locator(".js-plotly-plot:visible").WaitForAsync();
        await window.ScrollToAsync(window.Text.GetByText("Once a round trip"));

        await SolveAsync(window, LessonExercise.In(lesson)[0].SolutionCode!);
        await window.Row($"{Title}, 1 of 1 solved").WaitForAsync();

        var panel = window.Text.Locator("control-panel");
        await window.ScrollToAsync(panel.Locator(".whole .on-arrow circle").Nth(1), direction: -1);
        await AttackedPayment.LoseResponseAsync(panel);
        await window.ScrollToAsync(window.Text.GetByText("A timeout doesn't tell"));
    }

    [Fact]
    public async Task NewLesson_SetUpWithoutJson_IsListedAndSavedWithItsMarkers()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync("00-start-here.ipynb");
        await window.TrustAsync();
        await window.CommandAsync("View: Close All Editors");
        await window.CommandAsync("Course: Present This Chapter");
        await window.Button("Present the Tour").WaitForAsync();

        await window.CommandAsync("Course: New Lesson");
        await window.AnswerAsync("Name the lesson", "payout");
        await window.Row($"{Title}, 0 of 1 solved").WaitForAsync();
        await (await window.ScrollToAsync(window.Line("record Save"))).ClickAsync();
        await window.CommandAsync("Course: Set Up This Cell");
        await Choice(window, "Prediction").ClickAsync();
        await window.AnswerAsync("two or more choices", "Once; Twice");
        await Choice(window, "Twice").ClickAsync();
        await window.AnswerAsync("Quote a few words", "orders: 2");
        await window.Page.GetByText("The cell is set up").First.WaitForAsync();

        var saved = await window.SavedAsync("payout.ipynb", lesson => lesson.Cells[3].Metadata["answer"] is not null);
        Assert.Equal("""["Once","Twice"]""", saved.Cells[3].Metadata["guesses"]!.ToJsonString());
        Assert.Equal("Twice", (string?)saved.Cells[3].Metadata["answer"]!["choice"]);
        Assert.True(Lesson.Is(saved));

        await (await window.ScrollToAsync(window.Text.GetByText("Ann ordered one book"), direction: -1)).ClickAsync();
        await window.CommandAsync("Course: Set Up This Cell");
        await Choice(window, "Question").ClickAsync();
        await window.SavedAsync("payout.ipynb", lesson => lesson.Cells[0].Id is ['q', '-', ..]);
    }

    [Fact]
    public async Task Present_WithALessonOpen_OpensItsOwnSlides()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var lesson = await WriteAndRunAsync();
        lesson.Save(Path.Combine(server.Workspace, "pay out.ipynb"));
        var window = await server.OpenAsync(notebook: null);
        await window.Row($"{Title}, 0 of 1 solved").ClickAsync();
        await window.Page.Locator(".tab.active", new() { HasText = "pay out" }).WaitForAsync();

        var opened = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        window.Page.Context.Request += (_, request) =>
        {
            if (request.Url.Split("/proxy/") is [_, var portAndPage])
                opened.TrySetResult(portAndPage);
        };

        await window.CommandAsync("Course: Present This Chapter");

        // code-server sends links to localhost through its proxy, under a host name that the book doesn't serve.
        var address = await opened.Task.WaitAsync(PublishTimeout, TestContext.Current.CancellationToken);
        Assert.EndsWith("/pay%20out.html?present", address);
        await window.Page.GotoAsync($"http://localhost:{address}");
        await window.Page.GetByText(Title).Filter(new() { Visible = true }).First.WaitForAsync();
    }

    private static async Task<NotebookDocument> WriteAndRunAsync()
    {
        using var author = new LessonWorkspace();
        await author.RunAsync("new-lesson", "payout");
        await author.RunAsync("verify", "payout.ipynb", "--keep", "run");
        return NotebookDocument.Load(author["run/payout.ipynb"]);
    }

    private static async Task SolveAsync(EditorWindow window, string solution)
    {
        var hint = await window.ScrollToAsync(Button(window, "Hint"));
        await Expect(window.Text.GetByText("have in common")).ToBeHiddenAsync();
        await Expect(window.Text.GetByText("Saving is now idempotent")).ToBeHiddenAsync();
        await hint.ClickAsync();
        await window.Text.GetByText("have in common").WaitForAsync();
        await Button(window, "Show solution").ClickAsync();
        await window.Text.GetByText("Saving is now idempotent").WaitForAsync();
        var stub = await window.ScrollToAsync(window.Line("void RepairedDatabase"));
        await window.LeaveOutputAsync(stub);
        await window.RunInsteadAsync(stub, solution);
    }

    private static ILocator Button(EditorWindow window, string name) =>
        window.Text.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static ILocator Choice(EditorWindow window, string label) =>
        window.Page.Locator(".quick-input-list .monaco-list-row", new() { HasText = label });
}
