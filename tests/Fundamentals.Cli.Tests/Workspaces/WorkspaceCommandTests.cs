using Fundamentals.Cli.Commands;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Tests.Workspaces;

[Collection(CliInProcess.Collection)]
[Trait("Runs", "InCi")]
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
    public async Task Code_WithAnEditorThatDoesNotExist_IsRefusedBeforeWritingAnything()
    {
        var result = await CliInProcess.RunAsync(_folder.Path, "code", "mine", "--editor", "no-such-editor");

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.Contains("--editor: 'no-such-editor'", result.Error);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Theory]
    [InlineData(false, "my-course/my-course")]
    [InlineData(true, "my-course")]
    public void FindTarget_ExportUnpackedOneFolderTooDeep_IsUsedUnlessItIsInAWorkspace(bool isInOne, string expected)
    {
        _folder.Write("my-course/my-course/.fundamentals/workspace.json", "{}");
        if (isInOne)
            _folder.Write("my-course/.fundamentals/workspace.json", "{}");

        Assert.Equal(Path.GetFullPath(_folder[expected]), InitCommand.FindTarget(_folder["my-course"]));
    }

    [Fact]
    public async Task Verify_InAWorkspace_LoadsItsOwnLibrariesAndShowsWhatTheyFormat()
    {
        const string Libraries = $"{WorkspaceContents.Libraries}/course";
        WriteWorkspace($$"""
            #r "{{Libraries}}/Fundamentals.Core.dll"
            #r "{{Libraries}}/Microsoft.DotNet.Interactive.Formatting.dll"
            using Fundamentals.Clocks;
            var context = System.Runtime.Loader.AssemblyLoadContext.GetLoadContext(typeof(Dot).Assembly);
            Microsoft.DotNet.Interactive.Formatting.Formatter.Register<Dot>(_ => $"from {context.Name}");
            default(Dot)
            """);
        foreach (var file in Directory.GetFiles(Repository.Own!.BuildFolder("Fundamentals.Exercises"), "*.dll"))
            File.Copy(file, _folder.Write($"my-course/{Libraries}/{Path.GetFileName(file)}", ""), overwrite: true);

        var result = await CliInProcess.RunAsync(_folder["my-course"], "verify", "--keep", _folder["kept"]);

        Assert.Equal((ExitCodes.Success, ""), (result.ExitCode, result.Error));
        Assert.Contains("from C# session", _folder.Read("kept/00.ipynb"));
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
    [InlineData("run")]
    [InlineData("verify")]
    public async Task Command_InAWorkspaceWithoutItsLibraries_SaysWhatToDo(string verb)
    {
        WriteWorkspace("#r \".fundamentals/lib/course/Fundamentals.dll\"");

        var result = await CliInProcess.RunAsync(_folder["my-course"], verb);

        Assert.Equal(ExitCodes.BadInput, result.ExitCode);
        Assert.EndsWith("To restore the workspace's libraries, run init again.", Assert.Single(result.ErrorLines));
    }

    [Fact]
    public async Task Verify_WithAKeptSetupThatNamesARemovedLibrary_SaysHowToRenewIt()
    {
        WriteWorkspace("#!import \"setup.csx\"");
        _folder.Write("my-course/setup.csx", "#r \".fundamentals/lib/course/Removed.dll\"");
        WorkspaceFile[] course = [new("setup.csx", [])];
        new Workspace(_folder["my-course"]).Update(course, [], TestContext.Current.CancellationToken);

        var result = await CliInProcess.RunAsync(_folder["my-course"], "verify");

        Assert.EndsWith("fundamentals init --renew setup.csx", Assert.Single(result.ErrorLines));
    }

    [Fact]
    public async Task Verify_InANewWorkspace_RunsItsNotebooksAndPasses()
    {
        WriteWorkspace("System.IO.File.WriteAllText(\"ran\", \"\");\n1 + 1");

        var result = await CliInProcess.RunAsync(_folder["my-course"], "verify");

        Assert.Equal((ExitCodes.Success, ""), (result.ExitCode, result.Error));
        Assert.Contains("1 notebook: every cell runs, and no saved output differs.", result.Output);
        Assert.True(_folder.Has("my-course/ran"));
    }

    [Fact]
    public async Task Verify_WorkspaceNotebooksNamedFromTheClone_ReportsOnlyFailuresAndStaleOutputs()
    {
        WriteWorkspace("throw new Exception(\"boom\");");
        var cells = NotebookText.Of(NotebookText.Code("1"), NotebookText.Code("2"), NotebookText.Code("3"));
        var notebook = NotebookDocument.Load(_folder.Write("my-course/01.ipynb", cells));
        notebook.WithCells([notebook.Cells[0], Saved(notebook.Cells[1], "2"), Saved(notebook.Cells[2], "4")])
            .Save(notebook.Path);
        var (first, second) = (Path.Combine("my-course", "00.ipynb"), Path.Combine("my-course", "01.ipynb"));

        var result = await CliInProcess.RunAsync(_folder.Path, "verify", first, second);

        Assert.Equal(ExitCodes.Differs, result.ExitCode);
        Assert.Equal(
            [
                $"{first}, when rerun: {first}, cell 1, line 1: Exception: boom",
                $"{second}, cell 3: output, line 1:",
                "saved: 4",
                "now:   3",
            ],
            result.ErrorLines);
        Assert.Contains("restart the kernel, run all cells and save", result.Output);

        static Cell Saved(Cell cell, string value) =>
            cell.WithOutputs([new ResultOutput(MimeBundle.FromText(value))], executionCount: 17);
    }

    public void Dispose() => _folder.Dispose();

    private void WriteWorkspace(string code)
    {
        _folder.Write("Fundamentals.sln", "");
        _folder.Write("my-course/.fundamentals/lock", "");
        _folder.Write("my-course/00.ipynb", NotebookText.Of(NotebookText.Code(code)));
    }
}
