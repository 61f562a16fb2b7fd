using System.ComponentModel;
using System.Reflection;
using Chapters.Tests.Determinism;
using Fundamentals.Book.Reference;
using Fundamentals.Charts;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis.CSharp;

namespace Chapters.Tests.Compatibility;

/// <summary>A chart or scenario is either used by a current notebook, or retired: hidden, but still working.</summary>
public sealed class RetiredTypeTests
{
    private const string Setup = "#!import \"setup.csx\"";

    private static readonly HashSet<string> ScenarioNames =
    [
        .. FileNamesIn("src/Fundamentals.Exercises/Scenarios"),
        .. FileNamesIn("src/Fundamentals.Exercises/Compatibility/Scenarios"),
    ];

    private static readonly Type[] ChartsAndScenarios =
    [
        .. typeof(Picture).Assembly.GetExportedTypes().Where(type => !type.IsNested && Draws(type)),
        .. typeof(Exercise).Assembly.GetExportedTypes().Where(type => ScenarioNames.Contains(type.Name)),
    ];

    [Fact]
    public void ChartsAndScenarios_AreRetiredExactlyIfNoNotebookUsesThem()
    {
        var words = Directory.GetFiles(Book.PathOf("."), "*.ipynb", SearchOption.AllDirectories)
            .Where(path => !path.Contains(".ipynb_checkpoints", StringComparison.Ordinal))
            .SelectMany(path => NotebookDocument.Load(path).Cells.Where(NotebookRunner.IsRunnable))
            .SelectMany(cell => SyntaxFactory.ParseTokens(cell.Source).Select(token => token.Text)).ToHashSet();
        var named = ChartsAndScenarios.Where(type => words.Contains(type.Name)).ToList();
        var used = named.Concat(named.SelectMany(ReturnTypesOf)).ToHashSet();

        var mistakes = ChartsAndScenarios.Where(type => IsHidden(type) == used.Contains(type))
            .Select(type => IsHidden(type)
                ? $"{type.Name} is retired, but a notebook uses it."
                : $"No notebook uses {type.Name}. Retire it as docs/architecture.md describes.");

        Assert.Equal("", string.Join('\n', mistakes));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void CompletionAndApiReference_ListExactlyTheCurrentChartsAndScenarios()
    {
        var (folder, loadContext) = (Book.PathOf("."), new SessionLoadContext());
        var references = new DirectiveResolver(folder, loadContext);
        var chain = new ScriptChain(references, new CellSourceResolver(folder), loadContext);
        var editor = new CellEditor(references, chain.Options(scriptClassName: null));
        var all = ChartsAndScenarios.Select(type => type.Name).ToList();
        var current = ChartsAndScenarios.Where(type => !IsHidden(type)).Select(type => type.Name).ToList();

        var suggested = editor.Complete([Setup], "", 0)!.Items.Select(item => item.Label);
        var documented = CourseLibraries.Load(Book.Root).Namespaces.SelectMany(types => types).Select(ApiSurface.NameOf);

        Assert.Contains(nameof(SpaceTimeChart), all.Except(current));
        Assert.Equal(current, all.Intersect(suggested));
        Assert.Equal(current, all.Intersect(documented));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Cell_ThatNamesRetiredTypes_RunsWithoutWarnings()
    {
        using var session = new CSharpSession(new() { WorkingDirectory = Book.PathOf(".") });
        await session.TextOfAsync(Setup);

        var text = await session.TextOfAsync("""
            var (_, _, trace) = SlowDependency.Run("shop", _ => Task.FromResult(true));
            Console.Write(SpaceTimeChart.Of(trace, "Still drawn", new SpaceTimeOptions { MaxLines = 2 }).Title);
            """);

        Assert.Equal("Still drawn", text);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Workspace_HasTheRetiredScenariosWhereReleasedChaptersLinkToThem()
    {
        var files = WorkspaceContents.Of(new Repository(Book.Root)).Select(file => file.Name).ToList();

        Assert.Contains("src/Fundamentals.Exercises/Caching/CacheFlush.cs", files);
        Assert.Contains("src/Fundamentals.Exercises/FailureModes/SlowDependency.cs", files);
    }

    private static IEnumerable<string> FileNamesIn(string folder) =>
        Directory.GetFiles(Path.Combine(Book.Root, folder), "*.cs", SearchOption.AllDirectories)
            .Select(path => Path.GetFileNameWithoutExtension(path));

    private static IEnumerable<Type> ReturnTypesOf(Type type) => type.GetMethods().Select(method => method.ReturnType);

    private static bool Draws(Type type) =>
        ReturnTypesOf(type).Any(result => result == typeof(Picture) || result == typeof(Diagram));

    private static bool IsHidden(Type type) =>
        type.GetCustomAttribute<EditorBrowsableAttribute>()?.State == EditorBrowsableState.Never;
}
