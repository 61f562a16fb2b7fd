using Chapters.Tests.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Chapters.Tests.Rounds;

/// <summary>Plays one version of a round after another, and runs only the cells that its game needs.</summary>
internal sealed class RoundSession(Round round) : IDisposable
{
    private readonly CSharpSession _session =
        new(new SessionOptions { WorkingDirectory = Book.FolderOf(round.Notebook), TakesClicks = true });

    private readonly List<Cell> _cells = FindNeededCells(round);
    private readonly List<string> _sourcesThatRan = [];

    /// <summary>Gets why the latest version had no game, or null.</summary>
    public string? Error { get; private set; }

    public static CompilationUnitSyntax Parse(string code) => CSharpSyntaxTree
        .ParseText(code, new CSharpParseOptions(LanguageVersion.Preview, kind: SourceCodeKind.Script))
        .GetCompilationUnitRoot();

    /// <summary>Returns the game's panel, or null if a cell fails.</summary>
    /// <param name="edited">The code that takes the place of some cells' own, by their IDs.</param>
    public async Task<ShownControls?> RunAsync(IReadOnlyDictionary<string, string> edited)
    {
        var sources = _cells.ConvertAll(cell => edited.GetValueOrDefault(cell.Id!) ?? cell.Source);
        var unchanged = sources.SkipLast(1).Zip(_sourcesThatRan).TakeWhile(pair => pair.First == pair.Second).Count();
        _sourcesThatRan.RemoveRange(unchanged, _sourcesThatRan.Count - unchanged);
        List<CellOutput> outputs = [];
        foreach (var source in sources.Skip(unchanged))
        {
            outputs.Clear();
            using var interrupt = new CancellationTokenSource(Patience.Limit);
            var result = await _session.RunAsync(source, 1, outputs.Add, interrupt.Token);
            Error = result.Error?.Message;
            if (!result.Succeeded)
                return null;
            _sourcesThatRan.Add(source);
        }

        return ShownControls.In(_session, outputs).Single();
    }

    public void Dispose() => _session.Dispose();

    private static List<Cell> FindNeededCells(Round round)
    {
        var above = Book.Load(round.Notebook).Cells.TakeWhile(cell => cell.Id != round.Game.Id)
            .Where(NotebookRunner.IsRunnable).ToList();
        List<Cell> needed = [round.Game];
        var wanted = NamesUsedBy(round.Game).ToHashSet();
        foreach (var cell in above.Skip(1).Reverse())
        {
            if (!wanted.Overlaps(Parse(cell.Source).Members.SelectMany(NamesOf)))
                continue;
            needed.Insert(0, cell);
            wanted.UnionWith(NamesUsedBy(cell));
        }

        return [above[0], .. needed];
    }

    private static IEnumerable<string> NamesUsedBy(Cell cell)
    {
        var nodes = Parse(cell.Source).DescendantNodes().ToList();
        return nodes.OfType<SimpleNameSyntax>().Select(name => name.Identifier.Text).Except(nodes.SelectMany(NamesOf));
    }

    private static IEnumerable<string> NamesOf(SyntaxNode declaration) => declaration switch
    {
        FieldDeclarationSyntax field => field.Declaration.Variables.SelectMany(NamesOf),
        VariableDeclaratorSyntax variable => [variable.Identifier.Text],
        ParameterSyntax parameter => [parameter.Identifier.Text],
        MethodDeclarationSyntax method => [method.Identifier.Text],
        BaseTypeDeclarationSyntax type => [type.Identifier.Text],
        DelegateDeclarationSyntax type => [type.Identifier.Text],
        _ => [],
    };
}
