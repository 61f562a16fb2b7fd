using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Reporting;
using Fundamentals.Notebooks.Documents;
using static Fundamentals.Cli.Tests.Reporting.Exports;

namespace Fundamentals.Cli.Tests.Reporting;

public sealed class TeamReportTests : IDisposable
{
    private const string Progress = "Who finished what";
    private const string Unjudged = "Work that couldn't be judged";

    private readonly Exports _exports = new();

    private readonly List<JsonObject> _cells =
    [
        NotebookText.Markdown("# Paid twice\n\n## Exercise 90.1: repair it"),
        QuestionText.Cell("q-lock", QuestionText.Of('B', "Redis", "The bank", "Nobody")),
        Code("paid", """{"guesses":["once","twice"],"answer":{"question":"How often?","choice":"twice"}}"""),
        Code("wait", """{"answer":{"question":"How long?","number":200,"tolerance":50,"unit":"ms"}}"""),
        Code("attack", """{"round":"Lose the lock"}"""),
        NotebookText.Markdown("## Going deeper\n\n### Exercise 90.2: fence it"),
    ];

    [Fact]
    public void Progress_NamesWhoFinishedWhoStartedAndWhoDidNot()
    {
        _exports.AddBook("Ann", solved: ["90.1"], rounds: [Tick("attack"), Tick("attack", "fixed")]);
        _exports.AddBook("Bob", solved: ["90.2"], rounds: []);
        _exports.AddBook("Cy");

        Assert.Equal(
            [
                "Paid twice (payout): 1 of 3 finished",
                "✔ Ann  solved 1 of 1 exercise, won 1 of 1 round, fixed 1",
                "Bob  solved 0 of 1 exercise, plus 1 optional, won 0 of 1 round",
                "Not started: Cy",
            ],
            Section(Progress));
    }

    [Fact]
    public void Progress_ExercisesThatEarnedAnEarlierTick_StillFinishTheChapter()
    {
        _cells[0] = NotebookText.Markdown("# Consensus\n\n## Exercise 7.9: a new one");
        _exports.AddBook("Ann", solved: ["7.1"]);

        Assert.Contains("✔ Ann  solved 0 of 1 exercise, finished in an earlier edition", Section(Progress));
    }

    [Fact]
    public void Progress_WithoutExercises_TakesEveryRound()
    {
        _cells[0] = Code("opener", """{"round":"Open"}""");
        _exports.AddBook("Ann", rounds: [Tick("opener"), Tick("attack")]);
        _exports.AddBook("Bob", rounds: [Tick("attack")]);

        Assert.Equal(["✔ Ann  won 2 of 2 rounds", "Bob  won 1 of 2 rounds"], Section(Progress).Skip(1));
    }

    [Fact]
    public void Questions_CountTheFirstPickOfThoseWhoAnsweredTheseOptions()
    {
        var revision = new QuizQuestion("q-lock", ["A. Redis", "B. The bank", "C. Nobody"], Right: 1).Revision;
        _exports.AddBook("Ann", answers: [Picks(revision, 2, 1)]);
        _exports.AddBook("Bob", answers: [Picks(revision, 1)]);
        _exports.AddBook("Cy", answers: [Picks("earlier", 0)]);

        Assert.Equal(
            ["1 of 2 in payout: Question 1. Which one?", "1 said: C. Nobody", "Answer: B. The bank"],
            Section("Questions"));
        Assert.Equal(["payout", "Question q-lock: 1 answered", "1 said: option 1"], Section(Unjudged));
    }

    [Fact]
    public void Predictions_AreRankedByHowManyMissedThem()
    {
        _exports.AddBook("Ann", cells: [Guess("paid", "How often? Once."), Guess("wait", "How long? 1,000 ms")]);
        _exports.AddBook("Bob", cells: [Guess("paid", "How often? twice"), Guess("moved", "How long? 1000")]);
        _exports.AddBook("Cy", cells: [Guess("paid", ""), Guess("wait", "How long? about 250 ms")]);

        Assert.Equal(
            [
                "2 of 3 in payout: How long?", "2 said: 1,000 ms", "Answer: 200 ms",
                "1 of 2 in payout: How often?", "1 said: once", "Answer: twice",
            ],
            Section("Predictions"));
    }

    [Fact]
    public void Predictions_TwoCellsThatAskTheSame_DoNotShareAGuess()
    {
        _cells.Add(
            Code("again", """{"guesses":["once","twice"],"answer":{"question":"How often?","choice":"once"}}"""));
        _exports.AddBook("Ann", cells: [Guess("paid", "How often? twice")]);

        Assert.Empty(Section("Predictions"));
    }

    [Fact]
    public void Rounds_CountThoseWhoStartedTheChapterInABookThatSavesThem()
    {
        _exports.AddBook("Ann", rounds: [Tick("attack")]);
        _exports.AddBook("Bob", cells: [Guess("explanation:attack", "")], rounds: []);
        _exports.AddBook("Cy", rounds: []);
        _exports.AddBook("Di", solved: ["90.1"], rounds: null);

        Assert.Equal(["1 of 2 in payout: Lose the lock"], Section("Rounds"));
    }

    [Fact]
    public void Misses_BeyondTheTopFive_AreListedOnRequest()
    {
        _cells.InsertRange(1, Enumerable.Range(1, 6).Select(number => Code($"r{number}", """{"round":"Win"}""")));
        _exports.AddBook("Ann", solved: ["90.1"], rounds: []);

        Assert.Equal(["Add --all to see 2 more."], Section("Rounds").Skip(TeamReport.MostMissed));
        Assert.Equal(7, Section("Rounds", listsAll: true).Count);
    }

    [Fact]
    public void WorkInAnUnknownNotebook_IsListed()
    {
        object[] ticks = [Tick("race", page: "outage.html")];
        _exports.AddBook("Ann", solved: ["our/fix"], cells: [Guess("run", "Safe? no", "outage.html")], rounds: ticks);
        _exports.AddBook("Bob", solved: ["our/fix"], rounds: ticks);

        Assert.Equal(
            [
                "Exercise our/fix: solved by Ann, Bob",
                "outage", "Round race: won by Ann, Bob", "Prediction run: 1 answered", "1 said: Safe? no",
            ],
            Section(Unjudged));
    }

    [Fact]
    public void TextFromAnExport_CannotAddALineOrControlTheTerminal()
    {
        _exports.AddBook("Ann", solved: ["\e[2J"], cells: [Guess("paid", "[red]<b>\nSkipped files")]);

        Assert.Equal(
            [
                @"Exercise \u001b[2J: solved by Ann",
                "payout", "Prediction paid: 1 answered", @"1 said: [red]<b>\u000aSkipped files",
            ],
            Section(Unjudged));
    }

    public void Dispose() => _exports.Dispose();

    private static object Picks(string revision, params int[] picks) =>
        new { page = "payout.html", key = "q-lock", revision, picks };

    private static JsonObject Code(string id, string metadata)
    {
        var cell = NotebookText.Code("Run()");
        cell["id"] = id;
        cell["metadata"] = JsonNode.Parse(metadata);
        return cell;
    }

    private List<string> Section(string heading, bool listsAll = false)
    {
        var json = NotebookText.Of([.. _cells.Select(cell => cell.DeepClone().AsObject())]);
        var lesson = new Chapter(NotebookDocument.Parse(json, "payout.ipynb"));
        var team = Team.Read(_exports.Folder.Path, TestContext.Current.CancellationToken);
        using var output = new StringWriter { NewLine = "\n" };
        new TeamReport(team, [lesson]) { ListsAll = listsAll }.WriteTo(output);
        var lines = output.ToString().Split('\n')
            .SkipWhile(line => !line.StartsWith(heading, StringComparison.Ordinal));
        return [.. lines.Skip(1).TakeWhile(line => line != "").Select(line => line.Trim())];
    }
}
