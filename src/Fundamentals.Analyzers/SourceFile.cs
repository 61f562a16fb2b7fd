using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>A file or cell with an index of its words, so that only the names that matter have to be bound.</summary>
/// <remarks>Binding costs about as much as compiling, which is noticeable in the browser's interpreter.</remarks>
internal sealed class SourceFile(Compilation compilation, SyntaxTree tree)
{
    /// <summary>The index entry for constructor calls that don't name their type, such as <c>new()</c>.</summary>
    public const string UnnamedConstructors = "new()";

    /// <summary>The index entry for <c>foreach</c> loops.</summary>
    public const string Loops = "foreach()";

    /// <summary>The index entry for the declarations of unions.</summary>
    public const string Unions = "union()";

    private static readonly ConditionalWeakTable<SyntaxTree, ILookup<string, SyntaxNode>> Indexes = new();

    private readonly ILookup<string, SyntaxNode> _index = Indexes.GetValue(tree, BuildIndex);

    public Compilation Compilation => compilation;

    public SyntaxTree Tree => tree;

    public SemanticModel Model => field ??= compilation.GetSemanticModel(tree);

    public IEnumerable<string> Words => _index.Select(uses => uses.Key);

    public IEnumerable<SyntaxNode> this[string word] => _index[word];

    /// <summary>Finds what a node refers to. For the type's name in <c>new T()</c>, that is the constructor.</summary>
    /// <returns>Null if the code has an error, or only names the symbol without using it.</returns>
    public Reference? Bind(SyntaxNode node)
    {
        if (node.Parent is NameColonSyntax || node.Ancestors().Any(IsNameOf))
            return null;
        node = CreationOf(node) ?? node;
        var symbol = Model.GetSymbolInfo(node).Symbol;
        return symbol is null ? null : new Reference(this, node, DefinitionOf(symbol));
    }

    /// <summary>Finds the <c>new</c> expression whose type a name is, if there is one.</summary>
    public static SyntaxNode? CreationOf(SyntaxNode name)
    {
        var type = name.Parent is QualifiedNameSyntax qualified && qualified.Right == name ? qualified : name;
        return type.Parent as ObjectCreationExpressionSyntax;
    }

    private static ISymbol DefinitionOf(ISymbol symbol) =>
        ((symbol as IMethodSymbol)?.ReducedFrom ?? symbol).OriginalDefinition;

    private static bool IsNameOf(SyntaxNode node) =>
        node is InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" } };

    private static ILookup<string, SyntaxNode> BuildIndex(SyntaxTree tree) =>
        tree.GetRoot().DescendantNodes().Where(node => WordOf(node) is not null).ToLookup(node => WordOf(node)!);

    private static string? WordOf(SyntaxNode node) => node switch
    {
        SimpleNameSyntax name => name.Identifier.ValueText,
        ImplicitObjectCreationExpressionSyntax or ConstructorInitializerSyntax or PrimaryConstructorBaseTypeSyntax =>
            UnnamedConstructors,
        CommonForEachStatementSyntax => Loops,
        TypeDeclarationSyntax { Keyword.Text: "union" } => Unions,
        _ => null,
    };
}
