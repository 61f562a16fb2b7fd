using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>The constants of the class behind <c>CellProbes</c>, which <see cref="ProbeSet"/> describes.</summary>
internal sealed class ProbeClass
{
    private const string Key = "CellProbes";

    private readonly string[] _trackedLabels;
    private readonly string _purpose;
    private readonly string _importedBy;

    private ProbeClass(INamespaceOrTypeSymbol type, string members, string importedBy)
    {
        Name = type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat);
        Assembly = type.ContainingAssembly.Identity.GetDisplayName();
        Members = members;
        OptionalGroups = Constant(type, "OptionalMembers")?.Split("when ", StringSplitOptions.RemoveEmptyEntries) ?? [];
        Parameters = [.. Words(Constant(type, "Parameters"))];
        KnownAssemblies = [.. Words(Constant(type, "KnownAssemblies"))];
        LibraryProbes = Constant(type, "LibraryProbes");
        WatchedInterface = Constant(type, "WatchedInterface");
        _trackedLabels = Constant(type, "TrackedLabels")?.Split(',', StringSplitOptions.TrimEntries) ?? [];
        (_purpose, _importedBy) = (Constant(type, "Purpose") ?? "probed members", importedBy);
    }

    /// <summary>Gets its fully qualified C# name.</summary>
    public string Name { get; }

    /// <summary>Gets the full name of its assembly.</summary>
    public string Assembly { get; }

    public string Members { get; }

    public string[] OptionalGroups { get; }

    public HashSet<string> Parameters { get; }

    public HashSet<string> KnownAssemblies { get; }

    public string? LibraryProbes { get; }

    public string? WatchedInterface { get; }

    /// <summary>Reads the class that a submission opts in to; null if there is none.</summary>
    /// <param name="compilation">The submission, which may declare the alias.</param>
    /// <param name="assemblies">Its new references. One may name the class in its "CellProbes" metadata.</param>
    public static ProbeClass? DeclaredIn(CSharpCompilation compilation, IEnumerable<IAssemblySymbol> assemblies)
    {
        var tree = compilation.SyntaxTrees[^1];
        var alias = tree.GetCompilationUnitRoot().Usings
            .FirstOrDefault(directive => directive.Alias?.Name.Identifier.ValueText == Key);
        var type = alias is not null
            ? compilation.GetSemanticModel(tree).GetDeclaredSymbol(alias)?.Target
            : assemblies.SelectMany(assembly => MetadataOf(assembly).Where(entry => entry.Key == Key)
                .Select(entry => assembly.GetTypeByMetadataName(entry.Value))).FirstOrDefault();
        return type is null || Constant(type, "Members") is not { } members
            ? null
            : new(type, members, Path.GetFileName(tree.FilePath));
    }

    /// <summary>Lists the keys and values of an assembly's <c>AssemblyMetadata</c> attributes.</summary>
    public static IEnumerable<(string Key, string Value)> MetadataOf(IAssemblySymbol assembly)
    {
        foreach (var attribute in assembly.GetAttributes())
        {
            if (attribute.AttributeClass?.Name == "AssemblyMetadataAttribute"
                && attribute.ConstructorArguments is [{ Value: string key }, { Value: string value }])
                yield return (key, value);
        }
    }

    public static string[] Words(string? text) =>
        text?.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Tells whether a label starts with one of <c>TrackedLabels</c>, so its probe has no fast path.</summary>
    public bool IsTracked(string label) =>
        Array.Exists(_trackedLabels, prefix => label.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Warns about a cell or library that the session had before the probes.</summary>
    public string CameTooEarly(string code) =>
        $"{code} ran before {_importedBy}, so it can't be checked for {_purpose}. "
        + $"Restart the kernel and import {_importedBy} first.";

    /// <summary>Warns about a library that could not be rewritten.</summary>
    public string CannotRewrite(string library, string reason) =>
        $"{library} can't be checked for {_purpose}, so it runs unchanged. {reason}";

    private static string? Constant(INamespaceOrTypeSymbol type, string name) =>
        type.GetMembers(name) is [IFieldSymbol { ConstantValue: string value }] ? value : null;
}
