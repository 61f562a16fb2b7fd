using Chapters.Tests.Pages;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;
using Assertions = Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>Whatever the reader edits and runs, a result equals that of a fresh run from top to bottom.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class FreshResultTests(LiveEngine engine)
{
    private const int FirstCell = 2;

    // The possible contents of consecutive cells. Any combination compiles, and # stands for a random digit.
    private static readonly string[][] Variants =
    [
        [
            "var items = new List<int> { # }; var total = #; int Score(long n) => -1; string Tag(object n) => \"none\"; total",
        ],
        [
            "class Rule { public int Apply(int n) => n + #; } items.Count",
            "class Rule { static int calls; public int Apply(int n) => n + ++calls; } total",
            "class Rule { public int Apply(int n) => n * #; } int Score(int n) => total += n; 0",
        ],
        [
            "var rule = new Rule(); var alias = items; Func<int> next = () => ++total; 1",
            "var rule = new Rule(); var alias = new List<int>(items); Func<int> next = () => items.Count; items.Add(#); 2",
            "using System.Globalization;\nvar rule = new Rule(); var alias = items; var next = () => #; items = [#]; 3",
        ],
        [
            "alias.Add(rule.Apply(#)); alias.Sum()",
            "next() + Score(#)",
            "var total = 10 * #; total",
            "static class More { public static int Sum(this List<int> all) => 100 + all.Count; } 4",
            "string Tag(int n) => \"number\"; items.Count",
        ],
        [
            "items.Add(next()); items.Count",
            "total += rule.Apply(#)",
            "alias.Sum()",
            "items.Clear(); Tag(#)",
        ],
        [
            "$\"{string.Join(',', items)} {items.Sum()} {total} {Tag(#)}\"",
            "$\"{string.Join(',', alias)} {next()} {rule.Apply(#)} {Score(#)}\"",
        ],
    ];

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Runs", "InFull")]
    public Task RandomEdits_GiveTheResultsOfAFreshRun(int seed) => EditAndCompareAsync(seed, steps: 30);

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task LaterCellsAndRemovedCode_LeaveNothingBehind()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        await TypeAsync(open, 2, "var kept = 1; var removed = 2;");
        await TypeAsync(open, 3, "using System.Numerics;\nEnvironment.SetEnvironmentVariable(\"MODE\", \"on\"); var later = 3;");
        await TypeAsync(open, 4, "$\"{new BigInteger(kept + removed + later)} {Environment.GetEnvironmentVariable(\"MODE\")}\"");
        Assert.Equal("6 on", await RunAsync(open, 4));

        await TypeAsync(open, 3, "using System.Numerics;");
        await TypeAsync(open, 2, "var kept = 1;");
        var errors = await RunAsync(open, 4);
        Assert.Contains("'removed' does not exist", errors);
        Assert.Contains("'later' does not exist", errors);

        await TypeAsync(open, 4, "$\"{new BigInteger(kept)} {Environment.GetEnvironmentVariable(\"MODE\") ?? \"unset\"}\"");
        Assert.Equal("1 unset", await RunAsync(open, 4));
        await TypeAsync(open, 2, "new BigInteger(1)");
        Assert.Contains("'BigInteger' could not be found", await RunAsync(open, 2));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task ChangingARaftRule_ChangesTheReplayedCounterexample()
    {
        var open = await engine.OpenBookAsync("07-consensus");
        var (rule, replay) = (await NumberAsync(open, "rule"), await NumberAsync(open, "accident"));
        await RunAsync(open, replay);
        var before = await open.Page.Locator($"#cell-{replay} > .outputs diagram-view").ElementHandleAsync();

        await TypeAsync(open, rule, "class SkipsLogCheck : RaftRules { public override int Majority(int members) => 1; }");
        await Assertions.Expect(open.Page.Locator($"#cell-{replay} .stale-notice")).ToBeVisibleAsync();
        await RunAsync(open, replay);

        Assert.StartsWith("Took", await open.Page.Locator($"#cell-{replay} .state").TextContentAsync());
        Assert.False(await before.EvaluateAsync<bool>("chart => chart.isConnected"));
        await Assertions.Expect(open.Page.Locator($"#cell-{replay} .stale-notice")).ToHaveCountAsync(0);
    }

    private async Task EditAndCompareAsync(int seed, int steps)
    {
        var random = new Random(seed);
        var open = await engine.OpenFrozenAsync("00-start-here");
        var cells = new string[Variants.Length];
        for (var index = 0; index < cells.Length; index++)
            await EditAsync(index);

        for (var step = 0; step < steps; step++)
        {
            if (random.Next(3) > 0)
                await EditAsync(random.Next(cells.Length));
            var target = Math.Max(random.Next(cells.Length), random.Next(cells.Length));

            var shown = await RunAsync(open, FirstCell + target);

            var context = $"Seed {seed}, step {step}:\n{string.Join('\n', cells[..(target + 1)])}\n";
            Assert.Equal(context + await RunFreshAsync(cells[..(target + 1)]), context + shown);
        }

        Task EditAsync(int index)
        {
            var variant = Variants[index][random.Next(Variants[index].Length)];
            return TypeAsync(open, FirstCell + index, cells[index] = variant.Replace("#", $"{random.Next(1, 10)}"));
        }
    }

    private static async Task<string?> RunFreshAsync(string[] cells)
    {
        using var session = new CSharpSession(new SessionOptions { WorkingDirectory = Book.FolderOf("setup.csx") });
        var outputs = new List<CellOutput>();
        foreach (var code in cells)
            Assert.Null((await session.RunAsync(code, 1, outputs.Add).WaitAsync(Patience.Limit)).Error);
        return outputs.OfType<ResultOutput>().Last().Data.Text?.Trim();
    }

    private static async Task<int> NumberAsync(OpenPage open, string key) =>
        int.Parse((await open.Page.Locator($".cell[data-key={key}]").GetAttributeAsync("id"))!["cell-".Length..]);

    private static async Task TypeAsync(OpenPage open, int cell, string code)
    {
        await open.Page.Locator($"#cell-{cell} .edit").DispatchEventAsync("click");
        await open.Page.Locator($"#cell-{cell} .cm-content").FillAsync(code);
        await Assertions.Expect(open.Page.Locator($"#cell-{cell} > .code code")).ToHaveTextAsync(code);
    }

    private static async Task<string> RunAsync(OpenPage open, int cell)
    {
        var button = open.Page.Locator($"#cell-{cell} .run");
        var outputs = open.Page.Locator($"#cell-{cell} > .outputs");

        // While an earlier run redraws this cell, its button would stop that.
        await Assertions.Expect(button).ToHaveTextAsync("Run");
        await button.DispatchEventAsync("click");
        await Assertions.Expect(button).ToHaveTextAsync("Run");
        await Assertions.Expect(outputs).Not.ToBeEmptyAsync();
        return (await outputs.TextContentAsync())!.Trim();
    }
}
