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
        _probes = ProbeSet.DeclaredIn(cell) ?? _probes;
        _assemblies.UnionWith(cell.DirectiveReferences.Concat(packages)
            .Select(reference => cell.GetAssemblyOrModuleSymbol(reference)?.Name).OfType<string>());
    }

    /// <summary>Computes a cell's edits, and then fewer in case those don't compile. None without probes.</summary>
    public IEnumerable<TextEdits> Write(CompilationUnitSyntax root, Lazy<SemanticModel> model, bool addsPackages)
    {
        if (_probes is not { } probes)
            yield break;
        foreach (var type in root.DescendantNodes().OfType<ClassDeclarationSyntax>())
        {
            if (type.BaseList?.Types.FirstOrDefault()?.Type.GetLastToken().ValueText is { } name && IsListed(name))
                _subclasses.Add(type.Identifier.ValueText);
        }

        // Only a notebook with a library of its own pays for binding every name.
        if (addsPackages || root.GetReferenceDirectives().Count > 0 || _assemblies.Any(probes.IsLibrary))
            yield return new ProbeWriter(probes, model, IsListed, hasLibraries: true).Write(root);
        yield return new ProbeWriter(probes, model, IsListed, hasLibraries: false).Write(root);

        bool IsListed(string type) => probes.IsConstructor(type) || _subclasses.Contains(type);
    }
}
