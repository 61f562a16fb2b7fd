using System.Text.Json.Nodes;
using Chapters.Tests.SavedWork;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Editor;

/// <summary>Every action of the extension that replaces work, activated twice at once.</summary>
[Trait("Runs", "InFull")]
public sealed class ReplacingTests
{
    private const string Chapter = "00-start-here.ipynb", Kept = "00-start-here-mine.ipynb";
    private const string Edit = "MyTypo";
    private const string StartOverKey = "F6", UndoKey = "F7", RestoreKey = "F8";

    /// <summary>Its first chapter lacks today's exercise.</summary>
    private const string EarlierRelease = "88bc5118";

    [Fact]
    public async Task EarlierChapter_ThroughEachReplacementTwiceAtOnce_KeepsItsCodeAndAnswers()
    {
        await using var server = new CodeServer { IsTrusted = true };
        var window = await OpenEarlierChapterAsync(server);
        var answers = AnswersOf(server, Chapter);
        await TypeEditAsync(window, "#!import");

        await PressTwiceAsync(window, RestoreKey, "original isn't available");
        Assert.True(IsEdited(Load(server, Chapter)));

        await PressTwiceAsync(window, StartOverKey, "as new");
        Assert.False(IsEdited(Load(server, Chapter)));
        Assert.Null(AnswersOf(server, Chapter));
        await PressTwiceAsync(window, UndoKey, "Your version is back");
        Assert.True(IsEdited(Load(server, Chapter)));
        Assert.Equal(answers, AnswersOf(server, Chapter));

        await window.PressAtAsync(Edit, "Control+Enter");
        await ClickTwiceAsync(window.Button("Use the New Version"));
        await window.Page.GetByText($"Yours is kept as {Kept}").First.WaitForAsync();
        await window.OpenFileAsync(Kept);
        await window.WaitForKernelAsync();
        await PressTwiceAsync(window, StartOverKey, "your kept version");

        Assert.True(IsEdited(Load(server, Kept)));
        Assert.Equal(answers, AnswersOf(server, Kept));
        Assert.Single(Directory.GetFiles(server.Workspace, "*-mine*"));
    }

    [Fact]
    public async Task ExerciseThatAnEarlierChapterLacks_ClickedTwice_AsksOnceAndKeepsTheChapter()
    {
        await using var server = new CodeServer { IsTrusted = true };
        var window = await OpenEarlierChapterAsync(server);
        var answers = AnswersOf(server, Chapter);
        await TypeEditAsync(window, "#!import");
        await window.Row("00 Start here").Locator(".collapsible").ClickAsync();

        await window.Row("make the replicas agree").DblClickAsync();
        await ClickTwiceAsync(window.Button("Use the New Version"));

        await window.Text.Locator("h3", new() { HasText = "make the replicas agree" }).WaitForAsync();
        await Expect(window.Button("Use the New Version")).ToHaveCountAsync(0);
        Assert.True(IsEdited(Load(server, Kept)));
        Assert.Equal(answers, AnswersOf(server, Kept));
        Assert.Single(Directory.GetFiles(server.Workspace, "*-mine*"));
    }

    [Fact]
    public async Task RestoreThisCell_ClickedTwiceAfterAnUpgrade_UsesTheChaptersOwnEditionOnce()
    {
        const string code = "sim.Faults.Heal(";
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        var sources = SourcesOf(Load(server, Chapter));
        var window = await server.OpenAsync(Chapter);
        await window.Row("Continue").WaitForAsync();
        await TypeEditAsync(window, code);
        await window.Page.Keyboard.PressAsync("Escape");
        await window.Page.Keyboard.PressAsync("ArrowDown");
        await window.Page.Keyboard.PressAsync("Delete");
        await window.SavedAsync(Chapter, saved => saved.Cells.Length < sources.Count);
        Upgrade(server, code, "sim.Faults.HealInTheNextRelease(");
        await window.Page.ReloadAsync();
        await window.WaitForKernelAsync();
        await (await window.ScrollToAsync(window.Line(Edit), direction: -1)).ClickAsync();
        var restore = window.Page.Locator(".code-cell-row.focused").GetByLabel("Restore This Cell");

        await ClickTwiceAsync(restore);
        Assert.True(IsEdited(await window.SavedAsync(Chapter, saved => saved.Cells.Length >= sources.Count)));

        await ClickTwiceAsync(restore);
        Assert.Equal(sources, SourcesOf(await window.SavedAsync(Chapter, saved => !IsEdited(saved))));
        await ClickTwiceAsync(window.Button("Undo").First);
        await window.SavedAsync(Chapter, IsEdited);
    }

    private static async Task<EditorWindow> OpenEarlierChapterAsync(CodeServer server)
    {
        await server.InstallAsync();
        var earlier = Release.ReadFile(EarlierRelease, $"workspace/{Chapter}");
        File.WriteAllText(Path.Combine(server.Workspace, Chapter), earlier);
        File.Copy(Release.PathOf($"{EarlierRelease}.answers.json"), Path.Combine(server.Workspace, ".answers.json"));
        Assert.NotNull(AnswersOf(server, Chapter));
        server.BindKeys(
            (StartOverKey, "fundamentals.startOver"),
            (UndoKey, "fundamentals.undoStartOver"),
            (RestoreKey, "fundamentals.restoreCell"));
        var window = await server.OpenAsync(Chapter);
        await window.Row("Continue").WaitForAsync();
        return window;
    }

    /// <summary>Gives the installed extension another edition of the chapter.</summary>
    private static void Upgrade(CodeServer server, string oldCode, string newCode)
    {
        var edition = (string)Load(server, Chapter).Metadata["course"]!["edition"]!;
        foreach (var name in (string[])["course.json", $"originals/{Chapter}"])
        {
            var path = Path.Combine(server.Extension, name);
            File.WriteAllText(path, File.ReadAllText(path).Edit(edition, "next").Edit(oldCode, newCode));
        }
    }

    private static async Task TypeEditAsync(EditorWindow window, string line)
    {
        await window.PressAtAsync(line, "End");
        await window.Page.Keyboard.InsertTextAsync($"\n{Edit}();");
        await window.SavedAsync(Chapter, IsEdited);
    }

    private static async Task PressTwiceAsync(EditorWindow window, string key, string expectedMessage)
    {
        await window.Page.Keyboard.PressAsync(key);
        await window.Page.Keyboard.PressAsync(key);
        await window.Page.Locator(".notification-toast", new() { HasText = expectedMessage }).First.WaitForAsync();
    }

    // With a real mouse, a slow machine could finish the first click's action before the second.
    private static async Task ClickTwiceAsync(ILocator button) =>
        await button.EvaluateAsync("button => { button.click(); button.click(); }");

    private static NotebookDocument Load(CodeServer server, string name) =>
        NotebookDocument.Load(Path.Combine(server.Workspace, name));

    private static string? AnswersOf(CodeServer server, string name)
    {
        var answers = JsonNode.Parse(File.ReadAllText(Path.Combine(server.Workspace, ".answers.json")))!;
        return answers["notebooks"]![name]?.ToJsonString();
    }

    private static List<string> SourcesOf(NotebookDocument notebook) => [.. notebook.Cells.Select(cell => cell.Source)];

    private static bool IsEdited(NotebookDocument notebook) => notebook.Cells.Any(cell => cell.Source.Contains(Edit));
}
