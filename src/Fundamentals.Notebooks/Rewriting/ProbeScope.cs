using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>What earlier cells add to the probing of the next one: the probes, libraries and subclasses.</summary>
internal sealed class ProbeScope
{
    private readonly HashSet<string> _assemblies = new(StringComparer.Ordinal);
    private readonly HashSet<string> _subclasses = new(StringComparer.Ordinal);
    private ProbeSet? _probes;

    /// <summary>Creates an independent copy.</summary>
    public ProbeScope Copy()
    {
        var copy = new ProbeScope { _probes = _probes };
        copy._assemblies.UnionWith(_assemblies);
        copy._subclasses.UnionWith(_subclasses);
        return copy;
    }

    /// <summary>Takes note of a cell that compiled, and of the packages that it added.</summary>
    public void Observe(CSharpCompilation cell, IEnumerable<MetadataReference> packages)
    {
        // Importing the same probes again must not forget the words that earlier cells mentioned.
        if (ProbeSet.DeclaredIn(cell) is { } declared && declared.Target != _probes?.Target)
            _probes = declared;
        _assemblies.UnionWith(cell.DirectiveReferences.Concat(packages)
            .Select(reference => cell.GetAssemblyOrModuleSymbol(reference)?.Name).OfType<string>());
    }

    /// <summary>Computes a cell's edits, and then fewer in case those don't compile. None without probes.</summary>
    public IEnumerable<TextEdits> Write(CompilationUnitSyntax root, Lazy<SemanticModel> model, bool addsPackages)
    {
        if (_probes is not { } probes)
            yield break;
        foreach (var node in root.DescendantNodes())
        {
            if (node is SimpleNameSyntax word)
                _probes = probes = probes.Mentioning(word.Identifier.ValueText);
            else if (node is ClassDeclarationSyntax { BaseList.Types: [var first, ..] } type
                && IsListed(first.Type.GetLastToken().ValueText))
                _subclasses.Add(type.Identifier.ValueText);
        }

        // Only a notebook with a library of its own pays for binding every name.
        var hasLibraries = _assemblies.Any(probes.IsLibrary);
        if (hasLibraries)
            _probes = probes = probes.WithAllGroups();
        var mayCallLibraries = hasLibraries || addsPackages || root.GetReferenceDirectives().Count > 0;
        var depth = mayCallLibraries ? ProbeDepth.IndirectCalls : ProbeDepth.Listed;
        var complete = new ProbeWriter(probes, model, IsListed, depth);
        yield return complete.Write(root, wanted: []);

        // Fewer probes can't fix an error in the cell itself.
        if (model.Value.GetDiagnostics().Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error))
            yield break;
        while (depth-- > ProbeDepth.None)
            yield return new ProbeWriter(probes, model, IsListed, depth).Write(root, complete.Sites);

        bool IsListed(string type) => probes.IsConstructor(type) || _subclasses.Contains(type);
    }
}
