using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>The course in a real VS Code.</summary>
public sealed class ExtensionTests
{
    private const string FirstChapter = "00-start-here.ipynb", Cap = "02-cap.ipynb";

    private static readonly LocatorWaitForOptions Attached = new() { State = WaitForSelectorState.Attached };

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task FirstChapter_InANewProfile_IsReadableAndRunsOnceTrusted()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        server.KeepUnfolded(FirstChapter);
        var original = await File.ReadAllBytesAsync(Path.Combine(server.Workspace, FirstChapter), TestContext.Current.CancellationToken);
        var window = await server.OpenAsync(FirstChapter);

        await window.Text.GetByText("Restricted Mode").WaitForAsync();
        // Scrolling before the chapter has been folded could pass its first game.
        await window.Row("Continue").WaitForAsync();
        await window.ScrollToAsync(window.Page.Locator(".input-collapse-container:visible").First);
        await window.Row("Start here, 0 of 1 solved").WaitForAsync();
        await ExpectPictureUnderItsCellAsync(window);
        Assert.Empty(server.Engines);
        Assert.Equal(original, File.ReadAllBytes(Path.Combine(server.Workspace, FirstChapter)));

        await window.TrustAsync("\n// Mine.", direction: -1, waitsForFolding: false);
        await ExpectPictureUnderItsCellAsync(window);
        await PredictAndCloseAsync(window, server);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task FirstChapter_InAnOlderEditorThatAsksForTrust_RunsAfterOneClick()
    {
        await using var server = new CodeServer(CodeServer.Old);
        await server.InstallAsync();
        server.KeepUnfolded(FirstChapter);
        var window = await server.OpenAsync(FirstChapter);
        await window.Row("Start here, 0 of 1 solved").WaitForAsync();
        await window.WaitForKernelAsync();
        var untrustedTab = await window.Page.Locator(".tab.active").ElementHandleAsync();

        await window.Button("Yes, I trust the authors").ClickAsync();
        // The extension reopens the notebook a few seconds later, and an earlier guess wouldn't scroll to its result.
        await untrustedTab.WaitForElementStateAsync(ElementState.Hidden);
        await window.WaitForKernelAsync();

        await PredictAndCloseAsync(window, server);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Chapter_AfterTheCodeCommand_WorksAsInTheBook()
    {
        await using var server = new CodeServer();
        server.AddJupyterStandIn();
        string[] command = ["code", server.Workspace, "--editor", server.WriteCodeCommand()];
        await FailToOpenAsync(server.Workspace);
        Assert.Contains("code . tour.ipynb", await RunToolAsync(Book.Root, command));
        var secondTime = await RunToolAsync(Book.Root, command);
        Assert.DoesNotContain("Installing", secondTime);
        Assert.Contains("code .\n", secondTime);
        var window = await server.OpenAsync(Cap);
        await window.TrustAsync();

        await SolveAnExerciseAsync(window);
        await AnswerAQuestionAndReloadAsync(window);
        await (await window.ScrollToAsync(window.Page.Locator(".notebook-folded-hint:visible .codicon").Last)).ClickAsync();
        await PredictANumberAsync(window);
        await window.Page.ReloadAsync();
        await window.WaitForKernelAsync();
        await window.Text.GetByText("Close enough.").WaitForAsync(Attached);
        await window.CommandAsync("Notebook: Run All");
        await window.SavedAsync(Cap, notebook => notebook.Cells.All(cell => cell.Kind != CellKind.Code || cell.ExecutionCount > 0));
        await RunToolAsync(server.Workspace, "verify", Cap);
        await EditTheFirstChapterAsync(window);

        await window.CommandAsync("Course: Export My Work");
        await window.Page.GetByText("Your work is in").First.WaitForAsync();
        await using var archive = await ZipFile.OpenReadAsync(Path.Combine(server.Workspace, "my-course.zip"), TestContext.Current.CancellationToken);
        var names = archive.Entries.Select(entry => entry.FullName["my-course/".Length..]).ToHashSet();
        Assert.Subset(names, new HashSet<string> { Cap, ".answers.json", ".progress.json", ".fundamentals/workspace.json" });
        Assert.DoesNotContain(names, name => name.EndsWith(".dll", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task ChallengeLabAndOwnNotebook_EachRunTheirOwnWay()
    {
        const string lab = "labs/4-a-standby-that-lags.ipynb", own = "own.ipynb";
        await using var server = new CodeServer();
        await server.InstallAsync();
        var notebook = NotebookDocument.Parse(NotebookText.Of(NotebookText.Code("// Replace me.")), own)
            .WithMetadata("kernelspec", new JsonObject { ["name"] = ".net-csharp", ["language"] = "C#", ["display_name"] = "C#" });
        File.WriteAllText(Path.Combine(server.Workspace, own), notebook.ToJson());
        var window = await server.OpenAsync("challenges/1-unique-ids.ipynb");
        await window.TrustAsync("\nusing System.Text;");

        // Checking a stage runs the edited node first, and the report of its failure has a debugger.
        await (await window.ScrollToAsync(window.Line("throw new NotSolvedException"))).ClickAsync();
        await window.Page.Keyboard.PressAsync("Home");
        await window.Page.Keyboard.InsertTextAsync("return 1; // ");
        await (await window.ScrollToAsync(window.Line(".Check("))).ClickAsync();
        await window.Page.Keyboard.PressAsync("Control+Enter");
        await window.Text.Locator("failure-replay .controls").First.WaitForAsync(Attached);

        await window.OpenFileAsync(lab);
        await window.WaitForKernelAsync();
        await RunALabAsync(window, lab);

        await window.OpenFileAsync(own);
        await window.Page.Locator(".kernel-label:visible").ClickAsync();
        await window.Page.Locator(".quick-input-list .monaco-list-row", new() { HasText = "Distributed Systems Fundamentals" }).First.ClickAsync();
        await window.WaitForKernelAsync();
        await InterruptAnswerAndCrashAsync(window, server, own);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Controls_ThatCameWithTheFile_RunTheirCellFollowAnEditAndStop()
    {
        const string name = "controls.ipynb";
        await using var server = new CodeServer();
        await server.InstallAsync();
        var path = Path.Combine(server.Workspace, name);
        var cells = NotebookText.Of(
            NotebookText.Code("#!import \"setup.csx\""),
            NotebookText.Code("int Share(int n) => 12 / n;"),
            NotebookText.Code("""
                Interact(ui =>
                {
                    var share = Share(ui.Slider("People", 1, 4, start: 1));
                    ui.Outcome(share < 6 ? "hungry" : "fed", share < 6 ? OutcomeKind.Harm : OutcomeKind.Safe);
                    return $"{share} each";
                });
                """));
        var notebook = NotebookDocument.Parse(cells, path)
            .WithMetadata("kernelspec", NotebookDocument.Load(Book.PathOf(Cap)).Metadata["kernelspec"]!.DeepClone())
            .WithMetadata("mutations", new JsonObject());
        (await NotebookRunner.RunAsync(notebook, new(), TestContext.Current.CancellationToken)).Document.Save(path);
        var window = await server.OpenAsync(name);
        await window.TrustAsync(direction: -1, waitsForFolding: false);
        var panel = window.Text.Locator("control-panel");
        var slider = panel.GetByRole(AriaRole.Slider, new() { Name = "People" });

        await slider.PressAsync("ArrowRight");
        await panel.Locator("pre").GetByText("6 each").WaitForAsync();
        await panel.GetByRole(AriaRole.Button, new() { Name = "Outcome map" }).ClickAsync();
        await panel.Locator(".try-all").ClickAsync();
        await panel.Locator(".progress").GetByText("4 of 4 tried").WaitForAsync();
        Assert.Equal(2, await panel.Locator(".setting.harm").CountAsync());
        await window.LeaveOutputAsync(window.Line("int Share"));
        await window.RunInsteadAsync(window.Line("int Share"), "int Share(int n) { while (n == 4) { } return 30 / n; }");
        await panel.Locator("pre").GetByText("15 each").WaitForAsync();
        Assert.Equal(0, await panel.Locator(".setting.harm").CountAsync());
        await slider.PressAsync("ArrowRight");
        await panel.Locator("pre").GetByText("10 each").WaitForAsync();
        await slider.PressAsync("End");
        await panel.GetByRole(AriaRole.Button, new() { Name = "Stop" }).ClickAsync();
        await panel.GetByText("Stopped.").WaitForAsync();
        await slider.FillAsync("1");
        await panel.Locator("pre").GetByText("15 each").WaitForAsync();
    }

    private static async Task ExpectPictureUnderItsCellAsync(EditorWindow window)
    {
        var fold = window.Page.Locator(".input-collapse-container:visible", new() { HasText = "attack the shared cart" });
        var line = await window.ScrollToAsync(fold);
        var picture = window.Text.Locator("control-panel:visible", new() { HasText = "Make Bob miss a book" });
        await window.UntilAsync(async () => await picture.IsVisibleAsync()
            && (await picture.BoundingBoxAsync())?.Y - (await line.BoundingBoxAsync())?.Y is > 0 and < 120);
    }

    private static async Task PredictAndCloseAsync(EditorWindow window, CodeServer server)
    {
        var prediction = await window.ScrollToAsync(window.Text.Locator(".predict").First);
        Assert.Equal(1, (await prediction.InnerTextAsync()).Count('?'));
        Assert.DoesNotContain("VS Code", await window.Text.Locator("course-text[data-key=title]").TextContentAsync());
        await prediction.GetByRole(AriaRole.Button, new() { Name = "1 book" }).ClickAsync();

        var verdict = window.Text.GetByText("Correct.");
        var picture = window.Text.Locator("diagram-view:has(img[alt^='Bob reads the cart after']) .view");
        await ExpectResultInViewAsync(window, picture, verdict);
        await window.UntilAsync(async () => (await verdict.BoundingBoxAsync())?.Y - (await picture.BoundingBoxAsync())?.Y is > 0 and < 600);
        Assert.DoesNotContain("then open the explanation", await window.Text.Locator("[data-key=heal-why]").InnerTextAsync());
        var saved = await window.SavedAsync(FirstChapter, notebook => TextOf(notebook, "heal-run") != "");
        Assert.Equal(TextOf(NotebookDocument.Load(Book.PathOf(FirstChapter)), "heal-run"), TextOf(saved, "heal-run"));
        Assert.Contains("1 book", File.ReadAllText(Path.Combine(server.Workspace, ".answers.json")));
        await PredictAtTheBottomOfAShiftedFrameAsync(window);
        Assert.Single(server.Engines);
        await window.CommandAsync("View: Close All Editors");
        await window.UntilAsync(() => server.Engines is []);
    }

    // The experiment is below the window, and VS Code shifts the frame when the cells above the window shrink.
    private static async Task PredictAtTheBottomOfAShiftedFrameAsync(EditorWindow window)
    {
        await window.CommandAsync("Notebook: Clear All Outputs");
        await Assertions.Expect(window.Text.Locator("img[alt^='Bob reads the cart after']"))
            .ToHaveCountAsync(0, new() { Timeout = (float)Patience.Limit.TotalMilliseconds });
        var prediction = window.Text.Locator(".predict", new() { HasText = "no message is lost" });
        var guess = await window.ScrollToAsync(prediction.GetByRole(AriaRole.Button, new() { Name = "not always" }));
        await window.MoveToBottomAsync(guess);
        await guess.ClickAsync();

        // A folded cell has the same picture, and a busy editor can keep its hidden copy after the outputs are cleared.
        var picture = window.Text.Locator("diagram-view:has(img[alt^='left ends up with pears']) .view:visible");
        await ExpectResultInViewAsync(window, picture, window.Text.Locator("[data-key=race-why]").GetByText("Correct."));
    }

    private static async Task ExpectResultInViewAsync(EditorWindow window, ILocator result, ILocator verdict)
    {
        var view = (await window.Page.Locator(".cell-list-container:visible").BoundingBoxAsync())!;
        await verdict.WaitForAsync(Attached);
        await window.UntilAsync(async () => await result.BoundingBoxAsync() is { Y: < 300 } top && top.Y >= view.Y
            && await verdict.BoundingBoxAsync() is { } end && end.Y > top.Y && end.Y + end.Height < view.Y + view.Height);
    }

    private static async Task PredictANumberAsync(EditorWindow window)
    {
        var prediction = await window.ScrollToAsync(window.Text.Locator(".predict", new() { HasText = "percentage of the CP" }));
        await prediction.GetByRole(AriaRole.Button).ClickAsync();
        await window.AnswerAsync("percentage of the CP", "33");
        await window.Text.GetByText("Close enough.").WaitForAsync();

        var saved = await window.SavedAsync(Cap, notebook => TextOf(notebook, "serve-run") != "");
        Assert.Single(saved.Cells, cell => cell.Metadata.ContainsKey("answer") && !cell.Outputs.IsEmpty);

        // Scrolling on while the chart is still being drawn would pass it.
        await window.ScrollToAsync(window.Line("CompareSales(apSale"));
        var label = window.Text.Locator(".chart[data-drawn]", new() { HasText = "Stalest read" }).Locator(".xtick text").First;
        var light = await label.GetAttributeAsync("style");
        await window.CommandAsync("Preferences: Toggle between Light/Dark Themes");
        await Assertions.Expect(label).Not.ToHaveAttributeAsync("style", light!, new() { Timeout = (float)Patience.Limit.TotalMilliseconds });
    }

    private static async Task SolveAnExerciseAsync(EditorWindow window)
    {
        var help = await window.ScrollToAsync(window.Text.Locator("course-text", new() { HasText = "Ann buys in Paris at" }).Locator(".exercise-help"));
        await help.GetByRole(AriaRole.Button, new() { Name = "Hint" }).ClickAsync();
        await help.GetByText("Hint 1 of 3").WaitForAsync();
        await help.GetByRole(AriaRole.Button, new() { Name = "Show solution" }).ClickAsync();
        var solution = await help.Locator(".solution pre").InnerTextAsync();
        Assert.NotEqual(await ColorOf(help.Locator(".solution code")), await ColorOf(help.Locator(".solution .k").First));

        await window.RunInsteadAsync(await window.ScrollToAsync(window.Line("BreakHeartbeatStore.Check")), solution);
        await window.CommandAsync("Focus on Course View");
        await window.Row("The CAP theorem, 1 of 1 solved").Locator(".codicon-pass-filled").WaitForAsync();
        await window.Row("Continue").Filter(new() { HasText = "02 The CAP theorem" }).WaitForAsync();

        static Task<string> ColorOf(ILocator code) => code.EvaluateAsync<string>("code => getComputedStyle(code).color");
    }

    private static async Task AnswerAQuestionAndReloadAsync(EditorWindow window)
    {
        var question = await window.ScrollToAsync(window.Text.Locator(".question", new() { HasText = "Question 1." }).Locator(".options"));
        await question.Locator(".option").First.ClickAsync();
        await question.Locator(".feedback").First.WaitForAsync();

        await window.Page.ReloadAsync();
        await window.WaitForKernelAsync();
        await question.Locator(".option[aria-pressed=true]").WaitForAsync(Attached);
        Assert.False(await window.Text.Locator("h3", new() { HasText = "Exercise: merge" }).IsVisibleAsync());
    }

    private static async Task EditTheFirstChapterAsync(EditorWindow window)
    {
        var (page, keys) = (window.Page, window.Page.Keyboard);
        await window.CommandAsync("Focus on Course View");
        // The code command has copied the checkout's progress, so the row may have a tick.
        await window.Row("00 Start here,").ClickAsync();
        await (await window.ScrollToAsync(window.Line("void RetryingPrimary"))).ClickAsync();
        await keys.PressAsync("Control+End");
        await keys.TypeAsync("\nnew Simulation(1).");
        await page.Locator(".suggest-widget .monaco-list-row", new() { HasText = "AddNode" }).First.WaitForAsync();
        await keys.TypeAsync("RunFor(");
        await page.Locator(".parameter-hints-widget.visible", new() { HasText = "Must not be negative" }).WaitForAsync();
        await page.Locator(".squiggly-error").First.WaitForAsync(Attached);
        await keys.TypeAsync("1.Seconds);");
        await page.Locator(".view-line span", new() { HasText = "RunFor" }).Last.HoverAsync();
        var hover = page.Locator(".monaco-hover:not(.hidden)", new() { HasText = "virtual time" });
        Assert.Contains("virtual time", await hover.TextContentAsync(), StringComparison.Ordinal);
        await keys.InsertTextAsync("\nclass Clock : IStateMachine { public void Receive(INode node, Message message) => node.Note($\"{DateTime.Now}\"); }");
        await page.Locator(".squiggly-warning").First.WaitForAsync(Attached);
        await window.ScrollToAsync(window.Text.Locator(".course-stale").First);

        var routeLink = window.Text.GetByRole(AriaRole.Link, new() { Name = "5. Overload and retries" }).First;
        await (await window.ScrollToAsync(routeLink)).ClickAsync();
        await window.ScrollToAsync(window.Text.Locator("h2", new() { HasText = "5. Overload and retries" }), direction: 0);
    }

    private static async Task RunALabAsync(EditorWindow window, string lab)
    {
        var write = await window.ScrollToAsync(window.Line("Task WriteName"));
        await write.ClickAsync();
        await window.Page.Keyboard.PressAsync("Control+Enter");
        await window.Button("Run Them First").ClickAsync();
        var first = await window.SavedAsync(lab, notebook => TextOf(notebook, "calm-run") != "");
        Assert.DoesNotContain(first.Cells.SelectMany(cell => cell.Outputs), output => output is ErrorOutput);

        await (await window.ScrollToAsync(write)).ClickAsync();
        await window.Page.Keyboard.PressAsync("Control+Enter");
        var second = await window.SavedAsync(lab, notebook => CountOf(notebook, "calm-run") > CountOf(first, "calm-run"));
        Assert.Equal(CountOf(first, "calm-run") + 1, CountOf(second, "calm-run"));
    }

    private static async Task InterruptAnswerAndCrashAsync(EditorWindow window, CodeServer server, string own)
    {
        var others = server.Engines;
        await window.RunInsteadAsync(window.Line("Replace me"), """Console.WriteLine($"Hello, {Console.ReadLine()}"); while (true) { }""");
        await window.AnswerAsync("asks for input", "Ann");
        await window.Text.GetByText("Hello, Ann").WaitForAsync();
        await window.Page.GetByLabel("Interrupt").First.ClickAsync();
        await window.Text.GetByText("Interrupted").First.WaitForAsync();

        using (var engine = Process.GetProcessById(Assert.Single(server.Engines.Except(others))))
        {
            await window.RunInsteadAsync(window.Line("Hello,"), """Console.WriteLine("Spinning"); while (true) { }""");
            await window.Text.GetByText("Spinning").WaitForAsync();
            engine.Kill();
        }

        await window.Text.GetByText("Your edits are safe").WaitForAsync();
        await window.RunInsteadAsync(window.Line("Spinning"), """var shown = display("old"); shown.Update("new"); 6 * 7""");
        await window.SavedAsync(own, notebook => TextOf(notebook.Cells[0]) == "new 42");
    }

    // Like a command that is killed, this writes the workspace and never opens it.
    private static async Task FailToOpenAsync(string workspace)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var run = new ProgramRun("dotnet", [tool, "code", workspace, "--editor", "false"], Book.Root);
        var (_, output, error) = await run.EndAsync();
        Assert.Contains("Created your workspace", output);
        Assert.Contains("exited with code 1", error);
    }

    private static async Task<string> RunToolAsync(string folder, params string[] arguments)
    {
        using var run = new ProgramRun("dotnet", [Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll"), .. arguments], folder);
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
        return output;
    }

    private static int? CountOf(NotebookDocument notebook, string id) => notebook.Cells.Single(cell => cell.Id == id).ExecutionCount;

    private static string TextOf(NotebookDocument notebook, string id) => TextOf(notebook.Cells.Single(cell => cell.Id == id));

    private static string TextOf(Cell cell) => string.Join(' ', cell.Outputs.Select(output =>
        (output as ResultOutput)?.Data.Text ?? (output as DisplayOutput)?.Data.Text ?? $"{output}"));
}
