using System.Collections.Immutable;
using System.ComponentModel;
using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Lists the names and keywords that can be typed at a caret.</summary>
internal static class Completer
{
    private static readonly Suggestion[] Keywords = [.. """
        abstract and as async await base bool break byte case catch char checked class const continue decimal default
        delegate do double dynamic else enum event false finally float for foreach get if in init int interface internal
        is lock long nameof namespace new not null object operator or out override params private protected public
        readonly record ref required return sbyte sealed set short sizeof stackalloc static string struct switch this
        throw true try typeof uint ulong unchecked ushort using var virtual void when where while with yield
        """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
        .Select(word => new Suggestion(word, "keyword"))];

    /// <summary>Lists the candidates. Within a word, only those that have its first letter.</summary>
    /// <param name="caret">Where the reader is typing.</param>
    /// <param name="withHelp">Whether to describe libraries' names. .NET's own XML is too slow to load.</param>
    public static Suggestions? Complete(Caret caret, bool withHelp)
    {
        var word = caret.WordAt(caret.Position - 1);
        if (word is { } typed ? IsNewName(typed) : IsInCommentOrLiteral(caret))
            return null;
        var start = word?.SpanStart ?? caret.Position;
        var initial = word?.Text[..1] ?? "";
        bool Matches(string name) => name.StartsWith(initial, StringComparison.OrdinalIgnoreCase);
        var items = Candidates(caret, start, Matches, withHelp).DistinctBy(item => item.Label, StringComparer.Ordinal);
        return new Suggestions(caret.ToCell(start), [.. items]);
    }

    /// <summary>Tells whether every object or record has a member of this name.</summary>
    public static bool IsBoilerplate(string name) =>
        name is "Deconstruct" or "Display" or "Equals" or "GetHashCode" or "GetType" or "ReferenceEquals" or "ToString";

    private static IEnumerable<Suggestion> Candidates(Caret caret, int start, Func<string, bool> matches, bool withHelp)
    {
        var model = caret.Model;
        var next = caret.Root.FindToken(start);
        var previous = next.Span.End <= start && next.Span.Length > 0 ? next : next.GetPreviousToken();
        if (previous.IsKind(SyntaxKind.DotToken))
            return Suggest(MemberLookup.AfterDot(caret, previous), matches, withHelp);
        if (MemberLookup.InInitializer(model, previous) is [_, ..] members)
            return Suggest(members, matches, withHelp);
        var inScope = DeclaredInCell(caret, start).Concat(Inherited(model, start)).Concat(caret.OuterScope.Symbols);
        return Suggest(inScope, matches, withHelp)
            .Concat(ArgumentNames(model, previous).Concat(Keywords).Where(item => matches(item.Label)));
    }

    // A compilation without references or imports finds just these, and is quick about it.
    private static ImmutableArray<ISymbol> DeclaredInCell(Caret caret, int position)
    {
        var tree = caret.Root.SyntaxTree;
        return CSharpCompilation.CreateScriptCompilation("Alone", tree).GetSemanticModel(tree).LookupSymbols(position);
    }

    private static IEnumerable<ISymbol> Inherited(SemanticModel model, int position)
    {
        for (var symbol = model.GetEnclosingSymbol(position); symbol is not null; symbol = symbol.ContainingSymbol)
        {
            if (symbol is not INamedTypeSymbol { IsScriptClass: false } type)
                continue;
            foreach (var member in model.LookupSymbols(position, type))
                yield return member;
        }
    }

    private static IEnumerable<Suggestion> Suggest(
        IEnumerable<ISymbol> symbols, Func<string, bool> matches, bool withHelp) =>
        symbols.Where(symbol => matches(LabelOf(symbol)) && symbol.CanBeReferencedByName && !IsHidden(symbol))
            .GroupBy(LabelOf, StringComparer.Ordinal)
            .Select(overloads => ToSuggestion(MainOverload([.. overloads]), withHelp));

    // A library declares its usual overload first, but the compiler's lookup doesn't keep that order.
    private static ISymbol MainOverload(List<ISymbol> overloads) =>
        overloads is [IMethodSymbol { ContainingType: { } type } method, _, ..]
            ? type.GetMembers(method.Name).FirstOrDefault(overloads.Contains) ?? method
            : overloads[0];

    private static Suggestion ToSuggestion(ISymbol symbol, bool withHelp)
    {
        var plain = new Suggestion(LabelOf(symbol), KindOf(symbol)) { IsBoilerplate = IsBoilerplate(symbol.Name) };
        if (!withHelp)
            return plain;
        // A cell's own names may come from DeclaredInCell, which doesn't know their types.
        var isFromLibrary = symbol.Locations is [{ IsInMetadata: true }, ..] && !IsFromFramework(symbol);
        return plain with
        {
            Parameters = symbol is IMethodSymbol method && !IsExtensionProperty(method) ? ParametersOf(method) : null,
            Symbol = isFromLibrary && !plain.IsBoilerplate ? SymbolText.Describe(symbol) : null,
        };
    }

    private static string ParametersOf(IMethodSymbol method)
    {
        var names = method.Parameters.Select(parameter => parameter.IsOptional ? "…" : parameter.Name);
        return $"({string.Join(", ", names.Distinct(StringComparer.Ordinal))})";
    }

    private static bool IsFromFramework(ISymbol symbol) =>
        symbol.ContainingAssembly?.Name.StartsWith("System.", StringComparison.Ordinal) != false;

    private static IEnumerable<Suggestion> ArgumentNames(SemanticModel model, SyntaxToken previous) =>
        previous.Parent is ArgumentListSyntax list && previous != list.CloseParenToken
            ? EnclosingCall.Overloads(model, list.Parent!).OfType<IMethodSymbol>()
                .SelectMany(method => method.Parameters)
                .Select(parameter => new Suggestion(parameter.Name + ":", "parameter"))
            : [];

    private static bool IsNewName(SyntaxToken word) => word.IsKind(SyntaxKind.IdentifierToken)
        && word.Parent is not (SimpleNameSyntax or SkippedTokensTriviaSyntax)
        // An unfinished word on the line before would otherwise count as this one's type.
        && !word.GetPreviousToken().TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia);

    private static bool IsInCommentOrLiteral(Caret caret)
    {
        if (caret.Position == 0)
            return false;
        var before = caret.Position - 1;
        var token = caret.Root.FindToken(before);
        return token.Span.Contains(before)
            ? token.Parent is LiteralExpressionSyntax or InterpolatedStringTextSyntax
                or InterpolatedStringExpressionSyntax
            : caret.Root.FindTrivia(before).Kind() is not (SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia);
    }

    /// <summary>Tells whether a symbol should never be suggested, such as a type that only generated code calls.</summary>
    internal static bool IsHidden(ISymbol symbol) => symbol switch
    {
        INamedTypeSymbol { IsScriptClass: true } => true,
        IMethodSymbol { Name: "Finalize" or "MemberwiseClone" } => true,
        // Reading attributes is slow, and the base class library hides little.
        _ when IsFromFramework(symbol) => false,
        _ => symbol.GetAttributes().Any(attribute => attribute is
        {
            AttributeClass.Name: nameof(EditorBrowsableAttribute),
            ConstructorArguments: [{ Value: (int)EditorBrowsableState.Never }],
        }),
    };

    // The dialect turns a cell's extension property into a method.
    private static bool IsExtensionProperty(ISymbol symbol) => symbol is IMethodSymbol { IsExtensionMethod: true }
        && symbol.Name.StartsWith(Dialect.PropertyPrefix, StringComparison.Ordinal);

    private static string LabelOf(ISymbol symbol) =>
        IsExtensionProperty(symbol) ? symbol.Name[Dialect.PropertyPrefix.Length..] : symbol.Name;

    private static string KindOf(ISymbol symbol) => symbol switch
    {
        INamespaceSymbol => "namespace",
        ITypeSymbol or IAliasSymbol => "type",
        IMethodSymbol => IsExtensionProperty(symbol) ? "property" : "method",
        IFieldSymbol { IsConst: true } => "constant",
        IPropertySymbol or IEventSymbol or IFieldSymbol { ContainingType.IsScriptClass: false } => "property",
        _ => "variable",
    };
}
