using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Markup;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Tests.Controls;

public sealed class InteractionTests(InteractionTests.SharedSession shared) : IClassFixture<InteractionTests.SharedSession>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Move_EachKindOfInput_CallsTheFunctionAndJudgesItsGoal()
    {
        var shown = await ShowAsync("""
            Interact(ui =>
            {
                var seconds = ui.Slider("Wait", 0, 0.35, start: 0.15, step: 0.1, unit: "s");
                var count = ui.Slider("Count", [1, 1000], start: 1000);
                var day = ui.Choice("Day", [DayOfWeek.Monday, DayOfWeek.Friday], start: DayOfWeek.Monday);
                ui.Goal("Turn it on.", ui.Toggle("On"));
                return $"{seconds} {count} {day}";
            });
            """);

        Assert.Equal(["0 s", "0.1 s", "0.15 s", "0.2 s", "0.3 s", "0.35 s"], OptionsOf(shown.Data, 0));
        Assert.Equal(
            "0.15 1000 Monday\nControls: Wait = 0.15 s, Count = 1,000, Day = Monday, On = off. Goal: Turn it on. Not reached yet.",
            shown.Data.Text);
        var moved = await MoveAsync(shown, ("Wait", "0.3 s"), ("Day", "Friday"), ("On", "on"));
        Assert.StartsWith("0.3 1000 Friday\n", moved.Text, StringComparison.Ordinal);
        Assert.True((bool)StateOf(moved)["goal"]!["isMet"]!);
    }

    [Theory]
    [InlineData("""ui.Slider("B", a, 10, start: 5)""", "5", "5")]
    [InlineData("""ui.Slider("B", 0, a * 1000, start: 0, step: 500, unit: "ms")""", "2,500 ms", "1000")]
    [InlineData("""ui.Slider("B", 1, a, start: 2)""", "2", "1")]
    [InlineData("""ui.Slider("B", Enumerable.Range(0, a + 1), start: 3)""", "3", "1")]
    [InlineData("""ui.Choice("B", new[] { "x", "y", "z" }[..a], start: "z")""", "y", "x")]
    public async Task Move_RangeDependsOnAnotherControl_KeepsTheNearestValue(string control, string label, string value)
    {
        var shown = await ShowAsync(
            $$"""Interact(ui => { var a = ui.Slider("A", 0, 5, start: 3); return {{control}}; });""");

        var moved = await MoveAsync(shown, ("A", "1"), ("B", label));

        Assert.Equal(value, moved.Text!.Split('\n')[0]);
    }

    [Theory]
    [InlineData("0.0, 1.0, start: 0.2", 11, "0 0.1 0.2")]
    [InlineData("0f, 0.05f, start: 0f", 51, "0 0.001 0.002")]
    [InlineData("0.0, 20.0, start: 0.0", 21, "0 1 2")]
    [InlineData("1, 5000, start: 200", 51, "1 100 200")]
    [InlineData("0, 1000, start: 0", 1001, "0 1 2")]
    [InlineData("1, 3, start: 4", 3, "1 2 3")]
    [InlineData("0.5, 0.5, start: 2", 1, "0.5")]
    public async Task Slider_WithoutAStep_HasRoundStopsInItsRange(string arguments, int count, string first)
    {
        var options =
            OptionsOf((await ShowAsync($"""Interact(ui => ui.Slider("X", {arguments}));""")).Data, 0).ToList();

        Assert.Equal((count, first), (options.Count, string.Join(' ', options.Take(3))));
    }

    [Fact]
    public async Task Order_OffersEveryOrderThatKeepsEachSequence_AndReturnsTheChosenOne()
    {
        var shown = await ShowAsync("""Interact(ui => string.Concat(ui.Order("Steps", ["a", "b"], ["X"])));""");

        var moved = await MoveAsync(shown, ("Steps", "a → X → b"));

        Assert.Equal(["a → b → X", "a → X → b", "X → a → b"], OptionsOf(shown.Data, 0));
        Assert.StartsWith("abX\n", shown.Data.Text, StringComparison.Ordinal);
        Assert.StartsWith("aXb\n", moved.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""["a"], ["a"]""", "a different name")]
    [InlineData("""["a → b"]""", "has no '→'")]
    [InlineData("""["a"], ["b"], ["c"], ["d"], ["e"], ["f"], ["g"]""", "more than 1000 orders")]
    public async Task Order_WithUnfitSteps_SaysWhatToChange(string sequences, string advice)
    {
        var shown = await ShowAsync($"""Interact(ui => ui.Order("Steps", {sequences}));""");

        Assert.Contains(advice, shown.Data.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_OptionsThatPrintTheSame_CanEachBeChosen()
    {
        var shown = await ShowAsync(
            """int[][] lists = [[1], [2]]; Interact(ui => ui.Choice("X", lists, lists[0])[0]);""");

        var moved = await MoveAsync(shown, ("X", OptionsOf(shown.Data, 0).Last()));

        Assert.StartsWith("2\n", moved.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_ForTheOutcomeOnly_NamesItUnlessTheRunFails()
    {
        var shown = await ShowAsync("""
            Interact(ui => { ui.Outcome("stale", OutcomeKind.Harm, "2 ms"); return 6 / ui.Slider("A", 0, 3, start: 1); });
            """);

        var state = StateOf(await MoveAsync(shown, (Interactions.OutcomeOnly, "")));

        Assert.Equal("""{"label":"stale","kind":"harm","detail":"2 ms"}""", state["outcome"]!.ToJsonString());
        Assert.Empty(ControlBundle.OutputsOf(state));
        Assert.Null(StateOf(await MoveAsync(shown, ("A", "0")))["outcome"]);
    }

    [Theory]
    [InlineData("a == 3 && b == 1", "Safe", "breakable", "“B” set to “1”")]
    [InlineData("a == 3 && b == 3", "Safe", "breakable", "")]
    [InlineData("b > a", "Safe", "unclear", "the 10 settings")]
    [InlineData("false", "Refused", "unclear", "the 10 settings")]
    [InlineData("false", "Harm", "breakable", "“ends”")]
    public async Task Move_ForAVerdict_TriesEverySetting(string isMet, string outcome, string kind, string text)
    {
        var shown = await ShowAsync($$"""
            Interact(ui =>
            {
                var a = ui.Slider("A", 0, 3, start: 1);
                var b = ui.Slider("B", 0, a, start: 0);
                ui.Outcome("ends", OutcomeKind.{{outcome}});
                ui.AttackGoal("Break it.", {{isMet}});
                return a;
            });
            """);

        var verdict = await JudgeAsync(shown);

        Assert.Equal(kind, $"{verdict["kind"]}");
        Assert.Contains(text, $"{verdict["text"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1_000, "breakable", "")]
    [InlineData(-1, "unclear", "a sample of 256")]
    public async Task Move_ForAVerdictOnALongSlider_SamplesItsEnds(int weakness, string kind, string text)
    {
        var shown = await ShowAsync($$"""
            Interact(ui => { ui.AttackGoal("Break it.", ui.Slider("A", 0, 1_000, 0) == {{weakness}}); return 1; });
            """);

        var verdict = await JudgeAsync(shown);

        Assert.Equal(kind, $"{verdict["kind"]}");
        Assert.Contains(text, $"{verdict["text"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_ResultIsAFunction_CallsItOnlyToShowIt()
    {
        var shown = await ShowAsync("""var drawings = 0; Interact(ui => () => $"drawing {++drawings}");""");

        await MoveAsync(shown, (Interactions.OutcomeOnly, ""));

        Assert.StartsWith("drawing 2\n", (await MoveAsync(shown)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_FunctionThrowsAfterItsGoal_HasNotReachedIt()
    {
        var shown = await ShowAsync("""Interact(ui => { ui.Goal("Win.", true); return 6 / ui.Slider("A", 0, 3, start: 1); });""");

        var failed = await MoveAsync(shown, ("A", "0"));

        Assert.False((bool)StateOf(failed)["goal"]!["isMet"]!);
        Assert.EndsWith("Not reached yet.", failed.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_FunctionThrows_ShowsTheErrorAndKeepsEveryControl()
    {
        var shown = await ShowAsync("""Interact(ui => 6 / ui.Slider("A", 0, 3, start: 1) + ui.Slider("B", 0, 3, start: 0));""");

        var failed = await MoveAsync(shown, ("A", "0"), ("B", "2"));

        Assert.True((bool)StateOf(failed)["hasFailed"]!);
        Assert.Matches(@"^DivideByZeroException.*\nControls: A = 0, B = 2\.$", failed.Text);
        Assert.StartsWith("5\n", (await MoveAsync(shown, ("A", "2"), ("B", "2"))).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Move_EndlessLoop_CanBeInterrupted()
    {
        using var interrupt = new CancellationTokenSource();
        AppContext.SetData(nameof(InteractionTests), new Action(interrupt.Cancel));
        var shown = await ShowAsync("""
            Interact(ui =>
            {
                if (!ui.Toggle("Spin"))
                    return "done";
                ((Action)AppContext.GetData("InteractionTests"))();
                while (true) { }
            });
            """);

        Assert.Null(await shared.Session.MoveAsync(shown.DisplayId!, new Dictionary<string, string> { ["Spin"] = "on" }, interrupt.Token));
        Assert.StartsWith("done\n", (await MoveAsync(shown)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Interact_PrintsAndDisplays_AreOneOutputWhoseTextStaysText()
    {
        var shown = await ShowAsync("""
            Interact(ui => { Console.WriteLine("<i>"); display(As.Html("<b>bold</b>")); return ui.Choice("\"><u>", ["<s>"], "<s>"); });
            """);

        var html = new OutputHtml(static html => html).Render(shown);
        Assert.Matches("^<control-panel data-state=\"[^\"<>]*\">.*&lt;i&gt;.*<b>bold</b>.*&lt;s&gt;", html.ReplaceLineEndings(""));
        Assert.Matches("&lt;i&gt;.*<b>bold</b>.*&lt;s&gt;", shown.Data.TextOf(MimeBundle.Html)!.ReplaceLineEndings(""));
    }

    [Fact]
    public async Task Render_NewerVersion_ShowsOnlyTheResult()
    {
        var shown = await ShowAsync("""Interact(ui => ui.Toggle("On"));""");
        StateOf(shown.Data)["version"] = 2;

        Assert.StartsWith("<pre class=\"value\">False", new OutputHtml(static html => html).Render(shown), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""ui => ui.Slider("X", 3, 1, start: 2)""", "its range is 3 to 1")]
    [InlineData("""ui => { while (true) ui.Outcome("fine", OutcomeKind.Safe); }""", "already 'fine'")]
    [InlineData("""ui => ui.Slider("X", 0, 1, start: double.NaN)""", "its range is 0 to 1")]
    [InlineData("""ui => ui.Slider("X", 1, 3, start: 1, step: 0)""", "positive step")]
    [InlineData("""ui => ui.Slider("X", int.MinValue, int.MaxValue, start: 1, step: 1)""", "at most 1000")]
    [InlineData("""ui => ui.Slider("X", Enumerable.InfiniteSequence(0, 1), start: 1)""", "1 to 1000 values")]
    [InlineData("""ui => ui.Choice("X", ["a", "b"], start: "c")""", "one of: a, b")]
    [InlineData("""ui => ui.Toggle("X") | ui.Toggle("X")""", "declared twice")]
    [InlineData("""ui => Task.FromResult(1)""", "can't await")]
    public async Task Interact_BadInput_SaysWhatIsWrong(string function, string problem)
    {
        var shown = await ShowAsync($"Interact({function});");

        Assert.True((bool)StateOf(shown.Data)["hasFailed"]!);
        Assert.Contains(problem, shown.Data.Text, StringComparison.Ordinal);
    }

    private static JsonObject StateOf(MimeBundle bundle) => ControlBundle.StateOf(bundle)!;

    private static IEnumerable<string> OptionsOf(MimeBundle bundle, int input) =>
        StateOf(bundle)["inputs"]![input]!["options"]!.AsArray().Select(option => $"{option}");

    private async Task<DisplayOutput> ShowAsync(string code)
    {
        List<CellOutput> outputs = [];
        await shared.Session.RunAsync(code, 1, outputs.Add, Token);
        return Assert.IsType<DisplayOutput>(Assert.Single(outputs));
    }

    private async Task<JsonNode> JudgeAsync(DisplayOutput shown) =>
        StateOf(await MoveAsync(shown, (Interactions.OutcomeOnly, ""), (" ", "")))["verdict"]!;

    private async Task<MimeBundle> MoveAsync(DisplayOutput shown, params (string Name, string Label)[] positions) =>
        (await shared.Session.MoveAsync(shown.DisplayId!, positions.ToDictionary(StringComparer.Ordinal), Token))!;

    public sealed class SharedSession : IDisposable
    {
        // The default is the current directory, which can be a folder that another test is about to delete.
        public CSharpSession Session { get; } = new(new SessionOptions { WorkingDirectory = Path.GetTempPath() });

        public void Dispose() => Session.Dispose();
    }
}
