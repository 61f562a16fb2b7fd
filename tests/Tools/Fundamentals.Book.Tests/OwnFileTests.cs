using System.Diagnostics;

namespace Fundamentals.Book.Tests;

public sealed class OwnFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("")]
    [InlineData("<!DOCTYPE html>\n<html><head><title>Distributed Systems Fundamentals</title>")]
    [InlineData("""{"cells":["<meta name=\"generator\" content=\"Distributed Systems Fundamentals\">"]}""")]
    public void Write_FileWithoutTheMark_IsRefusedAndStays(string content)
    {
        var path = _folder.Write("x", content);

        var error = Assert.Throws<ForeignFileException>(() => OwnFile.Write("--output", path, "new"));

        Assert.Equal($"--output: {path} already exists and will not be overwritten; choose another path.", error.Message);
        Assert.Equal(content, _folder.Read("x"));
    }

    [Theory]
    [InlineData("""<meta charset="utf-8"><meta name="generator" content="Distributed Systems Fundamentals">""")]
    [InlineData("""<title>00 &#183; Start here</title><link rel="icon" href="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 32 32'%3E%3Ccircle cx='16' cy='16' r='11' fill='none' stroke='%230f766e' stroke-width='3'/%3E""")]
    [InlineData("<title>Checked histories</title>")]
    public void Write_PageOfThisVersionOrOfOneBefore_IsReplaced(string head)
    {
        var path = _folder.Write("x.html", $"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n{head}");

        OwnFile.Write("--output", path, "new");

        Assert.Equal("new", _folder.Read("x.html"));
    }

    [Fact]
    public void Write_LinkToAFileOfSomebody_IsRefusedAndTheFileStays()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating a link needs privileges.");
        File.CreateSymbolicLink(_folder["x.html"], _folder.Write("notes", "mine"));

        Assert.Throws<ForeignFileException>(() => OwnFile.Write("--output", _folder["x.html"], "new"));

        Assert.Equal("mine", _folder.Read("notes"));
    }

    [Fact]
    public async Task IsOurs_Pipe_IsNotOpened()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Its pipes are no files.");
        using var make = Process.Start("mkfifo", [_folder["pipe"]]);
        await make.WaitForExitAsync(TestContext.Current.CancellationToken);
        File.CreateSymbolicLink(_folder["link"], _folder["pipe"]);

        var answer = Task.Run(() => OwnFile.IsOurs(_folder["pipe"]) || OwnFile.IsOurs(_folder["link"]), TestContext.Current.CancellationToken);

        Assert.False(await answer.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken));
    }

    public void Dispose() => _folder.Dispose();
}
