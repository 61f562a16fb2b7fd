using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Fundamentals.Notebooks.Session;

/// <summary>Runs the analyzers that a session's libraries bring along.</summary>
/// <remarks>
/// A library names one with <c>[assembly: AssemblyMetadata("NotebookAnalyzer", "Type, Assembly")]</c>. The type has a
/// method <c>public static IEnumerable&lt;Diagnostic&gt; Analyze(Compilation, CancellationToken)</c>. Roslyn's own
/// analyzer driver isn't used, because it compiles each cell again and needs the thread pool to make progress.
/// </remarks>
/// <param name="load">Loads an assembly the way a cell would.</param>
internal sealed class LibraryAnalyzers(Func<AssemblyName, Assembly> load)
{
    private const string MetadataKey = "NotebookAnalyzer";

    private readonly Dictionary<string, Analyze?> _analyzers = new(StringComparer.Ordinal);

    private delegate IEnumerable<Diagnostic> Analyze(Compilation cell, CancellationToken cancellationToken);

    /// <summary>Looks for analyzers in the libraries that a cell references with <c>#r</c>.</summary>
    public void Discover(CSharpCompilation cell)
    {
        // DirectiveReferences would leave out what is already referenced, which in the browser is every library.
        var directives = cell.SyntaxTrees[^1].GetCompilationUnitRoot().GetReferenceDirectives();
        var names =
            from reference in directives.Select(cell.GetDirectiveReference).OfType<MetadataReference>()
            from attribute in cell.GetAssemblyOrModuleSymbol(reference)?.GetAttributes() ?? []
            where attribute.AttributeClass?.Name == nameof(AssemblyMetadataAttribute)
                && attribute.ConstructorArguments is [{ Value: MetadataKey }, { Value: string }]
            select (string)attribute.ConstructorArguments[1].Value!;
        foreach (var name in names)
            _analyzers.TryAdd(name, null);
    }

    /// <summary>Finds the warnings for a cell, except those that it disables with <c>#pragma</c>.</summary>
    public List<Diagnostic> Run(Compilation cell, CancellationToken cancellationToken = default)
    {
        var found = _analyzers.Keys.ToList().SelectMany(name => Run(name, cell, cancellationToken)).ToList();
        return found.Count == 0
            ? found
            : [.. CompilationWithAnalyzers.GetEffectiveDiagnostics(found, cell).Where(each => !each.IsSuppressed)];
    }

    private List<Diagnostic> Run(string name, Compilation cell, CancellationToken cancellationToken)
    {
        try
        {
            var analyze = _analyzers[name] ??= Load(name);
            return [.. analyze(cell, cancellationToken)];
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or ThreadInterruptedException))
        {
            return [Warn(cell, $"The analyzer {name} failed, so this cell wasn't checked: {failure.Message}")];
        }
    }

    // AD0001 is the compiler's own ID for an analyzer that throws.
    private static Diagnostic Warn(Compilation cell, string message) => Diagnostic.Create(
        "AD0001", "Analyzers", message, DiagnosticSeverity.Warning, DiagnosticSeverity.Warning,
        isEnabledByDefault: true, warningLevel: 1, location: cell.SyntaxTrees.Last().GetLocation(default));

    private Analyze Load(string name)
    {
        try
        {
            var type = Type.GetType(name, load, typeResolver: null, throwOnError: true)!;
            return (Analyze)Delegate.CreateDelegate(typeof(Analyze), type, nameof(Analyze));
        }
        catch (FileNotFoundException)
        {
            // A library works without its analyzer, and builds that use the library don't copy it.
            return static (_, _) => [];
        }
    }
}
