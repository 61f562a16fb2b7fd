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
        var hasInitializer = use.Operation is IObjectCreationOperation { Initializer: not null };
        var bare = !use.Parameters.Any() && !hasInitializer && Label("bare") is { } name ? name + "()" : null;
        var receiver = Label("receiver") ?? (use.Receiver is null ? null : bare);
        var result = use.Member.Name == ".ctor"
            ? Label("new") ?? bare
            : outcome ?? Label("result") ?? (use.Member.IsStatic ? Label("static") ?? bare : null);
        if (use.IsAssigned || (receiver ?? argument ?? result) is null)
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
        var type = use.Member.ContainingType;
        if (type.TypeKind == TypeKind.Delegate
            || Call(use.Syntax, probes, "Called", type, SignatureOf(use)) is not { } called)
            return null;
        if (use.Member.Name != ".ctor")
            return new(called, null, null);
        return type.IsRefLikeType ? null : new(null, null, called);
    }

    /// <summary>Creates a probe that is told a type and a signature; null if the type cannot be named.</summary>
    public static Probe? Call(SyntaxNode at, ProbeSet probes, string probe, INamedTypeSymbol type, string signature)
    {
        var definition = type.OriginalDefinition;
        if (!definition.CanBeReferencedByName)
            return null;
        var name = ProbeCalls.NameOf(definition.IsGenericType ? definition.ConstructUnboundGenericType() : definition);
        return Probe.At(at, probes.Target, probe, $"typeof({name}),\"{signature}\"");
    }

    public static string SignatureOf(ProbedUse use)
    {
        var prefix = use.Receiver?.Syntax is BaseExpressionSyntax ? "base." : "";
        if (use.Member is IPropertySymbol property)
        {
            var reads = !use.IsAssigned || use.Operation.Parent is not ISimpleAssignmentOperation;
            var writes = use.IsAssigned || use.Operation.Parent is IIncrementOrDecrementOperation;
            IMethodSymbol?[] accessors = [reads ? property.GetMethod : null, writes ? property.SetMethod : null];
            return $"{prefix}{string.Join('|', accessors.OfType<IMethodSymbol>().Select(method => method.Name))} *";
        }

        var omitted = use.Arguments
            .Where(argument => argument.ArgumentKind == ArgumentKind.DefaultValue
                || argument.Value.ConstantValue is { HasValue: true, Value: null })
            .Select(argument => argument.Parameter?.Name);
        return prefix + SignatureOf((IMethodSymbol)use.Member, [.. omitted]);
    }

    // Parameter names and simple type names are spelled the same in reflection. "?" marks an omitted argument.
    public static string SignatureOf(IMethodSymbol method, params string?[] omitted)
    {
        var names = (method.ReducedFrom ?? method).Parameters.Select(parameter =>
            $"{parameter.Name}{(omitted.Contains(parameter.Name) ? "?" : "")}:{parameter.Type.MetadataName}");
        return string.Join(' ', names.Prepend(method.MetadataName));
    }
}
