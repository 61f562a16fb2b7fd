using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Pages;

/// <summary>Notebooks that somebody sent, read and not run.</summary>
[Collection(CliInProcess.Collection)]
[Trait("Runs", "InCi")]
public sealed partial class HostileNotebookTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly CallsListener _calls = new();

    [Fact]
    public async Task Page_OfAHostileNotebook_RunsNoScriptAndSendsNothing()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating a link needs privileges.");
        Chromium.Require();
        _folder.Write("mine/photo.png", "private");
        _folder.Write("course/notebooks/a.ipynb", new HostileNotebook(_calls.Address).Text());
        File.CreateSymbolicLink(_folder["course/notebooks/logo.png"], _folder["mine/photo.png"]);

        var result = await CliInProcess.RunAsync(_folder["course"], "run", "--no-execute");
        var (dom, _) = await Chromium.OpenAsync(_folder["course/book/a.html"]);

        Assert.Equal((ExitCodes.Success, string.Empty), (result.ExitCode, result.Error));
        Assert.Contains("data-ready=\"true\"", dom, StringComparison.Ordinal);
        Assert.Contains("data-drawn=\"true\"", dom, StringComparison.Ordinal);
        Assert.DoesNotContain("data-hostile", dom, StringComparison.Ordinal);
        Assert.DoesNotMatch(ScriptAddress(), dom);
        Assert.DoesNotContain(Convert.ToBase64String("private"u8), dom, StringComparison.Ordinal);
        Assert.Empty(await _calls.StopAsync());
    }

    [Fact]
    public async Task Policy_OfAPageWithHostileHtml_StopsWhatNobodyTookOut()
    {
        Chromium.Require();
        var plan = new BookPlan(_folder.Path, null, []);
        BookAssets.Write(plan);
        var page = _folder.Write("a.html", PageFrame.Wrap(plan, "a.html", "A", string.Concat(new HostileNotebook(_calls.Address).Html)));

        var (dom, console) = await Chromium.OpenAsync(page);

        Assert.Contains("data-ready=\"true\"", dom, StringComparison.Ordinal);
        Assert.DoesNotContain("data-hostile", dom, StringComparison.Ordinal);
        Assert.Contains("violates the following Content Security Policy directive", console, StringComparison.Ordinal);
        // A browser may connect before it knows whether it may ask.
        Assert.All(await _calls.StopAsync(), Assert.Empty);
    }

    [Fact]
    public async Task Run_TextsThatCannotBeRead_CostALineEach()
    {
        var deep = new string('>', 375);
        _folder.Write("notebooks/a.ipynb", NotebookText.Of(NotebookText.Markdown("# A"), NotebookText.Markdown(deep + " <b>a"), NotebookText.Markdown("[x](a%00b.md) ![y](a%00b.png) [z](<\u001b]0;title.md>)")));
        var brackets = new string('(', 20_000);
        _folder.Write("notebooks/b.ipynb", NotebookText.Of(NotebookText.Markdown($"# B\n\n```csharp\n{brackets}\n```"), NotebookText.Code(brackets), NotebookText.Code("int x;")));

        var result = await CliInProcess.RunAsync(_folder.Path, "run", "--no-execute");

        Assert.Equal(ExitCodes.Success, result.ExitCode);
        Assert.Equal(
            [
                "warning: notebooks/a.ipynb links to a%00b.md, which does not exist.",
                "warning: notebooks/a.ipynb links to a%00b.png, which does not exist.",
                "warning: notebooks/a.ipynb links to \\u001b]0;title.md, which does not exist.",
                $"warning: notebooks/a.ipynb has Markdown that is nested too deeply, so it is shown as plain text: {deep[..40]}.",
            ],
            result.ErrorLines);
        Assert.Contains($"<pre><code id=\"p.1\">{deep.Replace(">", "&gt;")} &lt;b&gt;a", _folder.Read("book/a.html"), StringComparison.Ordinal);
        Assert.Contains("<h1 id=\"b\">", _folder.Read("book/b.html"), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _calls.Dispose();
        _folder.Dispose();
    }

    [GeneratedRegex("(href|src|action)=\"\\s*javascript", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ScriptAddress();
}
