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
    public static Suggestions? Complete(Caret caret)
    {
        var word = caret.WordAt(caret.Position - 1);
        if (word is { } typed ? IsNewName(typed) : IsInCommentOrLiteral(caret))
            return null;
        var start = word?.SpanStart ?? caret.Position;
        var initial = word?.Text[..1] ?? "";
        var items = Candidates(caret, start, name => name.StartsWith(initial, StringComparison.OrdinalIgnoreCase))
            .DistinctBy(item => item.Label, StringComparer.Ordinal);
        return new Suggestions(caret.ToCell(start), [.. items]);
    }

    private static IEnumerable<Suggestion> Candidates(Caret caret, int start, Func<string, bool> matches)
    {
        var model = caret.Model;
        var next = caret.Root.FindToken(start);
        var previous = next.Span.End <= start && next.Span.Length > 0 ? next : next.GetPreviousToken();
        if (previous.IsKind(SyntaxKind.DotToken))
            return Suggest(MemberLookup.AfterDot(caret, previous), matches);
        if (MemberLookup.InInitializer(model, previous) is [_, ..] members)
            return Suggest(members, matches);
        var inScope = DeclaredInCell(caret, start).Concat(Inherited(model, start)).Concat(caret.OuterScope.Symbols);
        return Suggest(inScope, matches)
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

    private static IEnumerable<Suggestion> Suggest(IEnumerable<ISymbol> symbols, Func<string, bool> matches) =>
        symbols.Where(symbol => matches(LabelOf(symbol)) && symbol.CanBeReferencedByName && !IsHidden(symbol))
            .Select(symbol => new Suggestion(LabelOf(symbol), KindOf(symbol)));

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

    private static bool IsHidden(ISymbol symbol) => symbol switch
    {
        INamedTypeSymbol { IsScriptClass: true } => true,
        IMethodSymbol { Name: "Finalize" or "MemberwiseClone" } => true,
        // Reading attributes is slow, and the base class library hides little.
        _ when symbol.ContainingAssembly?.Name.StartsWith("System.", StringComparison.Ordinal) != false => false,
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
