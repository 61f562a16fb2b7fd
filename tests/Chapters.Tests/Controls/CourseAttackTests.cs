using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Controls;

/// <summary>Edits the design behind each of the course's attacks, and checks the verdict that follows.</summary>
[Trait("Runs", "InFull")]
public sealed class CourseAttackTests
{
    public static TheoryData<string> Attacks => [.. CourseAttacks.All.Select(attack => attack.Name)];

    [Fact]
    public void EveryAttackOfTheCourse_IsListed()
    {
        var attacks =
            from path in Directory.GetFiles(Book.PathOf(""), "*.ipynb")
            from cell in NotebookDocument.Load(path).Cells
            where NotebookRunner.IsRunnable(cell) && cell.Source.Contains("NetworkAttack.Run(")
            select $"{Path.GetFileName(path)} {cell.Id}";

        Assert.Equal(attacks.Order(), CourseAttacks.All.Select(attack => attack.Name).Order());
    }

    [Theory]
    [MemberData(nameof(Attacks))]
    public async Task Verdict_IsGreenOnlyForTheFixesThatTheProseRecommends(string name)
    {
        var attack = CourseAttacks.All.Single(each => each.Name == name);
        using var chapter = new EditedChapter(attack);
        List<string> mistakes = [];

        var unedited = attack.HugeWait with { Replacement = attack.HugeWait.Find };
        await ExpectAsync([unedited, attack.HugeWait, .. attack.HalfFixes], "calm breakable");
        await ExpectAsync(attack.Faulty, "faulty breakable");
        await ExpectAsync(attack.AnswersNobody, "faulty breakable", "calm unclear");
        await ExpectAsync(attack.Fixes, "calm unbroken");

        Assert.True(mistakes is [], string.Join('\n', mistakes));

        async Task ExpectAsync(Change[] changes, params string[] allowed)
        {
            foreach (var change in changes)
            {
                var edited = await chapter.RunAsync(change);
                Assert.DoesNotContain("To click this picture", edited.Text);
                var verdict = await edited.JudgeAsync();
                var actual = $"{edited.Status} {verdict.Kind}";
                if (!allowed.Contains(actual))
                    mistakes.Add($"{change.Replacement}: {actual}. {edited.Finding} {verdict.Text}");
            }
        }
    }

    [Theory]
    [MemberData(nameof(Attacks))]
    public async Task Handles_AfterAnyOneClick_SitByTheirOwnArrows(string name)
    {
        var attack = CourseAttacks.All.Single(each => each.Name == name);
        using var chapter = new EditedChapter(attack);
        var calm = await chapter.RunAsync(attack.HugeWait with { Replacement = attack.HugeWait.Find });

        var mistakes = new ShownHandles(calm).Mistakes().ToList();
        foreach (var (text, pick) in calm.Offers)
        {
            var run = await calm.AddAsync(pick);
            mistakes.AddRange(new ShownHandles(run).Mistakes().Select(mistake => $"After {text}: {mistake}"));
        }

        Assert.True(mistakes is [], string.Join('\n', mistakes));
    }

    /// <summary>Runs an attack after the cells that only define things.</summary>
    private sealed class EditedChapter(CourseAttack attack) : IDisposable
    {
        private readonly CSharpSession _session =
            new(new SessionOptions { WorkingDirectory = Book.FolderOf(attack.Notebook), TakesClicks = true });

        private readonly List<Cell> _cells = [.. NotebookDocument.Load(Book.PathOf(attack.Notebook)).Cells];
        private int _firstToRun;

        public async Task<ShownAttack> RunAsync(Change change)
        {
            var changed = _cells.FindIndex(cell => cell.Id == change.Cell);
            var last = _cells.FindIndex(cell => cell.Id == attack.Cell);
            var cells = _cells.Index().Skip(Math.Min(_firstToRun, changed))
                .Where(cell => (cell.Index < last && IsDefinition(cell.Item)) || attack.Needs.Contains(cell.Item.Id));
            foreach (var (_, cell) in cells)
            {
                var result = await _session.RunAsync(SourceOf(cell), 1, _ => { }, TestContext.Current.CancellationToken);
                Assert.True(result.Succeeded, $"{cell.Id}: {result.Error?.Message}");
            }

            _firstToRun = changed;
            return await ShownAttack.RunAsync(_session, SourceOf(_cells[last]));

            string SourceOf(Cell cell) =>
                cell.Id == change.Cell ? cell.Source.Edit(change.Find, change.Replacement) : cell.Source;
        }

        public void Dispose() => _session.Dispose();

        private static bool IsDefinition(Cell cell) => NotebookRunner.IsRunnable(cell) && cell.Outputs.IsEmpty;
    }
}
