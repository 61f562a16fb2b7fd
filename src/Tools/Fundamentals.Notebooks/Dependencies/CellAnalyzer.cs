using System.Text;
using Fundamentals.Notebooks.Language;
using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>Finds the names that a cell declares and uses.</summary>
/// <remarks>
/// The cell is bound on its own, without libraries or earlier cells, so the result depends only on its text and can be
/// computed when the page is built. Any name that doesn't bind counts as a use, which errs on the safe side.
/// </remarks>
internal sealed class CellAnalyzer
{
    private readonly CompilationUnitSyntax _root;
    private readonly INamedTypeSymbol _script;
    private readonly List<(SimpleNameSyntax Name, bool IsOwn)> _mentions = [];

    private CellAnalyzer(string code, CancellationToken cancellationToken)
    {
        var tree = CSharpSyntaxTree.ParseText(code, CellSyntax.Script, cancellationToken: cancellationToken);
        var compilation = CSharpCompilation.CreateScriptCompilation("Analysis", tree);
        var model = compilation.GetSemanticModel(tree);
        _root = tree.GetCompilationUnitRoot(cancellationToken);
        _script = compilation.ScriptClass!;

        // Binding is the slow part, and a name can only bind if it is declared somewhere in the cell.
        var declared = _root.DescendantTokens()
            .Where(token => token.IsKind(SyntaxKind.IdentifierToken) && token.Parent is not SimpleNameSyntax)
            .Select(token => token.ValueText)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var name in _root.DescendantNodes().OfType<SimpleNameSyntax>().Where(IsUnqualified))
        {
            var symbol = declared.Contains(name.Identifier.ValueText)
                ? model.GetSymbolInfo(name, cancellationToken).Symbol
                : null;
            if (symbol is null || SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, _script))
                _mentions.Add((name, IsOwn: symbol is not (null or IMethodSymbol)));
        }
    }

    /// <summary>Analyzes a cell. Code with errors gives what could be recognized.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static CellAnalysis Analyze(string code, CancellationToken cancellationToken = default)
    {
        if (CodeNesting.TooDeepAt(code) is not null)
            return CellAnalysis.Unknown;
        var lines = code.ReplaceLineEndings("\n").Split('\n');
        var notCode = TextLines.NotCode(string.Join('\n', lines));
        var directives = new List<string>();
        foreach (var (index, line) in lines.Index().Where(line => !notCode.Contains(line.Index)).ToList())
        {
            if (!line.StartsWith("#!", StringComparison.Ordinal) && !line.StartsWith("#:", StringComparison.Ordinal))
                continue;
            directives.Add(line.Trim());
            lines[index] = "";
        }

        // A cell with namespaces compiles as two parts, and the first one holds the namespaces.
        var analysis = new Dialect().Rewrite(string.Join('\n', lines))
            .Select(part => new CellAnalyzer(part.Code, cancellationToken).Summarize(directives))
            .Aggregate((namespaces, rest) => rest with
            {
                Declares = [.. namespaces.Declares, .. rest.Declares],
                Uses = [.. namespaces.Uses.Union(rest.Uses, StringComparer.Ordinal)],
                IsGlobal = true,
                HasSideEffects = namespaces.HasSideEffects || rest.HasSideEffects,
            });
        return analysis with { Fingerprint = FingerprintOf(code) };
    }

    private static string FingerprintOf(string code)
    {
        var text = new StringBuilder();
        foreach (var token in SyntaxFactory.ParseTokens(code, options: CellSyntax.Script))
        {
            // An unclosed comment is an error.
            if (token.ContainsDiagnostics || token.ContainsDirectives)
                text.Append(token.ToFullString());
            else if (token.Text.Length > 0)
                text.Append(token.HasLeadingTrivia && text is [.., not ' '] ? " " : "").Append(token.Text).Append(token.HasTrailingTrivia ? " " : "");
        }

        return MutationRecord.HashOf(text.ToString().TrimEnd());
    }

    private CellAnalysis Summarize(List<string> directives)
    {
        var imports = directives.Exists(line => line is not ("#!time" or "#!clear" or "#!help" or "#!csharp" or "#!who" or "#!whos"))
            || _root.GetReferenceDirectives().Count > 0
            || _root.GetLoadDirectives().Count > 0;
        var plainUsings = _root.Usings.Where(directive => directive.Alias is null && directive.StaticKeyword == default).ToList();
        var members = _script.GetMembers().Where(member => !member.IsImplicitlyDeclared && member.CanBeReferencedByName);
        var aliases = _root.Usings.Where(directive => directive.Alias is not null);
        var hasStaticUsing = _root.Usings.Any(directive => directive.StaticKeyword != default);
        return new CellAnalysis(
            [.. members.Select(Describe), .. aliases.Select(DescribeAlias)],
            NamesOf(_mentions.Where(mention => !mention.IsOwn).Select(mention => mention.Name)),
            [.. plainUsings.Select(directive => directive.NamespaceOrType).Where(name => !name.ContainsDiagnostics).Select(name => name.ToString())],
            IsGlobal: imports || hasStaticUsing || _root.DescendantNodes().Any(IsExtension),
            UsesEverything: imports || directives.Exists(line => line is "#!who" or "#!whos"),
            HasSideEffects: _mentions.Exists(mention => SideEffects.StartAt(mention.Name, mention.IsOwn)));
    }

    private Declaration Describe(ISymbol member)
    {
        // A variable's initializer has already run, unless it holds a lambda, and then its whole cell counts as reachable.
        var spans = member.DeclaringSyntaxReferences.Select(reference => reference.Span).ToList();
        var mentions = _mentions.FindAll(mention => spans.Exists(span => span.Contains(mention.Name.Span)));
        var uses = member is IFieldSymbol ? [] : NamesOf(mentions.Select(mention => mention.Name));
        var kind = member switch { IMethodSymbol => "function", ITypeSymbol => "type", _ => "variable" };
        var hasSideEffects = mentions.Exists(mention => SideEffects.StartAt(mention.Name, mention.IsOwn));
        return new Declaration(member.Name, kind, HasState(member), uses, hasSideEffects);
    }

    // Like a type, an alias matters only to the cells that name it.
    private Declaration DescribeAlias(UsingDirectiveSyntax directive)
    {
        var uses = NamesOf(_mentions.Select(mention => mention.Name).Where(directive.Contains));
        return new(directive.Alias!.Name.Identifier.ValueText, "type", HasState: false, uses, HasSideEffects: false);
    }

    private static bool HasState(ISymbol member) => member switch
    {
        IMethodSymbol or IFieldSymbol { IsConst: true } => false,
        INamedTypeSymbol type => type.GetMembers().Any(inner =>
            inner is IFieldSymbol { IsStatic: true } or IEventSymbol { IsStatic: true } or INamedTypeSymbol && HasState(inner)),
        _ => true,
    };

    private static string[] NamesOf(IEnumerable<SimpleNameSyntax> names) =>
    [
        .. names.SelectMany(name => name.Parent is AttributeSyntax
            ? [name.Identifier.ValueText, name.Identifier.ValueText + "Attribute"]
            : (string[])[name.Identifier.ValueText]).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
    ];

    private static bool IsUnqualified(SimpleNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Name != name,
        QualifiedNameSyntax qualified => qualified.Right != name,
        MemberBindingExpressionSyntax or NameColonSyntax or NameEqualsSyntax => false,
        AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax initializer } assignment when assignment.Left == name =>
            initializer.Kind() is not (SyntaxKind.ObjectInitializerExpression or SyntaxKind.WithInitializerExpression),
        _ => true,
    };

    // Other cells reach an extension through a dot, or with no name at all.
    private static bool IsExtension(SyntaxNode node) =>
        node is ExtensionBlockDeclarationSyntax
        || (node is ParameterSyntax parameter && parameter.Modifiers.Any(SyntaxKind.ThisKeyword));
}
