using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>The files of a project or cell, and their uses of hazardous APIs. Later cells reuse it.</summary>
internal sealed class SourceUnit
{
    private static readonly ConditionalWeakTable<Compilation, SourceUnit> Cache = new();

    // Types that `using static` or an alias lets the code use without naming them.
    private readonly HashSet<string> _renamedTypes;

    // A loop never names its collection's type, so it is a candidate once any file so far has named that type.
    private readonly HashSet<string> _collectionTypes;

    private SourceUnit(Compilation compilation, SourceUnit? previous)
    {
        Files = [.. compilation.SyntaxTrees.Select(tree => new SourceFile(compilation, tree))];
        _renamedTypes = [.. previous?._renamedTypes ?? []];
        _collectionTypes = [.. previous?._collectionTypes ?? []];
        foreach (var api in Hazards.All.SelectMany(hazard => hazard.Apis))
            NoteMentions(api);
        HazardUses = [.. Files.SelectMany(FindHazardUses)];
    }

    public IReadOnlyList<SourceFile> Files { get; }

    public IReadOnlyList<HazardUse> HazardUses { get; }

    /// <summary>Lists the earlier cells, oldest first, and then the compilation itself.</summary>
    public static List<SourceUnit> ChainOf(Compilation compilation)
    {
        var compilations = new Stack<Compilation>();
        for (var cell = compilation; cell is not null; cell = cell.ScriptCompilationInfo?.PreviousScriptCompilation)
            compilations.Push(cell);
        var units = new List<SourceUnit>();
        foreach (var cell in compilations)
            units.Add(Cache.GetValue(cell, key => new SourceUnit(key, units.LastOrDefault())));
        return units;
    }

    private void NoteMentions(Api api)
    {
        foreach (var mention in Files.SelectMany(file => file[api.ShortType]))
        {
            if (mention.FirstAncestorOrSelf<UsingDirectiveSyntax>() is not null)
                _renamedTypes.Add(api.ShortType);
            if (api.Kind == ApiKind.Foreach)
                _collectionTypes.Add(api.ShortType);
        }
    }

    private IEnumerable<HazardUse> FindHazardUses(SourceFile file) =>
        from hazard in Hazards.All
        from api in hazard.Apis
        from use in FindUses(file, api)
        where !api.IsHarmless(use)
        select new HazardUse(hazard, api, use);

    private IEnumerable<Reference> FindUses(SourceFile file, Api api) => api.Kind switch
    {
        ApiKind.Foreach => _collectionTypes.Contains(api.ShortType) ? HashUses.FindOrders(file, api) : [],
        ApiKind.HashCode => HashUses.FindCodes(file),
        ApiKind.New => Bind(file, api, CreationCandidates(file, api)).Where(use => Reference.IsConstructor(use.Symbol)),
        _ => Bind(file, api, api.Members.SelectMany(member => file[member]).Where(name => MayBelongTo(name, api))),
    };

    private static IEnumerable<Reference> Bind(SourceFile file, Api api, IEnumerable<SyntaxNode> candidates) =>
        candidates.Select(file.Bind).OfType<Reference>()
            .Where(use => Reference.FullName(use.Symbol.ContainingType) == api.Type);

    // Skips the common look-alikes without binding them: ann.Delay, node.Now and sim.Run.
    private bool MayBelongTo(SyntaxNode name, Api api) =>
        api.Kind == ApiKind.Instance
        || _renamedTypes.Contains(api.ShortType)
        || (name.Parent as MemberAccessExpressionSyntax)?.Expression.GetLastToken().ValueText == api.ShortType;

    // `new()` gets its type from a declaration, so the file must name that type, and not just as in ann.Random.
    private static IEnumerable<SyntaxNode> CreationCandidates(SourceFile file, Api api)
    {
        var typeNames = file[api.ShortType].Where(name => name.Parent is not MemberAccessExpressionSyntax).ToList();
        var named = typeNames.Where(name => SourceFile.CreationOf(name) is not null).ToList();
        return typeNames.Count > named.Count ? named.Concat(file[SourceFile.UnnamedConstructors]) : named;
    }
}
