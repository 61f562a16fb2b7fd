using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Chapters.Tests.Controls;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Chapters.Tests;

/// <summary>What <c>init</c> makes of the real course.</summary>
public sealed class WorkspaceTests
{
    private const string StartCommand = "dotnet run --project src/Fundamentals.Cli -c Release -- code";

    private static readonly Dictionary<string, byte[]> Files =
        WorkspaceContents.Of(new Repository(Book.Root)).ToDictionary(file => file.Name, file => file.Content);

    public static TheoryData<string> Notebooks => [.. Book.Notebooks.Concat(Book.Labs).Select(row => row.Data)];

    [Theory]
    [MemberData(nameof(Notebooks))]
    public void Notebook_KeepsItsCodeAndLinks_AndFoldsAnAnswerForEachPrediction(string name)
    {
        var (published, mine) = (PreviewNote.RemoveFrom(Book.Load(name)), Notebook(name));

        Assert.Equal(Sources(published, CellKind.Code), Sources(mine, CellKind.Code));
        Assert.Equal(
            Sources(published, CellKind.Markdown).SelectMany(Links).Count(),
            Texts(name).SelectMany(Links).Count());
        var afterEachPrediction = string.Concat(Texts(name)).Split("**Predict.**").Skip(1);
        Assert.All(afterEachPrediction, text => Assert.Contains("open the explanation</summary>", text));
    }

    [Fact]
    public void Notebooks_SayHowToStart_OnlyInTheRepository() => Assert.All(Book.Notebooks.Concat(Book.Labs), row =>
    {
        Assert.Matches(
            $@"^# .*\n\n> .*trust the folder.*`{StartCommand}`.*README.md\).*preview shows .*\n\n",
            Book.Load(row.Data).Cells[0].Source);
        Assert.DoesNotContain("preview", Notebook(row.Data).Cells[0].Source);
        Assert.DoesNotContain(StartCommand, Notebook(row.Data).Cells[0].Source);
    });

    [Fact]
    public void PreviewNote_InTheReleasedWording_IsRemovedToo()
    {
        const string Note = "> **This preview shows all the answers and helper code.** To take the course without "
            + "spoilers, [open it in VS Code or your browser](../README.md).";
        var chapter = Book.Load("02-cap.ipynb");
        var released = chapter.WithCells([chapter.Cells[0].WithSource($"# Title\n\n{Note}\n\nText")]);

        Assert.Equal("# Title\n\nText", PreviewNote.RemoveFrom(released).Cells[0].Source);
    }

    [Fact]
    public void Text_AfterAnAnswer_IsNotFolded()
    {
        var cells = Notebook("03-pacelc.ipynb").Cells.Where(cell => cell.HasTag(Prompts.AfterAnswerTag)).ToList();

        Assert.NotEmpty(cells);
        Assert.All(cells, cell => Assert.DoesNotContain("<details>", cell.Source));
    }

    [Fact]
    public void Chapter_KeepsThePicturesThatAnswerNoPrediction()
    {
        var kept = Notebook("02-cap.ipynb").Cells.Where(cell => !cell.Outputs.IsEmpty).Select(cell => cell.Id).ToList();
        var all = Files.Keys.Where(WorkspaceFile.IsNotebook).SelectMany(name => Notebook(name).Cells);

        Assert.Contains("sale-reads", kept);
        Assert.DoesNotContain("ex1-stub", kept);
        Assert.DoesNotContain(all, cell => cell.Metadata.ContainsKey("answer") && !cell.Outputs.IsEmpty);
    }

    [Fact]
    public void Tour_KeepsOnlyTheControlsThatAnswerNoQuestion()
    {
        var kept = Notebook("tour.ipynb").Cells.Where(cell => !cell.Outputs.IsEmpty).ToList();

        Assert.Contains(kept, cell => cell.Id == "payment");
        Assert.All(kept, cell => Assert.Contains("Goal: ", cell.Bundles().Single().Text));
    }

    [Fact]
    public void Notebook_NamesItsOriginalAndTheExtension_AndOnlySimulationsAreRepeatable()
    {
        var originals = CourseOutline.Of([.. Files.Select(file => new WorkspaceFile(file.Key, file.Value))]).Notebooks;

        Assert.All(originals.Select(original => Notebook(original.Path)), notebook =>
        {
            Assert.Equal(notebook.Path, (string?)notebook.Metadata["course"]!["original"]);
            Assert.Contains(ExtensionPackage.Name, notebook.Cells[0].Source);
        });
        Assert.Equal(
            ["extras/plot-your-own-experiment.ipynb", .. Book.Labs.Select(lab => lab.Data)],
            originals.Where(original => !original.IsRepeatable).Select(original => original.Path));
    }

    [Fact]
    public void Notebook_ForPolyglot_GainsItsKeysAndLosesOnlyTheSetupNote()
    {
        var plain = new WorkspaceFile("02-cap.ipynb", Files["02-cap.ipynb"]);

        var converted = PolyglotNotebook.From(plain);

        var notebook = NotebookDocument.Parse(Encoding.UTF8.GetString(converted.Content), plain.Name);
        var cells = notebook.Cells;
        Assert.Equal(".net-csharp", (string?)notebook.Metadata["kernelspec"]!["name"]);
        Assert.NotEqual(plain.Fingerprint, converted.Fingerprint);
        Assert.DoesNotContain("Using VS Code?", cells[0].Source);
        Assert.All(cells.Zip(Notebook(plain.Name).Cells).Where(pair => pair.First.Kind == CellKind.Code), pair =>
        {
            var (metadata, original) = (pair.First.Metadata, pair.Second);
            Assert.Equal("polyglot-notebook", (string?)metadata["vscode"]!["languageId"]);
            Assert.Equal("csharp", (string?)metadata["polyglot_notebook"]!["kernelName"]);
            metadata.Remove("vscode");
            metadata.Remove("polyglot_notebook");
            Assert.Equal(original.Metadata.ToJsonString(), metadata.ToJsonString());
            Assert.Equal((original.Source, original.Outputs.Length), (pair.First.Source, pair.First.Outputs.Length));
        });
    }

    [Fact]
    public void Outline_ListsTheWholeCourse_WithHelpForEveryExercise()
    {
        var course = CourseOutline.Of([.. Files.Select(file => new WorkspaceFile(file.Key, file.Value))]);
        var entries = course.Outline.SelectMany(WithDescendants).ToList();

        // The example lesson has its help in its own text.
        var exercises = entries.FindAll(entry => entry.Exercise is not (null or "lesson:pay-the-batch-once"));

        Assert.Equal(["One evening", "The full course"], course.Outline.Take(2).Select(row => row.Title));
        Assert.Equal([12, 6, 2], course.Outline[1].Children.Select(part => part.Children.Count));
        Assert.Equal([0, 3, 4, 9, 5, 4], course.Outline.Select(group => group.Children.Count));
        Assert.Equal(
            RecommendedRouteTests.Route("shop/README.md").Concat(Book.Challenges.Select(row => row.Data)),
            course.Route.Select(stop => stop.Path));
        Assert.Equal(13, course.Route.Single(stop => stop.Path == "shop/README.md").Children.Count);
        Assert.All(exercises, entry => Assert.NotNull(entry.Check));
        Assert.All(entries.Select(entry => entry.Path).OfType<string>(), path => Assert.Contains(path, Files.Keys));
        Assert.Equal(exercises.DistinctBy(entry => entry.Exercise).Count(), course.Help.Count);

        static IEnumerable<CourseOutline.Entry> WithDescendants(CourseOutline.Entry entry) =>
            entry.Children.SelectMany(WithDescendants).Prepend(entry);
    }

    [Fact]
    public void Outline_MarksTheOptionalChapters_AndListsTheCorePathsRounds()
    {
        var course = CourseOutline.Of([.. Files.Select(file => new WorkspaceFile(file.Key, file.Value))]);
        var failures = course.Route.Single(stop => stop.Path == "08-failure-modes.ipynb");
        var cells = course.Notebooks.Single(notebook => notebook.Path == failures.Path).Cells;

        Assert.Equal(
            ["05", "06", "07", "09", "11", "17"],
            course.Route.Where(stop => stop.IsOptional).Select(stop => stop.Path![..2]));
        // The last of these answers a prediction, so it has no output in a workspace.
        Assert.Equal(
            ["breaker-attack", "bulkheads-attack", "crowd-attack", "expired-chart"],
            failures.Rounds.Select(round => round.Cell));
        Assert.Equal(
            [.. failures.Rounds.Select(round => round.Cell), "storm-chart"],
            cells.Where(cell => cell.IsGame).Select(cell => cell.Key));
        Assert.Equal("payment", course.Tour.Rounds[0].Cell);
    }

    [Fact]
    public void Notebook_WithAnEpisode_KeepsOnlyItsRoundsTitles()
    {
        var tour = Book.Load(Book.Tour);
        var words = JsonNode.Parse("""{ "round": { "title": "Pay twice", "hint": "Spoilt!" } }""")!;
        var cells = tour.Cells.Select(cell =>
            cell.Id == "payment" ? cell.WithMetadata("episode", words) : cell.WithoutMetadata("episode"));
        var published = tour.WithCells(cells).WithMetadata("episode", new JsonObject { ["title"] = "Spoilt!" });

        var mine = LearnerNotebook.From(published, Book.Tour, new WorkspaceLinks(new Dictionary<string, string>()));

        Assert.DoesNotContain("Spoilt!", mine.ToJson());
        var entry = CourseOutline.Of([new WorkspaceFile(Book.Tour, Encoding.UTF8.GetBytes(mine.ToJson()))]).Tour;
        Assert.True(entry.HasEpisode);
        Assert.Equal("Pay twice", entry.Rounds[0].Title);
        Assert.Equal(PlayedRound.AllIn(Book.Tour).ElementAt(1).Goal, $"{entry.Rounds[1].Title}.");
    }

    [Fact]
    public void Links_AllLeadToFilesInTheWorkspace()
    {
        var targets = (
            from name in Files.Keys
            from link in Texts(name).SelectMany(Links)
            let target = new Uri(new Uri($"http://workspace/root/{name}"), link)
            where target.Host == "workspace"
            select (name, Path: Uri.UnescapeDataString(target.AbsolutePath))).ToList();

        Assert.True(targets.Count > 500, $"Only {targets.Count} links were found.");
        Assert.All(targets, link => Assert.True(Files.ContainsKey(link.Path["/root/".Length..]), $"{link.name}: {link.Path}"));
    }

    [Fact]
    public void Docs_IncludeTheGuides_ButNotTheContributorsPagesOrTheBenchmarks()
    {
        string[] forContributors = ["architecture", "releasing", "testing", "writing-a-chapter"];

        Assert.Contains("docs/services.md", Files.Keys);
        Assert.All(forContributors, page => Assert.DoesNotContain($"docs/{page}.md", Files.Keys));
        Assert.DoesNotContain(Files.Keys, name => name.StartsWith("benchmarks/", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("src/Fundamentals.Core")]
    [InlineData("src/Fundamentals")]
    [InlineData("src/Fundamentals.Exercises/Scenarios")]
    public void Sources_AreWhereTheRepositoryHasThem(string folder)
    {
        var sources = Directory.GetFiles(Path.Combine(Book.Root, folder), "*.cs", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Book.Root, path).Replace('\\', '/'));

        Assert.All(sources, name => Assert.Equal(File.ReadAllBytes(Path.Combine(Book.Root, name)), Files[name]));
    }

    [Fact]
    public void Sources_OfTheExercises_IncludeScenariosButNoGraders()
    {
        Assert.Contains("src/Fundamentals.Exercises/Scenarios/Fallacies/MovingCatalog.cs", Files.Keys);
        Assert.DoesNotContain(Files.Keys, name => Path.GetFileName(name) == "ChargeOnce.cs");
    }

    [Fact]
    public void Shop_HasProjectsThatNeedNothingOutsideTheWorkspace()
    {
        var projects = Files.Keys.Where(name => name.EndsWith(".csproj", StringComparison.Ordinal)).ToList();
        var items = projects.SelectMany(name => XElement.Parse(Encoding.UTF8.GetString(Files[name])).Descendants()).ToList();

        Assert.Equal(["shop/Incidents/Incidents.csproj", "shop/Shop/Shop.csproj", "shop/StandIns/StandIns.csproj"], projects);
        Assert.All(items.Where(item => item.Name == "PackageReference"), item => Assert.NotNull(item.Attribute("Version")));
        Assert.All(items.Where(item => item.Name == "ProjectReference"), item =>
            Assert.Contains($"shop/{item.Attribute("Include")!.Value["../".Length..]}", projects));
    }

    [Fact]
    public void Libraries_IncludeSqliteForThisPlatform() => Assert.Contains(
        $".fundamentals/lib/course/{(OperatingSystem.IsWindows() ? "e_sqlite3.dll" : OperatingSystem.IsMacOS() ? "libe_sqlite3.dylib" : "libe_sqlite3.so")}",
        Files.Keys);

    private static NotebookDocument Notebook(string name) => NotebookDocument.Parse(Encoding.UTF8.GetString(Files[name]), name);

    private static IEnumerable<string> Sources(NotebookDocument notebook, CellKind kind) =>
        notebook.Cells.Where(cell => cell.Kind == kind).Select(cell => cell.Source);

    private static IEnumerable<string> Texts(string name) => Path.GetExtension(name) switch
    {
        ".ipynb" => Sources(Notebook(name), CellKind.Markdown),
        ".md" => [Encoding.UTF8.GetString(Files[name])],
        _ => [],
    };

    private static IEnumerable<string> Links(string markdown) => MarkdownHtml.Parse(markdown).Descendants<LinkInline>().Select(link => link.Url!);
}
