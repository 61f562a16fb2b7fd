using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>A call that passes a value through: <c>Target.Method(Leading value Trailing)</c>.</summary>
internal sealed record Probe(string Target, string Method, string Trailing, string Leading = "")
{
    public string Prefix => $" {Target}.{Method}({Leading}";

    public string Suffix => $"{Trailing})";

    public string On(string value) => Prefix + value + Suffix;

    /// <summary>Creates a probe that is told what is used, where, and during which type's construction.</summary>
    public static Probe At(SyntaxNode node, string target, string method, string member, bool runsLater = false) =>
        new(target, method, $",{member},{LocationOf(node)},{(runsLater ? "null" : ConstructingType(node))}");

    public static string LocationOf(SyntaxNode node)
    {
        var span = node.GetLocation().GetMappedLineSpan();
        var location = $"{Path.GetFileName(span.Path)}, line {span.StartLinePosition.Line + 1}";
        return SymbolDisplay.FormatLiteral(location, quote: true);
    }

    private static string ConstructingType(SyntaxNode node)
    {
        var member = node.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        var isConstruction = member is ConstructorDeclarationSyntax or FieldDeclarationSyntax
            or PropertyDeclarationSyntax { Initializer: not null };
        var runsLater = node.Ancestors().Any(outer => outer is AnonymousFunctionExpressionSyntax);
        return isConstruction && !runsLater && member!.Parent is TypeDeclarationSyntax type
            ? $"typeof({type.Identifier.Text}{type.TypeParameterList})"
            : "null";
    }
}

/// <summary>The probes for one use of a member, by the value that each receives.</summary>
internal sealed record ProbePlan(Probe? Receiver, Probe? Argument, Probe? Result)
{
    /// <summary>Plans the probes for a listed member; null if it isn't listed.</summary>
    public static ProbePlan? ForListed(ProbedUse use, ProbeSet probes)
    {
        var isCreation = use.Member.Name == ".ctor";
        var hasInitializer = use.Operation is IObjectCreationOperation { Initializer: not null };
        var shape = new UseShape(
            IsConstructor: isCreation,
            use.Member.IsStatic,
            HasReceiver: use.Receiver is not null && !isCreation,
            IsBare: !use.Parameters.Any() && !hasInitializer,
            HasListedParameter: use.Parameters.Any(probes.Contains),
            use.IsAssigned,
            IsBaseCall: use.Receiver?.Syntax is BaseExpressionSyntax || use.Syntax is not ExpressionSyntax);
        if (ProbeLabels.For(shape, kind => probes.LabelOf(kind, use.Member)) is not { } labels)
            return null;

        // The call of a base constructor is not an expression, so it has no result to wrap.
        return new(
            Call("Used", labels.Receiver),
            Call("Argument", labels.Argument) is { } call ? call with { Leading = $"{probes.Target}.Mark()," } : null,
            Call("Used", use.Syntax is ExpressionSyntax ? labels.Result : null));

        Probe? Call(string method, string? label) =>
            label is null
                ? null
                : Probe.At(use.Syntax, probes.Target, method, $"\"{label}\"", use.DelegateType is not null);
    }
}
