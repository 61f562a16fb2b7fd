using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Workspaces;

[Collection(CliInProcess.Collection)]
public sealed class WorkspaceCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("file", "file is a file; init needs a folder.")]
    [InlineData("checkout", "checkout holds the course's own files. Choose a separate folder, such as my-course.")]
    [InlineData("", "DIR was given an empty path; specify a path, or omit DIR.")]
    [InlineData("--force", "Unrecognized option '--force'. For help: init --help")]
    public async Task Init_UnusableFolder_IsRefused(string folder, string message)
    {
        _folder.Write("file", "mine");
        _folder.Write("checkout/Fundamentals.sln", "");

        var result = await CliInProcess.RunAsync(_folder.Path, "init", folder);

        Assert.Equal((ExitCodes.BadInput, message), (result.ExitCode, result.Error.Trim()));
        Assert.Equal(2, Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories).Length);
    }

    [Fact]
    public async Task Run_InAWorkspaceInsideACheckout_UsesTheWorkspace()
    {
        WriteWorkspace("1 + 1");

        var result = await CliInProcess.RunAsync(_folder["my-course"], "run", "--no-execute");

        Assert.Equal(ExitCodes.Success, result.ExitCode);
        Assert.True(_folder.Has("my-course/book/00.html"));
    }

    [Theory]
    [InlineData("run", "#r \".fundamentals/lib/course/Fundamentals.dll\"", "To restore the workspace's libraries, run init again.")]
    [InlineData("verify", "1 + 1", "Name a notebook that you have run and saved.")]
    public async Task Command_ThatCannotWorkInAWorkspace_SaysWhatToDo(string verb, string code, string advice)
    {
        WriteWorkspace(code);

        var result = await CliInProcess.RunAsync(_folder["my-course"], verb);

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.EndsWith(advice, Assert.Single(result.ErrorLines));
    }

    public void Dispose() => _folder.Dispose();

    private void WriteWorkspace(string code)
    {
        _folder.Write("Fundamentals.sln", "");
        _folder.Write("my-course/.fundamentals/lock", "");
        _folder.Write("my-course/00.ipynb", NotebookText.Of(NotebookText.Code(code)));
    }
}
