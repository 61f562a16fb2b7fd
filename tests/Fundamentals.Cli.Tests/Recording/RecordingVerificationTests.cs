using Fundamentals.Book.Pages;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Tests.Recording;

public sealed class RecordingVerificationTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly NotebookDocument _notebook;

    public RecordingVerificationTests()
    {
        _folder.Write("02-cap.ipynb", NotebookText.Of(NotebookText.Markdown("# CAP")));
        _notebook = NotebookDocument.Load(_folder["02-cap.ipynb"]);
        new Recordings(_notebook.Path).Write(new Dictionary<string, string> { ["removed"] = "{}" });
        new Recordings(_notebook.Path).Write(new Dictionary<string, string> { ["race"] = "“sold”" });
    }

    [Fact]
    public void Moves_AsRecorded_AreFine() => Assert.Empty(PlacesOfFindings(new() { ["race"] = "“sold”" }));

    [Fact]
    public void Moves_ThatHaveChangedOrAreNew_AreNamed() => Assert.Equal(
        ["the recorded moves of race", "the recorded moves of crash"],
        PlacesOfFindings(new() { ["race"] = "“free”", ["crash"] = "{}" }));

    [Fact]
    public void Recording_OfAGameThatIsGone_IsNamed() => Assert.Single(PlacesOfFindings([]));

    [Fact]
    public void Recording_ThatIsDamaged_IsNamed()
    {
        _folder.Write("recordings/02-cap/race.json.gz", "not gzip");

        Assert.Single(PlacesOfFindings(new() { ["race"] = "“sold”" }));
    }

    public void Dispose() => _folder.Dispose();

    private IEnumerable<string> PlacesOfFindings(Dictionary<string, string> moves) =>
        Verification.Of(new Execution("02", _notebook, _notebook, Failure: null, TimeSpan.Zero) { Recordings = moves })
            .Select(finding => finding.Place);
}
