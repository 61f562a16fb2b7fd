using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>The labs as a learner runs them, in Jupyter on the installed kernel: they start real systems, break them, and find what their text says.</summary>
[Trait("Runs", "InCi")]
public sealed class LabTests(PrebuiltContainer container) : IClassFixture<PrebuiltContainer>
{
    [Theory]
    [MemberData(nameof(Book.FirstLab), MemberType = typeof(Book))]
    public Task Execute_FirstLab_FindsWhatItsTextSays(string lab) => FindsWhatItsTextSaysAsync(container, lab);

    [Theory]
    [MemberData(nameof(Book.OtherLabs), MemberType = typeof(Book))]
    [Trait("Runs", "InFull")]
    public Task Execute_OtherLabs_FindWhatTheirTextSays(string lab) => FindsWhatItsTextSaysAsync(container, lab);

    internal static async Task FindsWhatItsTextSaysAsync(NewContainer container, string lab)
    {
        var python = await Jupyter.RequirePythonAsync("jupyter_client", "nbclient");
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A container runs Linux.");

        var cells = (await container.ExecuteAsync(python, lab)).Cells;

        var said = cells.SelectMany(cell => cell.Outputs).OfType<ResultOutput>().Select(result => result.Data.Text);
        Assert.SkipWhen(said.Contains("This lab runs on Garnet."), "No Redis. On Debian and Ubuntu: apt-get install redis-server");
        Assert.All(NotebookDocument.Load(Book.PathOf(lab)).Cells.Zip(cells, OutputComparison.FirstDifference), difference => Assert.True(difference is null, difference));
    }
}
