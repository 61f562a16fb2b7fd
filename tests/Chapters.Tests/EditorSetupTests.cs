using System.Text.Json.Nodes;

namespace Chapters.Tests;

/// <summary>The settings and scripts that prepare VS Code and the dev container.</summary>
public sealed class EditorSetupTests
{
    private static readonly JsonNode Container = NewContainer.Configuration["customizations"]!["vscode"]!;

    [Fact]
    public void Extensions_InTheContainer_AreOursWithJupyterAsAFallback() => Assert.Subset(
        Container["extensions"]!.AsArray().GetValues<string>().ToHashSet(),
        new HashSet<string> { $"/home/{NewContainer.Configuration["remoteUser"]}/course.vsix", "ms-toolsai.jupyter" });

    [Fact]
    public void Settings_InTheContainerCloneAndWorkspace_OpenNotebooksInTheBuiltInEditor()
    {
        string[] files =
            [".vscode/settings.json", "src/Fundamentals.Cli/Workspaces/Templates/workspace-settings.json"];

        var settings = files.Select(file => JsonNode.Parse(Read(file))!).Append(Container["settings"]!);

        Assert.All(settings, one =>
            Assert.Equal("jupyter-notebook", (string?)one["workbench.editorAssociations"]?["*.ipynb"]));
    }

    [Theory]
    [InlineData("update", false)]
    [InlineData("install", true)]
    public async Task OnCreate_WhenAnAptCommandFails_TriesToInstallTheServersAndSucceeds(string failing, bool warns)
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("A container runs Linux.");
            return;
        }

        using var folder = new TemporaryFolder();
        var script = folder.Write(".devcontainer/on-create.sh", Read(".devcontainer/on-create.sh"));
        folder.Write(".devcontainer/update-content.sh", "");
        var aptGet = folder.Write("bin/apt-get", $"#!/bin/sh\necho \"apt-get $*\"\n[ \"$1\" != {failing} ]\n");
        var sudo = folder.Write("bin/sudo", "#!/bin/sh\nexec \"$@\"\n");
        File.SetUnixFileMode(aptGet, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        File.SetUnixFileMode(sudo, File.GetUnixFileMode(aptGet));

        using var run = new ProgramRun("bash", [script], ("PATH", $"{folder["bin"]}:/usr/bin:/bin"));
        var (exitCode, output, error) = await run.EndAsync();

        Assert.Equal((0, ""), (exitCode, error));
        Assert.Matches("apt-get install .* etcd-server ", output);
        Assert.Equal(warns, output.Contains("could not be installed", StringComparison.Ordinal));
    }

    private static string Read(string file) => File.ReadAllText(Path.Combine(Book.Root, file));
}
