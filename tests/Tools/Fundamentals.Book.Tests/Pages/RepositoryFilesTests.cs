using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class RepositoryFilesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public RepositoryFilesTests()
    {
        _folder.Write("mine/secret.md", "secret");
        _folder.Write("repository/docs/a.md", "a");
        _folder.Write("repository/.env", "secret");
        _folder.Write("repository/.git/config", "secret");
    }

    [Theory]
    [InlineData("repository/docs/a.md", "repository/docs/a.md")]
    [InlineData("mine/secret.md", null)]
    [InlineData("repository/.git/config", null)]
    public void Find_AFile_IsShownOnlyFromInsideAndInSight(string path, string? found) =>
        Assert.Equal(found is null ? null : _folder[found], RepositoryFiles.Find(_folder["repository"], _folder[path]));

    [Theory]
    [InlineData("repository", "repository/docs/same.md", "repository/docs/a.md")]
    [InlineData("link", "link/docs/a.md", "link/docs/a.md")]
    [InlineData("repository", "repository/docs/file.md", null)]
    [InlineData("repository", "repository/docs/again.md", null)]
    [InlineData("repository", "repository/docs/hidden.md", null)]
    [InlineData("repository", "repository/folder/secret.md", null)]
    public void Find_ThroughALink_JudgesItsTarget(string root, string path, string? found)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating a link needs privileges.");
        File.CreateSymbolicLink(_folder["repository/docs/file.md"], "../../mine/secret.md");
        File.CreateSymbolicLink(_folder["repository/docs/again.md"], "file.md");
        File.CreateSymbolicLink(_folder["repository/docs/hidden.md"], "../.env");
        File.CreateSymbolicLink(_folder["repository/docs/same.md"], "a.md");
        Directory.CreateSymbolicLink(_folder["repository/folder"], _folder["mine"]);
        Directory.CreateSymbolicLink(_folder["link"], _folder["repository"]);

        Assert.Equal(found is null ? null : _folder[found], RepositoryFiles.Find(_folder[root], _folder[path]));
    }

    public void Dispose() => _folder.Dispose();
}
