using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Serving;

[Trait("Runs", "InCi")]
public sealed class ServedBookTests : IDisposable
{
    private static readonly Dictionary<string, Action<TemporaryFolder>> Changes = new(StringComparer.Ordinal)
    {
        ["a cell is edited"] = folder => Replace(folder, "notebooks/01-a.ipynb", "new Apple()", "new Lemon()"),
        ["a title is edited"] = folder => Replace(folder, "notebooks/02-b.ipynb", "# Bananas", "# Berries"),
        ["a notebook is added"] = folder => folder.Write("notebooks/03-c.ipynb", Chapter("# Cherries")),
        ["a notebook is removed"] = folder => File.Delete(folder["notebooks/02-b.ipynb"]),
        ["a link is removed"] = folder => Replace(folder, "notebooks/01-a.ipynb", "[guide](../docs/guide.md)", ""),
        ["a document is edited"] = folder => Replace(folder, "docs/guide.md", "Grapes", "Guavas"),
        ["a picture is edited"] = folder => Replace(folder, "docs/picture.svg", "red", "tan"),
        ["a broken link is fixed"] = folder => folder.Write("docs/data.csv", "1"),
        ["an import is edited"] = folder => Replace(folder, "notebooks/setup.csx", "class Apple", "class Peach"),
        ["a type in another file is renamed"] = folder => Replace(folder, "src/Shop/Item.cs", "Item", "Gift"),
        ["the engine is replaced"] = folder => folder.Write("engine/worker.js", "// A newer engine"),
        ["a page is deleted"] = folder => File.Delete(folder["book/02-b.html"]),
        ["a page is overwritten"] = folder => File.AppendAllText(folder["book/02-b.html"], "More"),
    };

    private readonly TemporaryFolder _folder = new();

    public ServedBookTests()
    {
        _folder.Write("Fundamentals.sln", "");
        _folder.Write("engine/worker.js", "");
        _folder.Write("notebooks/setup.csx", "class Apple;");
        _folder.Write("notebooks/01-a.ipynb", NotebookText.Of(
            NotebookText.Markdown("# Apples\n\n[guide](../docs/guide.md) [cart](../src/Shop/Cart.cs)"),
            NotebookText.Code("#!import \"setup.csx\""),
            NotebookText.Code("var fruit = new Apple();")));
        _folder.Write("notebooks/02-b.ipynb", Chapter("# Bananas"));
        _folder.Write("docs/guide.md", "# Guide\n\nGrapes ![A picture](picture.svg) [data](data.csv)");
        _folder.Write("docs/picture.svg", "<svg xmlns='http://www.w3.org/2000/svg' fill='red'/>");
        _folder.Write("src/Shop/Shop.csproj", "<Project />");
        _folder.Write("src/Shop/Cart.cs", "class Cart { Item _item; }");
        _folder.Write("src/Shop/Item.cs", "class Item;");
    }

    public static TheoryData<string> ChangeNames => [.. Changes.Keys];

    private ServedBook Book => new(_folder.Path, [], output: null, live: "engine");

    [Theory]
    [MemberData(nameof(ChangeNames))]
    [Trait("Runs", "InFull")]
    public async Task Build_AfterAChange_GivesTheSameBookAsABuildFromScratch(string change)
    {
        await BuildAsync(Book);
        Assert.True(Book.IsUpToDate());

        Changes[change](_folder);

        Assert.False(Book.IsUpToDate());
        var rebuilt = await BuildAsync(Book);
        Assert.True(Book.IsUpToDate());
        Directory.Delete(_folder["book"], recursive: true);
        Directory.Delete(_folder["artifacts"], recursive: true);
        Assert.Equal(await BuildAsync(Book), rebuilt);
    }

    [Fact]
    public async Task IsUpToDate_AfterChangesThatNoPageShows_IsTrue()
    {
        _folder.Write("serve.log", "");
        await BuildAsync(Book);

        _folder.Write("serve.log", "Open: ...");
        _folder.Write("notebooks/.progress.json", "{}");
        _folder.Write("my-course/.fundamentals/workspace.json", "{}");
        _folder.Write("my-course/01-a.ipynb", Chapter("# Mine"));
        _folder.Write("src/node_modules/a/README.md", "A package");
        _folder.Write("notebooks/02-b.ipynb", _folder.Read("notebooks/02-b.ipynb"));

        Assert.True(Book.IsUpToDate());
    }

    [Fact]
    public async Task Build_AfterAnEdit_HighlightsOnlyTheCodeThatChanged()
    {
        await BuildAsync(Book);
        Replace(_folder, "artifacts/serve/rendered.json", "fruit", "from the cache");

        Changes["a title is edited"](_folder);
        await BuildAsync(Book);
        Assert.Contains("from the cache", _folder.Read("book/01-a.html"));

        Changes["a cell is edited"](_folder);
        await BuildAsync(Book);
        Assert.DoesNotContain("from the cache", _folder.Read("book/01-a.html"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{\"Version\":2,\"Results\":7}")]
    [Trait("Runs", "InCi")]
    public async Task Build_WithADamagedCache_StartsOver(string content)
    {
        var expected = await BuildAsync(Book);
        foreach (var file in Directory.GetFiles(_folder["artifacts/serve"]))
            File.WriteAllText(file, content);

        Assert.False(Book.IsUpToDate());
        Assert.Equal(expected, await BuildAsync(Book));
    }

    [Fact]
    public async Task Build_KeepsPagesThatAnotherCommandWrote()
    {
        await BuildAsync(Book);
        _folder.Write("mine.ipynb", Chapter("# Mine"));
        var mine = new ServedBook(_folder.Path, ["mine.ipynb"], output: null, live: "engine");
        await BuildAsync(mine);

        Assert.Equal((false, false), (mine.IsUpToDate(), Book.IsUpToDate()));
        await BuildAsync(Book);

        Assert.True(_folder.Has("book/mine.html"));
    }

    [Fact]
    public async Task Build_WithABrokenNotebook_FailsAndStaysOutOfDate()
    {
        await BuildAsync(Book);
        _folder.Write("notebooks/02-b.ipynb", "{");

        var error = await Assert.ThrowsAsync<UserException>(() => BuildAsync(Book));

        Assert.Contains("02-b.ipynb", error.Message);
        Assert.False(Book.IsUpToDate());
    }

    public void Dispose() => _folder.Dispose();

    private static string Chapter(string text) => NotebookText.Of(NotebookText.Markdown(text));

    // Keeps the write time, as some copying tools do.
    private static void Replace(TemporaryFolder folder, string file, string from, string to)
    {
        var time = File.GetLastWriteTimeUtc(folder[file]);
        Assert.Contains(from, folder.Read(file));
        File.SetLastWriteTimeUtc(folder.Write(file, folder.Read(file).Replace(from, to)), time);
    }

    // The manifest lists a hash of every file in the book.
    private async Task<string> BuildAsync(ServedBook book)
    {
        var exitCode = await book.BuildAsync(TextWriter.Null, TextWriter.Null, TestContext.Current.CancellationToken);
        Assert.Equal(ExitCodes.Success, exitCode);
        return _folder.Read("book/assets/edition.json");
    }
}
