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
    public static Probe At(SyntaxNode node, string target, string method, string member) =>
        new(target, method, $",{member},{LocationOf(node)},{ConstructingType(node)}");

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
        return isConstruction && member!.Parent is TypeDeclarationSyntax type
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
        var hasArgument = use.Parameters.Any(probes.Contains);
        var outcome = hasArgument ? Label("outcome") : null;
        var argument = hasArgument ? outcome ?? Label("argument") : null;
        var receiver = use.IsAssigned ? null : Label("receiver");
        var result = use.Member.Name == ".ctor"
            ? Label("new")
            : outcome ?? Label("result") ?? (use.Member.IsStatic ? Label("static") : null);
        if ((receiver ?? argument ?? result) is null)
            return null;
        var tracked = Call("Argument", argument) is { } call ? call with { Leading = $"{probes.Target}.Mark()," } : null;
        return new(Call("Used", receiver), tracked, Call("Used", result));

        string? Label(string kind) => probes.LabelOf(kind, use.Member);

        Probe? Call(string method, string? label) =>
            label is null ? null : Probe.At(use.Syntax, probes.Target, method, $"\"{label}\"");
    }

    /// <summary>Plans a call that names the member by its type and signature, for the probe to inspect.</summary>
    public static ProbePlan? ForCompiled(ProbedUse use, ProbeSet probes)
    {
        var type = use.Member.ContainingType.OriginalDefinition;
        if (!type.CanBeReferencedByName || type.TypeKind == TypeKind.Delegate)
            return null;
        var typeName = ProbeCalls.NameOf(type.IsGenericType ? type.ConstructUnboundGenericType() : type);
        var called = Probe.At(use.Syntax, probes.Target, "Called", $"typeof({typeName}),\"{SignatureOf(use)}\"");
        if (use.Member.Name != ".ctor")
            return new(called, null, null);
        return type.IsRefLikeType ? null : new(null, null, called);
    }

    // Parameter names tell overloads apart and are spelled the same in reflection. "?" marks an omitted argument.
    private static string SignatureOf(ProbedUse use)
    {
        if (use.Member is not IMethodSymbol method)
            return (use.IsAssigned ? "set_" : "get_") + use.Member.MetadataName;
        var omitted = use.Arguments.Where(argument => argument.ArgumentKind == ArgumentKind.DefaultValue)
            .Select(argument => argument.Parameter?.Name).ToList();
        var names = (method.ReducedFrom ?? method).Parameters
            .Select(parameter => omitted.Contains(parameter.Name) ? parameter.Name + "?" : parameter.Name);
        return string.Join(' ', names.Prepend(method.MetadataName));
    }
}
