using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Fundamentals.Analyzers;

/// <summary>
/// Warns when a client, a node or a helper that they call uses the wall clock, unseeded randomness or another thread.
/// It also warns when a message is tested for a union and, in a notebook, when the changed copy of an immutable value
/// is discarded.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DeterminismAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        ImmutableArray.Create(Rules.WallClock, Rules.Unseeded, Rules.OtherThread, Rules.UnionMatch);

    /// <summary>Finds the warnings for a project or a notebook cell. The notebook host calls this by name.</summary>
    /// <param name="compilation">The project, or a script submission whose predecessors are the earlier cells.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static IEnumerable<Diagnostic> Analyze(Compilation compilation, CancellationToken cancellationToken)
    {
        var warnings = new CallerSearch(compilation, cancellationToken).FindWarnings();
        warnings.AddRange(UnionMatches.FindWarnings(compilation));

        // This rule guesses from the names that notebooks use, so it applies only to cells.
        if (compilation is { ScriptCompilationInfo: not null })
            warnings.AddRange(DiscardedCopies.FindWarnings(compilation));
        return warnings;
    }

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(ReportPerFile);
    }

    // The search covers the whole project, but editors only underline warnings that are reported file by file.
    private static void ReportPerFile(CompilationStartAnalysisContext start)
    {
        var gate = new object();
        ILookup<SyntaxTree?, Diagnostic>? warnings = null;
        start.RegisterSemanticModelAction(file =>
        {
            lock (gate)
                warnings ??= Analyze(start.Compilation, file.CancellationToken).ToLookup(w => w.Location.SourceTree);
            foreach (var warning in warnings[file.SemanticModel.SyntaxTree])
                file.ReportDiagnostic(warning);
        });
    }
}
