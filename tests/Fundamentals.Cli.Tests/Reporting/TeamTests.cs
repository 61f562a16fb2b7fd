using System.IO.Compression;
using System.Text;
using Fundamentals.Cli.Reporting;

namespace Fundamentals.Cli.Tests.Reporting;

public sealed class TeamTests : IDisposable
{
    private const string Start = """{"format":"distributed-systems-fundamentals-work",""";
    private const string Progress = """{"version":1,"solved":["2.4"]}""";

    private readonly Exports _exports = new();

    [Fact]
    public void Read_BookAndEditorExportsOfOneName_AreOnePerson()
    {
        _exports.AddBook("Ann", solved: ["1.5"]);
        _exports.AddEditor("ann", (".progress.json", Progress));

        var ann = Assert.Single(Read().People);

        Assert.Equal("Ann", ann.Name);
        Assert.Equal(["1.5", "2.4"], ann.Solved.Order());
    }

    [Theory]
    [InlineData("", "is empty")]
    [InlineData(Start, "invalid JSON in line 1")]
    [InlineData("[]", "isn't an export")]
    [InlineData("""{"version":1,"solved":[]}""", "isn't an export")]
    [InlineData(Start + """ "version":2}""", "newer version")]
    [InlineData(Start + """ "version":1}""", "is damaged")]
    [InlineData(Start + """ "version":1,"solved":[null]}""", "is damaged")]
    [InlineData(Start + """ "version":1,"solved":["\ud800"]}""", "is damaged")]
    [InlineData(Start + """ "version":1,"solved":["1.5"],"cells":[7]}""", "is damaged")]
    [InlineData(
        Start + """ "version":1,"solved":[],"answers":[{"page":"a","key":"q","revision":"r","picks":[-1]}]}""",
        "is damaged")]
    public void Read_UnusableJson_IsNamedAndAddsNothing(string json, string reason)
    {
        _exports.AddEditor("Ann", (".progress.json", Progress));
        _exports.Folder.Write("Ann.json", json);

        var team = Read();

        Assert.Equal(["2.4"], Assert.Single(team.People).Solved);
        Assert.StartsWith("Ann.json ", Assert.Single(team.Skipped), StringComparison.Ordinal);
        Assert.Contains(reason, team.Skipped[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Read_OtherFiles_AreNamedUnlessTheyAreHidden()
    {
        var whole = File.ReadAllBytes(_exports.AddEditor("cut", (".progress.json", Progress)));
        File.WriteAllBytes(_exports.Folder["cut.zip"], whole[..^30]);
        _exports.AddEditor("damaged", (".answers.json", "{"));
        _exports.AddEditor("huge", (".answers.json", new string(' ', 21_000_000)));
        _exports.Folder.Write("Di/photo.png", "a photo");
        ZipFile.CreateFromDirectory(_exports.Folder["Di"], _exports.Folder["photos.zip"]);
        _exports.Folder.Write("notes.txt", "Bring cake");
        _exports.Folder.Write(".DS_Store", "?");

        var team = Read();

        Assert.Empty(team.People);
        Assert.Collection(
            team.Skipped,
            line => Assert.StartsWith("cut.zip is damaged", line, StringComparison.Ordinal),
            line => Assert.StartsWith("damaged.zip is damaged: my-course/.answers", line, StringComparison.Ordinal),
            line => Assert.StartsWith("Di is a folder", line, StringComparison.Ordinal),
            line => Assert.StartsWith("huge.zip has more than 20 MB", line, StringComparison.Ordinal),
            line => Assert.StartsWith("notes.txt isn't an export", line, StringComparison.Ordinal),
            line => Assert.StartsWith("photos.zip isn't an export", line, StringComparison.Ordinal));
    }

    [Fact]
    public void Read_Copies_AreSkippedInFavorOfTheOriginals()
    {
        File.Copy(_exports.AddBook("Ann"), _exports.Folder["Ann (1).json"]);
        File.Copy(_exports.AddEditor("Bob", (".progress.json", Progress)), _exports.Folder["Bob (1).zip"]);
        _exports.AddEditor("Cy", (".progress.json", Progress), ("tour.ipynb", "Cy's own code"));

        var team = Read();

        Assert.Equal(["Ann", "Bob", "Cy"], team.People.Select(person => person.Name));
        Assert.Equal(
            ["Ann (1).json has the same content as Ann.json.", "Bob (1).zip has the same content as Bob.zip."],
            team.Skipped);
    }

    [Fact]
    public void Read_ExportSavedAgainAsUtf16_IsRead()
    {
        var path = _exports.AddBook("Ann", solved: ["1.5"]);
        File.WriteAllText(path, File.ReadAllText(path), Encoding.Unicode);

        Assert.Equal(["1.5"], Assert.Single(Read().People).Solved);
    }

    [Fact]
    public void Read_WorkInTheSolutions_DoesNotCount()
    {
        _exports.AddEditor("Ann", ("solutions/.progress.json", Progress));
        _exports.AddBook("Ann", rounds: [Exports.Tick("attack", page: "solutions/payout.html")]);

        var ann = Assert.Single(Read().People);

        Assert.Empty(ann.Solved);
        Assert.Empty(ann.Notebooks);
    }

    [Fact]
    public void Read_KeptCopiesSubfoldersAndDatedPages_BelongToTheirNotebook()
    {
        const string Answers = """
            {"version":1,"notebooks":{"payout.ipynb":{"a":{"guess":"later"}},
            "payout-mine.ipynb":{"a":{"guess":"first"}}}}
            """;
        _exports.AddEditor("Ann", ("team/.answers.json", Answers));
        _exports.AddBook("Bob", cells: [Exports.Guess("a", "old", page: "releases/payout-2027-01-02.html")]);

        var guesses = Read().People.SelectMany(person => person.Notebooks["payout"].Guesses);

        Assert.Equal(["first", "later", "old"], guesses.Select(guess => guess.Text));
    }

    public void Dispose() => _exports.Dispose();

    private Team Read() => Team.Read(_exports.Folder.Path, TestContext.Current.CancellationToken);
}
