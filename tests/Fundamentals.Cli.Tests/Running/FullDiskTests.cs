using Fundamentals.Book;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Running;

/// <summary>
/// The program on a disk of one megabyte, which its pages do not fit on. Mounting that disk takes sudo, so this must stay
/// out of the quick tier.
/// </summary>
[Trait("Runs", "InCi")]
public sealed class FullDiskTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("why.html", "check --model register --explain disk/why.html history.txt")]
    [InlineData("assets/plotly-subset.js", "run --no-execute a.ipynb --output disk")]
    public async Task Page_DoesNotFit_IsOneLineAndTheOneBeforeStays(string tooLarge, string arguments)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Mounts a small disk as Linux does.");
        _folder.Write("history.txt", "0 :invoke :write 1\n0 :ok :write 1");
        _folder.Write("a.ipynb", NotebookText.Of());
        Directory.CreateDirectory(_folder["disk"]);

        // Only the script sees the disk, which is gone when it ends.
        _folder.Write("script", $"""
            mount -t tmpfs -o size=1m tmpfs disk && echo '{OwnFile.Mark}before' > disk/why.html || exit
            '{DotnetHost.Path}' '{AppContext.BaseDirectory}Fundamentals.Cli.dll' {arguments} > /dev/null
            echo $?
            cat disk/why.html
            find disk -name '*.tmp'
            """);
        var asRoot = Environment.IsPrivilegedProcess ? "" : "sudo --non-interactive ";
        using var run = new ProgramRun("sh", ["-c", $"{asRoot}unshare --mount sh script"], _folder.Path);
        var (_, output, error) = await run.EndAsync();

        Assert.SkipWhen(output.Length == 0, $"No disk can be mounted here: {error}");
        Assert.Equal($"{ExitCodes.BadInput}\n{OwnFile.Mark}before\n", output);
        Assert.StartsWith($"No space left on device : '{_folder["disk"]}/{tooLarge}", Assert.Single(error.Split('\n', StringSplitOptions.RemoveEmptyEntries)), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();
}
