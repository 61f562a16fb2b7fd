using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Inserts probe calls into a cell's text. Evaluation order and line numbers do not change.</summary>
internal sealed class ProbeCalls(string target, Lazy<SemanticModel> model)
{
    private readonly List<(SyntaxNode Node, string Prefix, string Suffix)> _calls = [];
    private readonly TextEdits _edits = new();

    public bool IsEmpty => _calls.Count == 0 && _edits.IsEmpty;

    public IEnumerable<SyntaxNode> Sites => _calls.Select(call => call.Node);

    public static string NameOf(ITypeSymbol type) => type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat);

    /// <summary>Tells whether a value is the tail of <c>a?.b.c</c>, which is not an expression by itself.</summary>
    public static bool IsChainTail(SyntaxNode value) =>
        value.GetFirstToken().Parent is MemberBindingExpressionSyntax or BracketedArgumentListSyntax;

    public bool AreInside(SyntaxNode node) => _calls.Exists(call => node.Contains(call.Node));

    /// <summary>Passes a value through a probe. In a <c>?.</c> chain, that is the probe's extension method.</summary>
    public void Around(SyntaxNode value, Probe probe)
    {
        if (value is not ExpressionSyntax)
            return;
        if (IsChainTail(value))
            Wrap(value, "", $".{probe.Method}InChain({probe.Trailing.TrimStart(',')})");
        else
            Wrap(value, probe.Prefix, probe.Suffix);
    }

    /// <summary>Runs code after a use, without passing it the result, of which there may be none.</summary>
    public void After(ProbedUse use, string code)
    {
        if (use.IsVoid)
            AfterVoid(use.Syntax, code);
        else if (use.HasPlainResult)
            AfterValue(use.Syntax, code);
        else if (use.IsAssigned
            && use.Syntax.Parent is AssignmentExpressionSyntax { Parent: not InitializerExpressionSyntax } assignment)
            AfterValue(assignment, code);
    }

    public void AfterValue(SyntaxNode value, string code)
    {
        if (!IsChainTail(value))
            Around(value, new Probe(target, "Then", "," + code));
    }

    /// <summary>Runs code with the statement, expression body or initializer that contains a node.</summary>
    public void AtEnclosingCode(SyntaxNode node, string code)
    {
        var enclosing = node.AncestorsAndSelf().FirstOrDefault(outer => outer switch
        {
            StatementSyntax => outer.Parent is BlockSyntax,
            ThrowExpressionSyntax or RefExpressionSyntax or InitializerExpressionSyntax => false,
            ExpressionSyntax => outer.Parent is ArrowExpressionClauseSyntax or LambdaExpressionSyntax
                or EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax or { Parent.Parent: FieldDeclarationSyntax } },
            _ => false,
        });
        if (enclosing is StatementSyntax)
            _edits.Insert(enclosing.SpanStart, $"{code};");
        else if (enclosing is not null && IsUsedAsStatement(enclosing))
            AfterVoid(enclosing, code);
        else if (enclosing is not null)
            Wrap(enclosing, $"({code} is var _?", ":throw null!)");
    }

    /// <summary>Runs Boolean code in a new first field initializer, which precedes a type's constructors.</summary>
    public void BeforeConstructors(TypeDeclarationSyntax type, string code)
    {
        // The position keeps the names in the parts of a partial type distinct.
        var field = $"readonly bool __constructing{type.SpanStart}={code};";
        if (type.OpenBraceToken is { RawKind: not 0, Span.End: var body })
            _edits.Insert(body, field);
        else
            _edits.Insert(type.SemicolonToken.SpanStart, $"{{{field}}}");
    }

    /// <summary>Gives a type to a method group or target-typed expression, so a generic probe can infer it.</summary>
    public void Cast(SyntaxNode value, string type) => Wrap(value, $"({type})(", ")");

    /// <summary>Names the type of a <c>new()</c>, which loses its target as the argument of a generic method.</summary>
    public void NameType(ImplicitObjectCreationExpressionSyntax creation, ITypeSymbol type) =>
        _edits.Insert(creation.NewKeyword.Span.End, " " + NameOf(type));

    public TextEdits ToEdits(SyntaxNode root)
    {
        KeepInferredText();

        // In an interpolated string, the colons of `global::` would start a format unless they are in parentheses.
        foreach (var hole in root.DescendantNodes().OfType<InterpolationSyntax>().Where(AreInside))
            Wrap(hole.Expression, "(", ")");

        // Where calls share a position, the outer one opens first and closes last.
        var outermostFirst = _calls.OrderByDescending(call => call.Node.Span.Length).ToList();
        foreach (var call in outermostFirst)
            _edits.Insert(call.Node.SpanStart, call.Prefix);
        foreach (var call in Enumerable.Reverse(outermostFirst))
            _edits.Insert(call.Node.Span.End, call.Suffix);
        return _edits;
    }

    private bool IsUsedAsStatement(SyntaxNode body) => model.Value.GetOperation(body)?.Parent is IExpressionStatementOperation;

    private void AfterVoid(SyntaxNode call, string code)
    {
        switch (call.Parent)
        {
            case ExpressionStatementSyntax statement:
                // Braces would hide the statement's `out var` variables, so they go only where they must.
                var isEmbedded = statement.Parent is not
                    (BlockSyntax or GlobalStatementSyntax or SwitchSectionSyntax or LabeledStatementSyntax);
                var tail = statement.SemicolonToken.IsMissing ? $";{code};" : $"{code};";
                Wrap(statement, isEmbedded ? "{" : "", isEmbedded ? tail + "}" : tail);
                break;
            case LambdaExpressionSyntax:
                Wrap(call, "{", $";{code};}}");
                break;
            case ArrowExpressionClauseSyntax arrow:
                _edits.Replace(arrow.ArrowToken.SpanStart, arrow.ArrowToken.Span.Length, "{");
                Wrap(arrow.Parent!, "", $"{code};}}");
                break;
        }
    }

    private void KeepInferredText()
    {
        var wrapped = _calls.Select(call => call.Node).Distinct().ToList();
        foreach (var node in wrapped)
        {
            if (InferredText.NameOf(node, model.Value) is { } name)
                Wrap(node, name, "");
        }

        foreach (var list in wrapped.SelectMany(node => node.Ancestors().OfType<ArgumentListSyntax>()).Distinct())
            Wrap(list.Arguments[^1], "", InferredText.CallerArgumentsOf(list, model.Value));
    }

    // Of two calls around the same expression, the one added later runs later, so it goes outside.
    private void Wrap(SyntaxNode node, string prefix, string suffix) => _calls.Insert(0, (node, prefix, suffix));
}
