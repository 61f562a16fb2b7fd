using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Tests.Session;

public sealed class FileAdviceTests : IDisposable
{
    private const string Manifest = ".fundamentals/workspace.json";

    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("setup.csx", "Renew the script.")]
    [InlineData("Cell 1", "Renew the lab.")]
    public void CompileError_InAFileWithAdvice_EndsWithIt(string place, string advice)
    {
        _folder.Write(Manifest, """{"advice": {"setup.csx": "Renew the script.", "labs/1.ipynb": "Renew the lab."}}""");

        Assert.Equal(advice, LastLineOfErrorIn(place == "Cell 1" ? place : _folder[place]));
    }

    [Theory]
    [InlineData("""{"advice": {"other.csx": "Renew it."}}""")]
    [InlineData("""{"version": 1}""")]
    [InlineData("""{"advice": 1}""")]
    [InlineData("{")]
    public void CompileError_WithoutUsableAdvice_EndsWithItsCaret(string manifest)
    {
        _folder.Write(Manifest, manifest);

        Assert.Contains("^", LastLineOfErrorIn(_folder["setup.csx"]), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private string LastLineOfErrorIn(string path)
    {
        var failure = new CellCompilationException([new CellDiagnostic("CS0103", "Unknown", path, 0, 0, 1, "x")]);
        var options = new SessionOptions { NotebookPath = _folder["labs/1.ipynb"] };
        return CellErrors.From(failure, "Cell 1", options).Traceback[^1];
    }
}
