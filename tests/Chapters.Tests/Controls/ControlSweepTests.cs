using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;
using Fundamentals.Simulator;

namespace Chapters.Tests.Controls;

/// <summary>Moves every control of the course to its ends, to seeded combinations and to its goal.</summary>
[Trait("Runs", "InFull")]
public sealed class ControlSweepTests
{
    private const int Combinations = 8;

    public static TheoryData<string> Chapters =>
    [
        .. Directory.GetFiles(Book.PathOf(""), "*.ipynb").Order(StringComparer.Ordinal)
            .Where(path => NotebookDocument.Load(path).Cells.Any(HasControls)).Select(path => Path.GetFileName(path)),
    ];

    [Theory]
    [MemberData(nameof(Chapters))]
    public async Task Controls_AtTheirEndsAndInCombination_NeverFailAndReachTheirGoal(string chapter)
    {
        var cells = NotebookDocument.Load(Book.PathOf(chapter)).Cells.Where(NotebookRunner.IsRunnable).ToList();
        using var session = new CSharpSession(new SessionOptions { WorkingDirectory = Book.FolderOf(chapter) });
        foreach (var cell in cells[..(cells.FindLastIndex(HasControls) + 1)])
        {
            List<CellOutput> outputs = [];
            var result = await session.RunAsync(cell.Source, 1, outputs.Add, TestContext.Current.CancellationToken);
            Assert.True(result.Succeeded, $"{cell.Id}: {result.Error?.Message}");
            foreach (var controls in ShownControls.In(session, outputs))
                await (controls.Attack is not null ? AttackAsync(cell, new(controls)) : SweepAsync(cell, controls));
        }
    }

    private static bool HasControls(Cell cell) =>
        cell.Outputs.OfType<DisplayOutput>().Any(output => ControlBundle.StateOf(output.Data) is not null);

    private static async Task AttackAsync(Cell cell, ShownAttack start)
    {
        Assert.True(start.Status is "calm", $"{cell.Id}: {start.Text}");
        foreach (var (text, pick) in start.Offers)
        {
            var attacked = await start.AddAsync(pick);
            Assert.False(attacked.Finding.Contains("didn't strike"), $"{cell.Id}: {text}");
            Assert.True(attacked.OpensOnMap || !start.OpensOnMap, $"{cell.Id} loses its map after {text}.");
        }

        var won = await start.ShowMeAsync();
        Assert.True(won.Status is "broken", $"{cell.Id} has a goal that no click reaches.");
        Assert.True(won.OpensOnMap || !start.OpensOnMap, $"{cell.Id} loses its map when it's won.");
    }

    private static async Task SweepAsync(Cell cell, ShownControls start)
    {
        Assert.False(start.HasFailed, $"{cell.Id}: {start.Text}");
        Assert.False(start.IsGoalMet == true, $"{cell.Id} meets its goal at the start.");
        var texts = new HashSet<string>(StringComparer.Ordinal);
        foreach (var positions in Settings(start.Inputs))
        {
            var moved = await start.MoveAsync(positions);
            Assert.False(moved.HasFailed, $"{cell.Id}: {moved.Text}");
            Assert.True(moved.OpensOnMap || !start.OpensOnMap, $"{cell.Id} loses its map: {moved.Text}");
            texts.Add(moved.Text[..moved.Text.LastIndexOf('\n')]);
        }

        Assert.True(texts.Count > 1, $"{cell.Id} shows the same whatever its controls say.");

        // A function that keeps state from one move to the next would show something else by now.
        Assert.Equal(start.Text, (await start.MoveAsync([])).Text);
        if (start.IsGoalMet is null)
            return;
        var solution = cell.Metadata["goal"] as JsonObject;
        Assert.True(solution is not null, $$"""{{cell.Id}} needs metadata such as "goal": { "Load": "50 requests/s" }.""");
        var solved = await start.SetAsync(solution.Select(value => (value.Key, $"{value.Value}")));
        Assert.True(solved.IsGoalMet, $"{cell.Id} doesn't reach its goal: {solved.Text}");
        Assert.True(solved.OpensOnMap || !start.OpensOnMap, $"{cell.Id} loses its map when it's won.");
    }

    private static KeyValuePair<string, string> At(ShownControls.Input input, int position) =>
        new(input.Name, input.Options[position]);

    private static IEnumerable<IEnumerable<KeyValuePair<string, string>>> Settings(IReadOnlyList<ShownControls.Input> inputs)
    {
        var random = new RandomStream(seed: 1, "controls");
        foreach (var input in inputs)
        {
            foreach (var end in new[] { 0, input.Options.Length - 1 }.Where(end => end != input.Start))
                yield return [At(input, end)];
        }

        yield return inputs.Select(input => At(input, 0));
        yield return inputs.Select(input => At(input, input.Options.Length - 1));
        for (var i = 0; i < Combinations; i++)
            yield return [.. inputs.Select(input => At(input, random.Next(input.Options.Length)))];
    }
}
