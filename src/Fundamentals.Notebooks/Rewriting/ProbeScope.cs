using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>What earlier cells add to the probing of the next one: the probes, their groups and libraries.</summary>
internal sealed class ProbeScope
{
    private readonly HashSet<string> _assemblies = new(StringComparer.Ordinal);
    private ProbeHistory _history = new();
    private MissingProbes _missing = MissingProbes.None;

    /// <summary>Gets the probes, or null until a cell opts in.</summary>
    public ProbeSet? Probes { get; private set; }

    /// <summary>Creates an independent copy.</summary>
    public ProbeScope Copy()
    {
        var copy = new ProbeScope { Probes = Probes, _history = _history, _missing = _missing };
        copy._assemblies.UnionWith(_assemblies);
        return copy;
    }

    /// <summary>Takes note of a cell that compiled, and of the packages that it added.</summary>
    public void Observe(CSharpCompilation cell, IEnumerable<MetadataReference> packages)
    {
        var added = cell.DirectiveReferences.Concat(packages)
            .Select(cell.GetAssemblyOrModuleSymbol).OfType<IAssemblySymbol>()
            .Where(assembly => _assemblies.Add(assembly.Name)).ToList();

        // Importing the same probes again must not forget the words that earlier cells mentioned.
        if (ProbeSet.DeclaredIn(cell, Probes is null ? added : []) is { } declared
            && declared.Target != Probes?.Target)
        {
            Probes = declared;
            foreach (var earlier in MissingProbes.CellsBefore(cell, declared))
                Trace.TraceWarning(declared.Class.CameTooEarly(earlier));
        }

        if (Probes is null)
            _missing = _missing.After(cell, added);
        else if (Probes.ProbesEnumerations)
            _history = _history with { EnumeratingCells = _history.EnumeratingCells.Add(cell.AssemblyName!) };
    }

    /// <summary>Computes a cell's edits, and then fewer in case those don't compile. None without probes.</summary>
    public IEnumerable<TextEdits> Write(CompilationUnitSyntax root, Lazy<SemanticModel> model, bool addsPackages)
    {
        if (Probes is not { } probes)
            yield break;
        foreach (var word in root.DescendantNodes().OfType<SimpleNameSyntax>())
            probes = probes.Mentioning(word.Identifier.ValueText);

        // A library can return an object of a type that the notebook never mentions.
        Probes = probes = _assemblies.Any(probes.IsLibrary) ? probes.WithAllGroups() : probes;
        if (addsPackages || root.GetReferenceDirectives().Count > 0)
            probes = probes.WithAllGroups();
        _history = _history.Including(root, probes);
        var complete = new ProbeWriter(probes, model, _history);
        yield return complete.Write(root);

        // Fewer probes can't fix an error in the cell itself.
        if (!model.Value.GetDiagnostics().Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error))
            yield return new ProbeWriter(probes, model, _history).ReportAsUnprobed(root, complete.Sites);
    }
}
