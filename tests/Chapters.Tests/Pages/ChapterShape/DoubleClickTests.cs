using System.Text.Json.Nodes;
using Chapters.Tests.Pages.Presenter;
using Microsoft.Playwright;
using static Chapters.Tests.Pages.ChapterShape.SampleChapter;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.ChapterShape;

/// <summary>Every action of the book that removes or replaces work, activated twice at once.</summary>
[Collection(SampleBook.Collection)]
public sealed class DoubleClickTests(SampleBook book)
{
    // There are two of most things, because the second click of a pair lands on the next one's button.
    private const string AddWork = """
        () => {
          const { store, page } = book.work;
          const { hash } = JSON.parse(document.querySelector("#page-data").textContent).cells[2];
          const base = { hash, code: "replicas > 5" };
          const alternatives = ["first", "second"].map((code) => ({ code, base, origin: "import" }));
          store.update(page, "enough", () => ({ edit: { code: "mine", base }, alternatives }));
          for (const order of [1, 2]) {
            const edit = { code: `own ${order}`, base: { hash: "", code: "" } };
            store.update(page, `added-${order}`, () => ({ edit, position: { after: "last", order } }));
            store.update(page, `gone-${order}`, () => ({ edit }));
          }
          const cards = ["q-read", "q-write"].map((key) => ({ key, step: 4, day: 1, answers: 3 }));
          store.saveSchedule(page, { added: 1, toggles: 0, cards });
          store.markSolved(["0.1"]);
        }
        """;

    private const string ListWork = """
        () => {
          const { store } = book.work;
          const code = [...store.cells("sample.html")].flatMap(([key, { edit, alternatives = [] }]) =>
            [...edit ? [`${key} runs ${edit.code}`] : [], ...alternatives.map(({ code }) => `${key} keeps ${code}`)]);
          const cards = store.schedule("sample.html")?.cards.map(({ key, step }) => `${key} at ${step}`) ?? [];
          return [...code, ...cards, ...store.solved].sort();
        }
        """;

    private const string ChooseTwice = """
        (input, json) => {
          for (const chosen of [new DataTransfer(), new DataTransfer()]) {
            chosen.items.add(new File([json], "work.json"));
            input.files = chosen.files;
            input.dispatchEvent(new Event("change"));
          }
        }
        """;

    public enum Twice
    {
        WithTheMouse,
        BeforeThePageUpdates,
    }

    public static TheoryData<Twice> Ways => [.. Enum.GetValues<Twice>()];

    public static MatrixTheoryData<string, Twice> DiscardingButtons => new(
        [
            "Undo changes to Cell 3", "Discard it", "Delete Your cell 2", "Delete",
            "Reset this page", "Reset exercise progress", "Start over: Quorums",
        ],
        Enum.GetValues<Twice>());

    [Theory]
    [MemberData(nameof(DiscardingButtons))]
    [Trait("Runs", "InFull")]
    public async Task Discarding_Twice_IsUndoneInOneStep(string name, Twice way)
    {
        var open = await OpenWithWorkAsync();
        var before = await WorkAsync(open);
        if (name.StartsWith("Start over", StringComparison.Ordinal))
            await open.GoAsync(new Uri(new Uri(book.Live), "review.html").AbsoluteUri);

        if (name.StartsWith("Reset", StringComparison.Ordinal))
            await ResetAsync(open, name, way);
        else
            await ActivateAsync(open.Button(name).First, way);

        Assert.NotEqual(before, await WorkAsync(open));
        await open.Page.Locator(".opener").ClickAsync();
        await Expect(open.Page.Locator(".discarded li")).ToHaveCountAsync(1);
        await ActivateAsync(open.Page.Locator(".discarded button"), way);
        Assert.Equal(before, await WorkAsync(open));
        Assert.Empty(open.Problems);
    }

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task ChoosingAndUndoing_Twice_EachHappenOnce(Twice way)
    {
        var open = await OpenWithWorkAsync();
        var versions = open.Page.Locator(".versions .saved-code");

        await ActivateAsync(open.Button("Use this version").First, way);
        await Expect(open.Code("enough")).ToHaveTextAsync("first");
        await Expect(versions).ToHaveTextAsync(["second", "mine"]);

        await ActivateAsync(open.Button("Discard it").First, way);
        await Expect(versions).ToHaveTextAsync(["mine"]);
        await ActivateAsync(open.Button("Bring it back"), way);
        await Expect(versions).ToHaveCountAsync(2);

        await open.Button("Discard it").First.ClickAsync();
        await open.Button("Discard it").ClickAsync();
        await open.Page.Locator(".opener").ClickAsync();
        await ActivateAsync(open.Page.Locator(".discarded button").First, way);
        await Expect(versions).ToHaveCountAsync(1);
    }

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Runs", "InFull")]
    public async Task TryingSharedCode_Twice_KeepEachVersionOnce(Twice way)
    {
        var open = await OpenWithWorkAsync();
        var before = await WorkAsync(open);
        await open.EditCellAsync("last", "shared");
        await open.Button("Share Cell 7").ClickAsync();
        var link = await open.Page.Locator(".share-link input").InputValueAsync();
        await open.EditCellAsync("last", "own");

        foreach (var ending in (string[])["Back to my work", "Keep a copy"])
        {
            await open.GoAsync(link);
            await ActivateAsync(open.Button("Try it"), way);
            await ActivateAsync(open.Button(ending), way);
        }

        Assert.Equal(["last keeps shared", "last runs own"], (await WorkAsync(open)).Except(before));
    }

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Runs", "InFull")]
    public async Task SettingCodeAside_Twice_KeepsItUnderItsCell(Twice way)
    {
        var chapter = Of(
            Markdown("# Aside"),
            Numbered(1, Cell("helper", "var one = 1;", output: null)),
            Numbered(2, Cell("fails", "throw new Exception($\"{one}\");", output: null)));
        var open = await book.OpenAsync(await book.PublishAsync($"aside-{way}", chapter));
        await open.EditCellAsync("helper", "var one = 2;");
        await open.Cell("fails").Locator(".run").ClickAsync();

        await ActivateAsync(open.Button("Set my code aside"), way);

        await Expect(open.Code("helper")).ToHaveTextAsync("var one = 1;");
        await Expect(open.Page.Locator(".saved-code")).ToHaveTextAsync(["var one = 2;"]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Importing_TwiceAtOnce_KeepsBothVersionsOnce()
    {
        var export = await (await OpenWithWorkAsync()).DownloadAsync("Export all work");
        var open = await book.OpenAsync(book.Live);
        await open.EditCellAsync("enough", "newer");
        var input = open.Page.Locator("#work input[type=file]");
        var json = await File.ReadAllTextAsync(export, TestContext.Current.CancellationToken);

        await input.EvaluateAsync(ChooseTwice, json);

        await Expect(open.Code("enough")).ToHaveTextAsync("newer");
        await Expect(open.Page.Locator(".versions .saved-code")).ToHaveTextAsync(["mine", "first", "second"]);
    }

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Runs", "InFull")]
    public async Task DeletingDamagedData_Twice_DownloadsOneCopyOfIt(Twice way)
    {
        var open = await book.OpenAsync(book.Live);
        await open.Page.EvaluateAsync("localStorage['work /book/sample.html last'] = '{ broken'");
        await open.ReopenAsync();
        await open.Page.EvaluateAsync("() => { window.asked = 0; window.confirm = () => ++window.asked > 0; }");

        var download = await open.Page.RunAndWaitForDownloadAsync(
            () => ActivateAsync(open.Button("Delete the damaged data"), way));

        var export = await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Contains("{ broken", export);
        Assert.Equal(1, await open.Page.EvaluateAsync<int>("window.asked"));
    }

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Runs", "InFull")]
    public async Task ClearingAnAnswer_Twice_BringsItBack(Twice way)
    {
        var open = await book.OpenAsync(book.Live);
        await open.Button("B. Read two.").ClickAsync();

        await ActivateAsync(open.Button("Clear my answer"), way);

        if (await open.Button("Bring back my answer").IsVisibleAsync())
            await open.Button("Bring back my answer").ClickAsync();
        await Expect(open.Button("B. Read two.")).ToHaveAttributeAsync("aria-pressed", "true");
    }

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Runs", "InFull")]
    public async Task UndoingAndStartingOverOnASlide_Twice_LeaveTheEditOnOffer(Twice way)
    {
        var address = await book.PublishAsync($"slide-{way}", SampleChapter.Text("No."));
        var open = await book.OpenAsync($"{address}?present");
        var edit = open.Cell("enough").Locator(".edit");
        await open.AtAsync("1.0");
        await open.NextUntilAsync(edit);
        await open.EditCellAsync("enough", "the fix");

        await ActivateAsync(open.Button("Undo changes to Cell 3"), way);
        await Expect(open.Code("enough")).ToHaveTextAsync("replicas > 5");
        await ActivateAsync(open.Button("Bring my changes back"), way);
        await Expect(open.Code("enough")).ToHaveTextAsync("the fix");

        await open.Button("Sections").ClickAsync();
        await open.Page.EvaluateAsync("() => { window.confirm = () => true; }");
        await ActivateAsync(open.Button("Start over"), way);
        await open.AtAsync("1.0");
        await open.NextUntilAsync(edit);
        await open.Button("Bring my changes back").ClickAsync();
        await Expect(open.Code("enough")).ToHaveTextAsync("the fix");
    }

    private static Task ActivateAsync(ILocator button, Twice way) => way == Twice.WithTheMouse
        ? button.DblClickAsync()
        : button.EvaluateAsync("button => { button.click(); button.click(); }");

    private static JsonObject Numbered(int number, JsonObject cell)
    {
        cell["execution_count"] = number;
        return cell;
    }

    private static Task<string[]> WorkAsync(OpenPage open) => open.Page.EvaluateAsync<string[]>(ListWork);

    private static async Task ResetAsync(OpenPage open, string name, Twice way)
    {
        await open.Page.EvaluateAsync("() => { window.confirm = () => true; }");
        await open.Page.Locator(".opener").ClickAsync();
        await ActivateAsync(open.Button(name), way);
        await Expect(open.Page.Locator("#work")).ToBeHiddenAsync();
        await open.ReadyAsync();
    }

    private async Task<OpenPage> OpenWithWorkAsync()
    {
        var open = await book.OpenAsync(book.Live, new() { ReducedMotion = ReducedMotion.Reduce });
        await open.Page.EvaluateAsync(AddWork);
        await Expect(open.Code("enough")).ToHaveTextAsync("mine");
        return open;
    }
}
