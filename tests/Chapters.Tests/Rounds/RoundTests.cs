using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Rounds;

/// <summary>Holds every round, including any new one, to the one meaning of green.</summary>
public sealed class RoundTests(ITestOutputHelper output)
{
    private const string Green = "unbroken";
    private const int ThoroughEffort = 10;

    // A round's text is the Markdown this close to its game.
    private const int NearbyCells = 3;

    public static TheoryData<string> All => [.. Round.All.Select(round => round.Name)];

    public static TheoryData<string> WithAFix =>
        [.. Round.All.Where(round => round.Fix is not []).Select(round => round.Name)];

    [Fact]
    public void EveryRound_NamesItsFixOrSaysThatItHasNone()
    {
        Assert.NotEmpty(Round.All);
        Assert.Empty(Round.All.Where(round => !round.SaysWhetherItHasAFix).Select(round => round.Name));
        Assert.All(Round.All, round => round.Apply(round.Fix));
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(All))]
    public async Task Original_IsBreakable_AndShowMeDrawsIt(string name)
    {
        using var session = new RoundSession(Round.Named(name));
        var game = await session.RunAsync(new Dictionary<string, string>());
        Assert.True(game is not null, session.Error);

        var verdict = await game.JudgeAsync();

        Assert.Equal("breakable", verdict.Kind);
        Assert.NotEmpty(verdict.Text);
        if (game.Attack is null)
            Assert.True((await game.ShowHarmAsync(verdict)).IsGoalMet);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(WithAFix))]
    public async Task Fix_IsGreenAlsoInAThoroughSearch_AndTheTextStatesWhatItAssumes(string name)
    {
        var round = Round.Named(name);
        using var session = new RoundSession(round);
        var game = await session.RunAsync(round.Apply(round.Fix));
        Assert.True(game is not null, session.Error);

        var verdict = await game.JudgeAsync();
        var thorough = await game.TryJudgeAsync(ThoroughEffort);

        Assert.True(verdict.Kind is Green, verdict.Text);
        Assert.True(thorough?.Kind is Green, thorough?.Text);
        if (verdict.Text.Contains("assume", StringComparison.Ordinal))
            Assert.Contains("assume", TextAround(round), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(WithAFix))]
    public async Task MutantOfTheFix_ThatAThoroughSearchBreaks_IsNotGreen(string name)
    {
        var round = Round.Named(name);
        var answer = round.Apply(round.Fix);
        using var session = new RoundSession(round);
        List<string> falseGreens = [];
        foreach (var (id, source) in answer)
        {
            var original = Book.Load(round.Notebook).Cells.Single(cell => cell.Id == id).Source;
            foreach (var mutant in Mutants.Of(source, original))
            {
                var game = await session.RunAsync(new Dictionary<string, string>(answer) { [id] = mutant.Source });
                var verdict = game is { HasFailed: false } ? await game.TryJudgeAsync(effort: 1) : null;
                output.WriteLine($"{verdict?.Kind ?? "error"}: {mutant.Change.ReplaceLineEndings(" ")}");
                var thorough = verdict?.Kind is Green ? await game!.TryJudgeAsync(ThoroughEffort) : verdict;
                if (verdict?.Kind is Green && thorough?.Kind is not Green)
                    falseGreens.Add($"{mutant.Change}: {thorough?.Text ?? "The thorough search gave no verdict."}");
            }
        }

        Assert.True(falseGreens is [], string.Join('\n', falseGreens));
    }

    [Fact]
    public void Mutants_OfAnAnswer_DropSwapOverlapChangeAndHoist()
    {
        const string Untouched = "int Other() => 7;\n";
        const string Answer = "async Task Run() { var n = 1; await A(); await B(); }";

        var sources = Mutants.Of(Untouched + Answer, Untouched).Select(mutant => mutant.Source).ToList();

        Assert.All(sources, source => Assert.StartsWith(Untouched, source));
        Assert.All(
            ["; ; await B();", "await B(); await A();", "WhenAll(A(), B())", "_ = A();", "n = 2", "var n = 1;\nasync"],
            change => Assert.Contains(sources, source => source.Contains(change, StringComparison.Ordinal)));
    }

    private static string TextAround(Round round)
    {
        var cells = Book.Load(round.Notebook).Cells.ToList();
        var first = Math.Max(0, cells.FindIndex(cell => cell.Id == round.Game.Id) - NearbyCells);
        var nearby = cells.Skip(first).Take((2 * NearbyCells) + 1);
        return string.Concat(nearby.Where(cell => !NotebookRunner.IsRunnable(cell)).Select(cell => cell.Source));
    }
}
