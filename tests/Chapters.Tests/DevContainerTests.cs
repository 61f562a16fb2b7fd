namespace Chapters.Tests;

/// <summary>The first notebook, opened in a new container.</summary>
[Collection(NewContainer.Collection)]
public sealed class DevContainerTests(NewContainer container)
{
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Setup_InACleanFolder_MakesTheFirstNotebookFindItsKernel()
    {
        var python = await Jupyter.RequirePythonAsync("jupyter_client");
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A container runs Linux.");

        var opened = (string)NewContainer.Configuration["customizations"]!["codespaces"]!["openFiles"]![0]!;

        var said = await container.RunAsync(
            python, [Path.Combine(AppContext.BaseDirectory, "jupyter", "first_cell.py"), opened, "ConsistentHashRing.Of(\"a\", \"b\").Nodes.Count"]);

        Assert.Equal(["kernel: C# (Fundamentals)", "status: ok", "result: 2", "status: ok"], said.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains("Install Extension VSIX", await File.ReadAllTextAsync(Path.Combine(container.Repository, opened)));
    }

    [Theory]
    [MemberData(nameof(Book.FirstLab), MemberType = typeof(Book))]
    [Trait("Runs", "InFull")]
    public Task Setup_InACleanFolder_BuildsWhatALabNeeds(string lab) => LabTests.FindsWhatItsTextSaysAsync(container, lab);

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task UpdateContent_WithTheSameSources_BuildsNothingAgain()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A container runs Linux.");

        var said = await container.RunAsync("sh", ["-c", (string)NewContainer.Configuration["updateContentCommand"]!]);

        Assert.DoesNotContain("Building the", said);
        Assert.DoesNotContain("Could not install the Jupyter kernel", said);
    }
}
