using Fundamentals.Cli.Workspaces;

namespace Fundamentals.Cli.Tests.Workspaces;

[Trait("Runs", "InCi")]
public sealed class GitGuardTests : IDisposable
{
    private readonly TemporaryFolder _clone = new();

    [Theory]
    [InlineData("my-course", ".")]
    [InlineData("my-course", "my-course/shop")]
    [InlineData("my-course/my-course", ".")]
    [InlineData("team/ann", ".")]
    public async Task GitClean_AfterAnUpdate_DeletesTheBuildButNotTheWork(string workspace, string typedIn)
    {
        await CreateCloneAsync();
        _clone.Write("artifacts/Course.dll", "built");
        _clone.Write($"{workspace}/shop/Fix.cs", "mine");
        Update(workspace);

        await GitAsync(typedIn, "clean", "-xfd");

        Assert.True(_clone.Has($"{workspace}/shop/Fix.cs"));
        Assert.Equal(typedIn != ".", _clone.Has("artifacts/Course.dll"));
    }

    [Theory]
    [InlineData("workshop")]
    [InlineData("team/#1 [Zoë]")]
    public async Task GitAdd_WithAWorkspaceOfAnotherName_AddsOnlyTheClonesFiles(string workspace)
    {
        await CreateCloneAsync();
        _clone.Write("new.md", "a change");
        Update(workspace);
        var excluded = _clone.Read(".git/info/exclude");
        Update(workspace);

        await GitAsync(".", "add", "-A");

        Assert.Equal(".gitignore\nFundamentals.sln\nnew.md", (await GitAsync(".", "ls-files")).Trim());
        Assert.Equal(excluded, _clone.Read(".git/info/exclude"));
    }

    [Fact]
    public async Task GitInit_InAProtectedWorkspace_GivesARepositoryThatUpdatesLeaveAlone()
    {
        await CreateCloneAsync();
        Update("my-course");

        await GitAsync("my-course", "init");
        await GitAsync("my-course", "checkout", "-b", "mine");
        await GitAsync("my-course", "add", "setup.csx");
        Update("my-course");

        var status = await GitAsync("my-course", "status", "--short", "--branch");
        Assert.Contains("on mine", status);
        Assert.Contains("A  setup.csx", status);
    }

    [Fact]
    public void Update_OutsideAClone_AddsNoRepository()
    {
        Update("my-course");

        Assert.False(Path.Exists(_clone["my-course/.git"]));
    }

    public void Dispose() => _clone.Dispose();

    private async Task CreateCloneAsync()
    {
        _clone.Write("Fundamentals.sln", "");
        _clone.Write(".gitignore", "artifacts/\n/my-course/\n");
        await GitAsync(".", "init");
        await GitAsync(".", "add", ".");
    }

    private void Update(string workspace) =>
        new Workspace(_clone[workspace]).Update([new("setup.csx", [])], [], TestContext.Current.CancellationToken);

    private async Task<string> GitAsync(string folder, params string[] arguments)
    {
        using var git = new ProgramRun("git", arguments, _clone[folder], ("LC_ALL", "C"));
        return (await git.EndAsync()).Output;
    }
}
