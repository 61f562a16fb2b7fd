using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;

namespace Fundamentals.Cli.Tests.Workspaces;

/// <summary>Runs the real SDK on projects that only note that they were built.</summary>
[Collection(CliInProcess.Collection)]
[Trait("Runs", "InCi")]
public sealed class CourseBuildTests : IDisposable
{
    private const string Project = """
        <Project DefaultTargets="Build">
          <Target Name="Restore" />
          <Target Name="Build">
            <WriteLinesToFile File="../../artifacts/bin/$(MSBuildProjectName)/library.dll" Lines="built" />
            <WriteLinesToFile File="../../builds.txt" Lines="$(MSBuildProjectName)" />
          </Target>
        </Project>
        """;

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Run_Again_BuildsOnlyAfterASourceOrAnOutputHasChanged()
    {
        string[] projects = ["Fundamentals.Labs", "Fundamentals.Kernel"];
        _folder.Write("src/Fundamentals.Labs/Fundamentals.Labs.csproj", Project);
        _folder.Write("src/Tools/Fundamentals.Kernel/Fundamentals.Kernel.csproj", Project.Replace("../../", "../../../"));

        Assert.Equal(projects, await BuildAsync());
        Assert.Empty(await BuildAsync());
        File.Delete(_folder["artifacts/bin/Fundamentals.Kernel/library.dll"]);
        Assert.Equal(["Fundamentals.Kernel"], await BuildAsync());
        _folder.Write("src/Fundamentals/New.cs", "");
        Assert.Equal(projects, await BuildAsync());
    }

    public void Dispose() => _folder.Dispose();

    private async Task<string[]> BuildAsync()
    {
        var builds = _folder.Write("builds.txt", "");
        await CourseBuild.RunAsync(new Repository(_folder.Path), TestContext.Current.CancellationToken);
        return await File.ReadAllLinesAsync(builds, TestContext.Current.CancellationToken);
    }
}
