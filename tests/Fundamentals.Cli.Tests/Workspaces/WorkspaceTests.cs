using System.Text;
using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Cli.Tests.Workspaces;

public sealed class WorkspaceTests : IDisposable
{
    private const string Library = ".fundamentals/lib/course/Fundamentals.dll";
    private const string Manifest = "mine/.fundamentals/workspace.json";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public void Update_NewFolder_WritesEverythingAndSaysSo()
    {
        var report = Update(Edition(1));

        Assert.Equal(["Created your workspace in mine.", "  Added: 2 notebooks, 2 supporting files."], report);
        Assert.Equal(Edition(1), Edition(1).Select(file => (file.Name, _folder.Read($"mine/{file.Name}"))));
    }

    [Fact]
    public void Update_SameCourse_ChangesNothing()
    {
        Update(Edition(1));
        _folder.Write("mine/00.ipynb", Notebook("my answer"));

        Assert.Equal(["Your workspace in mine needed no changes.", "  Kept your work in: 00.ipynb."], Update(Edition(1)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("challenges/")]
    public void Update_ThatKeepsAChapter_KeepsItsSolutionsUntilTheReaderHasTheNewVersion(string folder)
    {
        var (chapter, solutions) = ($"{folder}07.ipynb", $"{folder}solutions/07.ipynb");
        (string, string)[] second = [(chapter, WithExercises("stub", "ex2")), (solutions, Notebook("second"))];
        Update([(chapter, WithExercises("stub", "ex1", "ex2")), (solutions, Notebook("first"))]);
        _folder.Write($"mine/{chapter}", WithExercises("my answer", "ex1", "ex2"));

        Update(second);
        Assert.Contains($"  Kept the matching solutions: {solutions}.", Update(second));
        Assert.Equal(Notebook("first"), _folder.Read($"mine/{solutions}"));

        _folder.Write($"mine/{chapter}", WithExercises("my new answer", "ex2"));
        Update(second);
        Assert.Equal(Notebook("second"), _folder.Read($"mine/{solutions}"));

        static string WithExercises(string code, params string[] ids) => NotebookText.Of([.. ids.Select(id =>
        {
            var cell = NotebookText.Code(code, "exercise");
            cell["id"] = id;
            return cell;
        })]);
    }

    [Fact]
    public void Update_NewerCourse_AddsAndRefreshesButKeepsWork()
    {
        Update([.. Edition(1), ("old.md", "old"), ("annotated.md", "old")]);
        _folder.Write("mine/00.ipynb", Notebook("my answer"));
        _folder.Write("mine/annotated.md", "my notes");
        _folder.Write("mine/11.ipynb", Notebook("my own chapter 11"));

        var report = Update([.. Edition(2), ("11.ipynb", Notebook("new")), ("15.ipynb", Notebook("new"))]);

        Assert.Equal(
            [
                "Updated your workspace in mine.",
                "  Added: 15.ipynb.",
                "  Refreshed: 01.ipynb, 2 supporting files.",
                "  Removed: 1 supporting file.",
                "  Kept your work in: annotated.md.",
                "  Kept your earlier version of: 00.ipynb, 11.ipynb. An earlier version may no longer run. "
                    + "To get the new one beside yours, run init --renew FILE.",
            ],
            report);
        Assert.Equal(Notebook("my answer"), _folder.Read("mine/00.ipynb"));
        Assert.Equal(Notebook("my own chapter 11"), _folder.Read("mine/11.ipynb"));
        Assert.Equal("my notes", _folder.Read("mine/annotated.md"));
        Assert.Equal(Notebook("second 2"), _folder.Read("mine/01.ipynb"));
        Assert.False(_folder.Has("mine/old.md"));
    }

    [Theory]
    [InlineData("00.ipynb", "00-mine.ipynb", "00-mine-2.ipynb")]
    [InlineData("setup.csx", "setup-mine.csx", "setup-mine-2.csx")]
    public void Update_RenewingAsAdvised_KeepsEveryVersionAndEndsTheAdvice(string name, string first, string second)
    {
        Update(Edition(1));
        _folder.Write($"mine/{first}", "my first version");
        _folder.Write($"mine/{name}", "my second version");
        Update(Edition(2));
        Assert.Contains($"init --renew {name}", FileAdvice.For(_folder[$"mine/{name}"]));

        var report = Update(Edition(2), renew: [name, $"./{name}", "01.ipynb"]);

        Assert.Contains($"  Your own version is now: {second}.", report);
        Assert.Equal("my first version", _folder.Read($"mine/{first}"));
        Assert.Equal("my second version", _folder.Read($"mine/{second}"));
        Assert.Equal(Edition(2), Edition(2).Select(file => (file.Name, _folder.Read($"mine/{file.Name}"))));
        Assert.Null(FileAdvice.For(_folder[$"mine/{name}"]));
    }

    [Theory]
    [InlineData("own.ipynb")]
    [InlineData("shop/Program.cs")]
    [InlineData("../00.ipynb")]
    public void Update_RenewingAnotherFile_RefusesAndChangesNothing(string name)
    {
        (string, string)[] course = [.. Edition(1), ("shop/Program.cs", "code")];
        Update(course);
        _folder.Write("mine/00.ipynb", "my answer");
        _folder.Write($"mine/{name}", "mine");

        var error = Assert.Throws<UserException>(() => Update(course, renew: ["00.ipynb", name]));

        Assert.StartsWith($"--renew: '{name}' isn't", error.Message);
        Assert.Equal(("my answer", "mine"), (_folder.Read("mine/00.ipynb"), _folder.Read($"mine/{name}")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Update_RenewingAnAnsweredChapter_MovesItsAnswersToTheCopy(bool isEdited)
    {
        const string Answers = """
            {"version": 1, "notebooks": {
              "00.ipynb": {"q": {"guess": "Zoë", "picks": {"a": [1]}}},
              "00-mine.ipynb": {"q": {"guess": "from a deleted copy"}},
              "01.ipynb": {"q": {"guess": "another chapter"}}}}
            """;
        Update(Edition(1));
        var mine = isEdited ? "my answer" : _folder.Read("mine/00.ipynb");
        _folder.Write("mine/00.ipynb", mine);
        _folder.Write("mine/.answers.json", Answers);

        Update(Edition(2), renew: ["00.ipynb"]);

        Assert.Equal(mine, _folder.Read("mine/00-mine-2.ipynb"));
        var expected = JsonNode.Parse(Answers.Replace("00.ipynb", "00-mine-2.ipynb"));
        Assert.True(JsonNode.DeepEquals(expected, JsonNode.Parse(_folder.Read("mine/.answers.json"))));
    }

    [Fact]
    public void Update_RenewingAChapterTwice_LeavesItsTicksAndMakesOneCopy()
    {
        Update(Edition(1));
        _folder.Write("mine/.answers.json", """
            {"version": 1, "notebooks": {"00.ipynb": {"q": {"guess": "2"}, "round:cart:0": {"won": true}}}}
            """);

        Update(Edition(1), renew: ["00.ipynb"]);
        Update(Edition(1), renew: ["00.ipynb"]);

        var notebooks = JsonNode.Parse(_folder.Read("mine/.answers.json"))!["notebooks"]!.AsObject();
        Assert.Equal("""{"round:cart:0":{"won":true}}""", notebooks["00.ipynb"]!.ToJsonString());
        Assert.Equal(["00-mine.ipynb", "00.ipynb"], notebooks.Select(each => each.Key).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("{")]
    [InlineData("[]")]
    [InlineData("""{"version": 2, "notebooks": {}}""")]
    public void Update_RenewingWithUnreadableAnswers_RefusesAndChangesNothing(string answers)
    {
        Update(Edition(1));
        _folder.Write("mine/00.ipynb", "my answer");
        _folder.Write("mine/.answers.json", answers);

        var error = Assert.Throws<UserException>(() => Update(Edition(2), renew: ["00.ipynb"]));

        Assert.Contains(".answers.json is damaged", error.Message);
        Assert.Equal(("my answer", answers), (_folder.Read("mine/00.ipynb"), _folder.Read("mine/.answers.json")));
    }

    [Fact]
    public void Update_ChapterThatTheEditorRenewed_IsNotCalledEarlier()
    {
        Update([("00.ipynb", Stamped("stub", "old"))]);
        _folder.Write("mine/00.ipynb", Stamped("my answer", "new"));

        Assert.Equal("  Kept your work in: 00.ipynb.", Update([("00.ipynb", Stamped("new stub", "new"))])[^1]);
    }

    [Fact]
    public void Update_UntouchedChapterWithoutAnEdition_GetsOne()
    {
        Update([("00.ipynb", Notebook("stub"))]);

        Update([("00.ipynb", Stamped("stub", "new"))]);

        Assert.Equal(Stamped("stub", "new"), _folder.Read("mine/00.ipynb"));
    }

    [Fact]
    public void Update_AfterGitChangedTheLineEndings_KeepsOnlyRealWork()
    {
        string[] names = ["same.md", "newer.md", "removed.md", "edited.md"];
        Update([.. names.Select(name => (name, "Zoë\n"))]);
        foreach (var name in names)
            _folder.Write($"mine/{name}", "Zoë\r\n");
        _folder.Write("mine/edited.md", "Zoë\r\nmy notes\r\n");

        var report = Update([("same.md", "Zoë\n"), ("newer.md", "Ann\n"), ("edited.md", "Zoë\n")]);

        Assert.Equal(
            ["  Refreshed: 1 supporting file.", "  Removed: 1 supporting file.", "  Kept your work in: edited.md."],
            report[1..]);
        Assert.Equal("Ann\n", _folder.Read("mine/newer.md"));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void Update_FilesSavedWithAByteOrderMark_AreStillCurrent(string encoding)
    {
        var notebook = JsonNode.Parse(NotebookText.Of(NotebookText.Markdown("Zoë")))!;
        notebook["metadata"]!["course"] = new JsonObject { ["edition"] = "1" };
        (string Name, string Text)[] files =
            [("a.ipynb", notebook.ToJsonString()), ("edited.ipynb", notebook.ToJsonString()), ("setup.csx", "// Zoë")];
        Update(files);
        notebook["cells"]![0]!["source"] = "my notes";
        foreach (var (name, text) in files.Append(("edited.ipynb", notebook.ToJsonString())))
            File.WriteAllText(_folder[$"mine/{name}"], text, Encoding.GetEncoding(encoding));

        Assert.Equal(["  Kept your work in: edited.ipynb."], Update(files)[1..]);
    }

    [Fact]
    public void Update_FoldersThatLeftTheCourse_RemovesOnlyThoseWithNothingOfTheLearners()
    {
        Update([.. Edition(1), ("untouched/nested/a.md", "old"), ("shared/a.md", "old")]);
        _folder.Write("mine/shared/.notes", "my notes");

        Update(Edition(1));

        Assert.False(Directory.Exists(_folder["mine/untouched"]));
        Assert.Equal("my notes", _folder.Read("mine/shared/.notes"));
    }

    [Fact]
    public void Update_NotebookThatWasOnlyOpened_RefreshesItAndKeepsACopy()
    {
        Update(Edition(1));
        var opened = JsonNode.Parse(_folder.Read("mine/00.ipynb"))!;
        opened["metadata"]!["language_info"] = new JsonObject { ["name"] = "C#" };
        _folder.Write("mine/00.ipynb", opened.ToString());

        Update(Edition(2));

        Assert.Equal(Notebook("first 2"), _folder.Read("mine/00.ipynb"));
        Assert.Equal(opened.ToString(), File.ReadAllText(Assert.Single(Directory.GetFiles(_folder["mine/.fundamentals/replaced"], "00.*"))));
    }

    [Theory]
    [InlineData("\"execution_count\":null", "\"execution_count\":1")]
    [InlineData("\"outputs\":[]", "\"outputs\":[{\"output_type\":\"stream\",\"name\":\"stdout\",\"text\":\"7\"}]")]
    [InlineData("\"tags\":[]", "\"tags\":[\"revisit\"]")]
    [InlineData("\"cells\"", "half a merge conflict")]
    public void Update_NotebookWithAnyOtherChange_KeepsIt(string original, string changed)
    {
        Update(Edition(1));
        var mine = Notebook("first 1").Replace(original, changed);
        _folder.Write("mine/00.ipynb", mine);

        Update(Edition(2));

        Assert.Equal(mine, _folder.Read("mine/00.ipynb"));
    }

    [Fact]
    public void Update_DeletedChapterOrDamagedLibrary_RestoresIt()
    {
        Update(Edition(1));
        File.Delete(_folder["mine/00.ipynb"]);
        _folder.Write($"mine/{Library}", "");

        Update(Edition(1));

        Assert.Equal((Notebook("first 1"), "library 1"), (_folder.Read("mine/00.ipynb"), _folder.Read($"mine/{Library}")));
    }

    [Fact]
    public void Update_OnAnotherSystem_KeepsTheFirstOnesSqliteAndStopsOfferingTheExtension()
    {
        const string Version = ".fundamentals/editor/version.txt";
        const string Package = ".fundamentals/editor/course.vsix";
        var (windows, linux) = (".fundamentals/lib/course/e_sqlite3.dll", ".fundamentals/lib/course/libe_sqlite3.so");
        var (first, second) = OperatingSystem.IsWindows() ? (linux, windows) : (windows, linux);
        Update([(first, "first"), (Package, "first"), (Version, "1.2.1")]);

        Update([(second, "second"), (Package, "second"), (Version, "1.2.2")]);
        var report = Update([(second, "second"), (Package, "second"), (Version, "1.2.2")]);

        Assert.Equal(["first", "second", "second"], new[] { first, second, Package }.Select(ReadMine));
        Assert.False(_folder.Has($"mine/{Version}"));
        Assert.Equal(["Your workspace in mine needed no changes."], report);

        string ReadMine(string name) => _folder.Read($"mine/{name}");
    }

    [Fact]
    public void Update_FailingAtAnyWrite_LosesNothingAndALaterEditionCompletes()
    {
        // Three files are staged, the manifest is saved, the three are moved, and the manifest is saved again.
        const int Writes = 8;
        for (var failing = 1; failing <= Writes; failing++)
        {
            Update(Edition(1));
            _folder.Write("mine/00.ipynb", Notebook("my answer"));
            var remaining = failing;

            var error = Assert.Throws<UserException>(() => Update(Edition(2), _ =>
            {
                if (--remaining == 0)
                    throw new IOException("No space left on device.");
            }));

            Assert.Contains("No space left on device.", error.Message);
            Assert.Contains(_folder.Read("mine/01.ipynb"), failing <= 4 ? [Notebook("second 1")] : (string[])[Notebook("second 1"), Notebook("second 2")]);
            Update(Edition(3));
            Assert.Equal(Notebook("my answer"), _folder.Read("mine/00.ipynb"));
            Assert.Equal(Edition(3)[1..], Edition(3)[1..].Select(file => (file.Name, _folder.Read($"mine/{file.Name}"))));
            Directory.Delete(_folder["mine"], recursive: true);
        }
    }

    [Fact]
    public void Update_WhileAnotherIsRunning_Refuses()
    {
        UserException? refusal = null;

        Update(Edition(1), _ => refusal ??= Assert.Throws<UserException>(() => Update(Edition(2))));

        Assert.Contains("another process", refusal!.Message);
        Assert.Equal("setup 1", _folder.Read("mine/setup.csx"));
    }

    [Fact]
    public void Update_ProgressInACheckout_IsMergedOnce()
    {
        const string Released = """{"version": 1, "solved": ["0.1", "10.2"]}""";
        _folder.Write("notebooks/.progress.json", Released);
        _folder.Write("mine/.progress.json", """{"version": 1, "solved": ["2.1"]}""");

        Assert.Equal("  Carried over 2 solved exercises.", Update(Edition(1))[^1]);
        Assert.Equal(["0.1", "10.2", "2.1"], ProgressFile.In(_folder["mine"]).Read().Solved.Order(StringComparer.Ordinal));
        Assert.Equal(Released, _folder.Read("notebooks/.progress.json"));

        File.Delete(_folder["mine/.progress.json"]);
        Update(Edition(1));
        Assert.False(_folder.Has("mine/.progress.json"));
    }

    [Fact]
    public void Update_EditionWithChallenges_AddsThemAndCarriesTheirProgressToTheirFolder()
    {
        Update(Edition(1));
        _folder.Write("notebooks/challenges/.progress.json", """{"version": 1, "solved": ["C4.1"]}""");
        _folder.Write("notebooks/challenges/solutions/.progress.json", """{"version": 1, "solved": ["C4.2"]}""");

        var report = Update([.. Edition(1), ("challenges/4-raft.ipynb", Notebook("node"))]);

        Assert.Equal("  Carried over 1 solved exercise.", report[^1]);
        Assert.Equal(Notebook("node"), _folder.Read("mine/challenges/4-raft.ipynb"));
        Assert.Equal(["C4.1"], ProgressFile.In(_folder["mine/challenges"]).Read().Solved);
        Assert.False(_folder.Has("mine/.progress.json"));
    }

    [Theory]
    [InlineData("notebooks/.progress.json", "mine/.progress.json")]
    [InlineData("mine/.progress.json", "notebooks/.progress.json")]
    public void Update_DamagedProgress_WarnsAndLeavesIt(string damaged, string intact)
    {
        _folder.Write(damaged, "{");
        _folder.Write(intact, """{"version": 1, "solved": ["0.1"]}""");

        var report = new Workspace(_folder["mine"]).Update([], [_folder["notebooks"]], TestContext.Current.CancellationToken);

        Assert.StartsWith(_folder[damaged], Assert.Single(report.Warnings));
        Assert.Equal("{", _folder.Read(damaged));
    }

    /// <summary>Pins version 1 of the format, including how fingerprints are computed.</summary>
    [Fact]
    public void Update_ManifestVersion1_IsUnderstood()
    {
        _folder.Write("mine/00.ipynb", Notebook("first 1"));
        _folder.Write("mine/setup.csx", "setup 1");
        _folder.Write(Manifest, """
            {"version": 1, "importedProgress": [], "files": {
              "00.ipynb": ["0a1622b294a7643872b49aad8cbb79470322beb7eec752a5ef16ef4dc6de05d9"],
              "setup.csx": ["d6aa21a8eb449fd8cf9488483fc0e330b110f64ffa249c02c7da6ab5fd236593"]}}
            """);

        Assert.Contains("  Refreshed: 00.ipynb, 1 supporting file.", Update(Edition(2)));
    }

    [Theory]
    [InlineData("", "is damaged")]
    [InlineData("""{"version": 1}""", "is damaged")]
    [InlineData("""{"version": 1, "importedProgress": [], "files": {"../outside.txt": []}}""", "is damaged")]
    [InlineData("""{"version": 2, "layout": "new"}""", "newer version")]
    public void Update_UnusableManifest_RefusesAndChangesNothing(string manifest, string reason)
    {
        Update(Edition(1));
        _folder.Write(Manifest, manifest);

        Assert.Contains(reason, Assert.Throws<UserException>(() => Update(Edition(2))).Message);
        Assert.Equal((manifest, "setup 1"), (_folder.Read(Manifest), _folder.Read("mine/setup.csx")));
    }

    public void Dispose() => _folder.Dispose();

    private static string Notebook(string code) => NotebookText.Of(NotebookText.Code(code));

    private static string Stamped(string code, string edition)
    {
        var notebook = JsonNode.Parse(Notebook(code))!;
        notebook["metadata"]!["course"] = new JsonObject { ["edition"] = edition };
        return notebook.ToJsonString();
    }

    private static (string Name, string Text)[] Edition(int number) =>
    [
        ("00.ipynb", Notebook($"first {number}")),
        ("01.ipynb", Notebook($"second {number}")),
        ("setup.csx", $"setup {number}"),
        (Library, $"library {number}"),
    ];

    private string[] Update(
        (string Name, string Text)[] course, Action<string>? beforeWrite = null, string[]? renew = null)
    {
        var files = course.Select(file => new WorkspaceFile(file.Name, Encoding.UTF8.GetBytes(file.Text))).ToList();
        var workspace = new Workspace(_folder["mine"]) { BeforeWrite = beforeWrite, ToRenew = renew ?? [] };
        return workspace.Update(files, [_folder["notebooks"]], TestContext.Current.CancellationToken).Describe("mine").Split(Environment.NewLine);
    }
}
