using System.Collections.Immutable;
using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Warns about cells that need probes but ran without them.</summary>
/// <remarks>
/// A library says which of its types need them, with <c>[assembly: AssemblyMetadata("NeedsCellProbes:Type", text)]</c>.
/// The text is shown once, in the first cell that mentions the type.
/// </remarks>
internal sealed class MissingProbes(ImmutableDictionary<string, string> warnings)
{
    private const string KeyPrefix = "NeedsCellProbes:";

    public static MissingProbes None { get; } = new([]);

    /// <summary>Finds the earlier cells with a function or type that would have had a probe.</summary>
    public static IEnumerable<string> CellsBefore(CSharpCompilation cell, ProbeSet probes)
    {
        var names = new List<string>();
        while (cell.ScriptCompilationInfo?.PreviousScriptCompilation is { } earlier)
        {
            names.AddRange(earlier.SyntaxTrees
                .Where(tree => HasUnprobedFunction(earlier, tree, probes.WithAllGroups()))
                .Select(tree => Path.GetFileName(tree.FilePath)));
            cell = earlier;
        }

        return names.Distinct(StringComparer.Ordinal).Reverse();
    }

    /// <summary>Takes note of a cell without probes, and of the assemblies that it added.</summary>
    public MissingProbes After(CSharpCompilation cell, IEnumerable<IAssemblySymbol> assemblies)
    {
        var pending = warnings.SetItems(
            from entry in assemblies.SelectMany(ProbeClass.MetadataOf)
            where entry.Key.StartsWith(KeyPrefix, StringComparison.Ordinal)
            select KeyValuePair.Create(entry.Key[KeyPrefix.Length..], entry.Value));
        var words = pending.IsEmpty ? [] : cell.SyntaxTrees[^1].GetRoot().DescendantTokens();
        foreach (var word in words.Select(token => token.ValueText))
        {
            if (pending.TryGetValue(word, out var warning))
                Trace.TraceWarning(warning);
            pending = pending.Remove(word);
        }

        return new(pending);
    }

    // Top-level statements have finished, but a function can still be called.
    private static bool HasUnprobedFunction(CSharpCompilation cell, SyntaxTree tree, ProbeSet probes)
    {
        if (!tree.GetRoot().DescendantNodes().Any(IsDeferred))
            return false;
        var history = new ProbeHistory().Including(tree.GetRoot(), probes);
        var writer = new ProbeWriter(probes, new(() => cell.GetSemanticModel(tree)), history);
        writer.Write(tree.GetRoot());
        return writer.Sites.Any(site => site.Ancestors().Any(IsDeferred));
    }

    private static bool IsDeferred(SyntaxNode node) => node is BaseMethodDeclarationSyntax or TypeDeclarationSyntax
        or BasePropertyDeclarationSyntax or LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax
        or QueryExpressionSyntax;
}
