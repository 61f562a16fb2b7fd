using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Fits a plan's probes to the form of a use, so that each receives the value it expects.</summary>
internal sealed class ProbePlacement(ProbeSet probes, ProbeCalls calls)
{
    private readonly List<(ProbedUse Use, Probe Probe)> _arguments = [];

    public void Place(ProbedUse use, ProbePlan plan)
    {
        if (use.Operation is IMethodReferenceOperation)
        {
            PlaceInDelegate(use, plan);
            return;
        }

        if (plan.Receiver is { } receiver)
            PlaceOnReceiver(use, receiver);
        if (plan.Argument is { } argument)
            _arguments.Add((use, argument));
        if (plan.Result is { } result)
            PlaceOnResult(use, result);
    }

    /// <summary>Places the probes on arguments last, so that their marks enclose an argument's own probes.</summary>
    public void Finish() => _arguments.ForEach(pending => PlaceOnArguments(pending.Use, pending.Probe));

    /// <summary>Runs a probe that needs no value after each call.</summary>
    public void PlaceAfter(ProbedUse use, Probe probe)
    {
        if (use.Operation is IMethodReferenceOperation)
            PlaceInDelegate(use, new(null, null, probe));
        else if (use.IsVoid || use.HasPlainResult)
            calls.After(use, probe.On("0"));
    }

    /// <summary>Wraps a dynamic value without making the probe's own call dynamic.</summary>
    public void PlaceOnDynamic(SyntaxNode value, Probe probe)
    {
        if (ProbeCalls.IsChainTail(value))
            return;
        calls.Cast(value, "object");
        calls.Around(value, probe with { Method = probe.Method + "<dynamic>" });
    }

    private void PlaceOnReceiver(ProbedUse use, Probe probe)
    {
        switch (use.Receiver)
        {
            case IInstanceReferenceOperation self:
                if (self is { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance, Type.IsReferenceType: true }
                    && self.Type is not INamedTypeSymbol { IsScriptClass: true })
                    calls.After(use, probe.On("this"));
                break;
            case { Type.IsRefLikeType: false } value when !IsTargetTyped(value.Syntax):
                calls.Around(value.Syntax, probe);
                break;
        }
    }

    // An extension method that is called as a static one can have these as its receiver.
    public static bool IsTargetTyped(SyntaxNode value) => value is AnonymousFunctionExpressionSyntax
        or LiteralExpressionSyntax or CollectionExpressionSyntax or ImplicitObjectCreationExpressionSyntax;

    private void PlaceOnArguments(ProbedUse use, Probe probe)
    {
        foreach (var argument in use.Arguments)
        {
            if (argument is { Syntax: ArgumentSyntax syntax, Parameter: { } parameter } && probes.Contains(parameter))
            {
                calls.Cast(syntax.Expression, ProbeCalls.NameOf(parameter.Type));
                calls.Around(syntax.Expression, probe);
            }
        }
    }

    private void PlaceOnResult(ProbedUse use, Probe probe)
    {
        if (use.Syntax is ImplicitObjectCreationExpressionSyntax creation)
            calls.NameType(creation, use.Member.ContainingType);
        if (use.IsVoid)
            calls.After(use, probe.On(RefResultOf(use) ?? "0"));
        else if (use.Operation is IDynamicInvocationOperation)
            PlaceOnDynamic(use.Syntax, probe);
        else
            calls.Around(use.Syntax, probe);
    }

    // As in `Monitor.TryEnter(gate, timeout, ref taken)`.
    private static string? RefResultOf(ProbedUse use) => use.Arguments.LastOrDefault() is
    {
        Parameter: { RefKind: RefKind.Ref, Type.SpecialType: SpecialType.System_Boolean },
        Value.Syntax: IdentifierNameSyntax name,
    } ? name.Identifier.Text : null;

    // A delegate is probed when it is called, because it may have been created outside the code of interest.
    private void PlaceInDelegate(ProbedUse use, ProbePlan plan)
    {
        if (use.DelegateType is not { DelegateInvokeMethod: { RefKind: RefKind.None } invoke } type
            || ProbeCalls.NameOf(type).Contains("<anonymous", StringComparison.Ordinal))
            return;

        var parameters = string.Join(',', invoke.Parameters.Select(parameter => NameOf(parameter, declares: true)));
        var wrapper = $"__method=>({parameters})=>{BodyOf(use, plan, invoke)}";
        calls.Cast(use.Syntax, ProbeCalls.NameOf(type));
        calls.Around(use.Syntax, new Probe(probes.Target, "Deferred", $",{wrapper}"));
    }

    private string BodyOf(ProbedUse use, ProbePlan plan, IMethodSymbol invoke)
    {
        // A delegate of an extension method has already bound the first parameter.
        var arguments = invoke.Parameters.Zip(use.Parameters.TakeLast(invoke.Parameters.Length), (given, taken) =>
            plan.Argument is { } probe && probes.Contains(taken) ? probe.On(NameOf(given)) : NameOf(given));
        var call = $"__method({string.Join(',', arguments)})";
        var receiver = plan.Receiver?.On("__method.Target");
        if (invoke.ReturnsVoid)
            return $"{{{call};{receiver ?? plan.Result?.On("0")};}}";
        call = plan.Result?.On(call) ?? call;
        return receiver is null ? call : new Probe(probes.Target, "Then", "," + receiver).On(call);
    }

    private static string NameOf(IParameterSymbol parameter, bool declares = false) => parameter.RefKind switch
    {
        RefKind.None => "",
        RefKind.Ref => "ref ",
        RefKind.Out => "out ",
        RefKind.RefReadOnlyParameter when declares => "ref readonly ",
        _ => "in ",
    } + $"__argument{parameter.Ordinal}";
}
