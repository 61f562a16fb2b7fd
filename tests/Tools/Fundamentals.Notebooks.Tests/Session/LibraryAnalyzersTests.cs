using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Notebooks.Tests.Session;

[Trait("Runs", "InCi")]
public sealed class LibraryAnalyzersTests : IDisposable
{
    private const string Reference = "#r \"Tea.dll\"";

    private const string Analyzer = """
        using System.Collections.Generic;
        using System.Linq;
        using Microsoft.CodeAnalysis;

        public static class NoCoffee
        {
            static readonly DiagnosticDescriptor Rule =
                new("TEA1", "Tea", "Use tea.", "Tea", DiagnosticSeverity.Warning, true);

            public static IEnumerable<Diagnostic> Analyze(Compilation cell, System.Threading.CancellationToken token)
            {
                foreach (var word in cell.SyntaxTrees.Single().GetRoot().DescendantTokens())
                {
                    if (word.Text == "cocoa") throw new System.Exception("Spilled.");
                    if (word.Text == "coffee") yield return Diagnostic.Create(Rule, word.GetLocation());
                }
            }
        }
        """;

    private readonly TemporaryFolder _folder = new();

    public LibraryAnalyzersTests()
    {
        Compile("Tea", """[assembly: System.Reflection.AssemblyMetadata("NotebookAnalyzer", "NoCoffee, Tea.Rules")]""");
        Compile("Tea.Rules", Analyzer);
    }

    [Fact]
    public async Task Run_AfterALibraryNamesAnAnalyzer_ShowsItsWarningsWhereTheCodeWasWritten()
    {
        const string Loop = "for (var i = 0; i < 1; i++) { var coffee = i; }";

        Assert.Equal(
            ["", "", "Cell 3, line 1, column 35: warning TEA1: Use tea.\n", ""],
            await WarningsAsync(Loop, Reference, Loop, $"#pragma warning disable TEA1\n{Loop}"));
    }

    [Fact]
    public async Task Run_AnalyzerThrows_WarnsAndRunsTheCell() => Assert.EndsWith(
        "warning AD0001: The analyzer NoCoffee, Tea.Rules failed, so this cell wasn't checked: Spilled.\n",
        (await WarningsAsync(Reference, "var cocoa = 1;", "cocoa++;"))[2]);

    [Fact]
    public async Task Run_LibraryWasCopiedWithoutItsAnalyzer_IsSilent()
    {
        File.Delete(_folder["Tea.Rules.dll"]);

        Assert.Equal(["", ""], await WarningsAsync(Reference, "var coffee = 1;"));
    }

    [Fact]
    public void Diagnose_LibraryInACellAbove_UnderlinesItsWarnings()
    {
        var loadContext = new SessionLoadContext();
        var references = new DirectiveResolver(_folder.Path, loadContext);
        var chain = new ScriptChain(references, new CellSourceResolver(_folder.Path), loadContext);
        var editor = new CellEditor(references, chain.Options(scriptClassName: null));

        Assert.Equal(
            new EditorDiagnostic(4, 10, "warning", "TEA1", "Use tea."),
            Assert.Single(editor.Diagnose([Reference], "var coffee = 1;")));
    }

    public void Dispose() => _folder.Dispose();

    private async Task<List<string>> WarningsAsync(params string[] cells)
    {
        using var session = new SessionUnderTest(new SessionOptions { WorkingDirectory = _folder.Path });
        List<string> warnings = [];
        foreach (var cell in cells)
        {
            var outputs = await session.RunAsync(cell);
            warnings.Add(string.Concat(outputs.Select(output => Assert.IsType<StreamOutput>(output).Text)));
        }

        return warnings;
    }

    private void Compile(string name, string code)
    {
        var roslyn = MetadataReference.CreateFromFile(typeof(Compilation).Assembly.Location);
        var library = CSharpCompilation.Create(
            name, [CSharpSyntaxTree.ParseText(code)], [.. FrameworkReferences.All, roslyn],
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        var result = library.Emit(_folder[$"{name}.dll"]);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
    }
}
