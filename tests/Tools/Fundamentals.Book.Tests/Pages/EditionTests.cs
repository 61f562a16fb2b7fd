using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class EditionTests : IDisposable
{
    private static readonly string LivePage = OwnFile.Mark + new PageData(1, "a.html", []).ToHtml();

    private readonly TemporaryFolder _folder = new();

    public EditionTests()
    {
        _folder.Write("a.html", LivePage);
        _folder.Write("api/b.html", OwnFile.Mark);
        _folder.Write("assets/book.css", "styles");
        _folder.Write("assets/cells.js", "cells();");
        _folder.Write("live/worker.js", "engine();");
        _folder.Write("live/docs/c.xml", "docs");
    }

    [Fact]
    public void Write_ListsTheBooksFilesWithTheirHashes_AndLeavesOtherFilesAlone()
    {
        string[] foreign =
            ["notes.txt", "mine.html", "api/notes.txt", "assets/.hidden", ".git/a.html", "copy/assets/book.css"];
        foreach (var file in foreign)
            _folder.Write(file, "foreign");
        _folder.Write("copy/a.html", LivePage);

        var files = Write()["files"]!.AsObject();

        string[] own =
            ["a.html", "api/b.html", "assets/book.css", "assets/cells.js", "live/docs/c.xml", "live/worker.js"];
        Assert.Equal(
            own.Select(file => (file, HashOf(file))),
            files.Select(entry => (entry.Key, (string)entry.Value!)));
        Assert.Equal(LivePage, _folder.Read("copy/a.html"));
    }

    [Fact]
    public void Write_StampsThePageItsScriptAndTheEngine()
    {
        var id = (string)Write()["id"]!;

        Assert.Matches("^[0-9a-f]{16}$", id);
        Assert.Contains($$"""{"edition":"{{id}}",""", _folder.Read("a.html"), StringComparison.Ordinal);
        Assert.Equal($"globalThis.bookEdition = \"{id}\";\ncells();", _folder.Read("assets/cells.js"));
        Assert.Equal($"globalThis.bookEdition = \"{id}\";\nengine();", _folder.Read("live/worker.js"));
    }

    [Fact]
    public void Write_DependsOnlyOnTheContent_NotOnEarlierStamps()
    {
        var original = Write();

        _folder.Write("live/docs/c.xml", "changed");
        var changed = Write();
        _folder.Write("live/docs/c.xml", "docs");

        Assert.NotEqual((string?)original["id"], (string?)changed["id"]);
        Assert.Equal(original.ToJsonString(), Write().ToJsonString());
    }

    [Fact]
    public void Write_ForAStaticBook_RemovesAnEarlierManifest()
    {
        Write();

        Edition.Write(new BookPlan(_folder.Path, null, []));

        Assert.False(_folder.Has(Edition.ManifestFile));
    }

    public void Dispose() => _folder.Dispose();

    private string HashOf(string file) =>
        Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(_folder[file])));

    private JsonNode Write()
    {
        Edition.Write(new BookPlan(_folder.Path, null, []) { Engine = "engine" });
        return JsonNode.Parse(_folder.Read(Edition.ManifestFile))!;
    }
}
