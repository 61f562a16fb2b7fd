using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>How much of a cell is probed. Each level includes the ones before it.</summary>
internal enum ProbeDepth
{
    None,
    Listed,
    Libraries,
    IndirectCalls,
}

/// <summary>Finds the code in one cell that a <see cref="ProbeSet"/> wants to observe, and wraps it in probes.</summary>
/// <remarks>
/// Listed members go through <c>Used</c> and <c>Argument</c>, calls into libraries through <c>Called</c> and
/// <c>Passed</c>, method groups through <c>Deferred</c>, integers computed from any of these through <c>Derived</c>,
/// and the task in <c>_ = task</c> through <c>Discarded</c>. Each returns its value.
/// </remarks>
internal sealed class ProbeWriter
{
    private readonly ProbeSet _probes;
    private readonly Lazy<SemanticModel> _model;
    private readonly Func<string, bool> _isListedType;
    private readonly ProbeDepth _depth;
    private readonly ProbeCalls _calls;
    private readonly ProbePlacement _placement;

    public ProbeWriter(ProbeSet probes, Lazy<SemanticModel> model, Func<string, bool> isListedType, ProbeDepth depth)
    {
        (_probes, _model, _isListedType, _depth) = (probes, model, isListedType, depth);
        _calls = new ProbeCalls(probes.Target, model);
        _placement = new ProbePlacement(probes, _calls);
    }

    /// <summary>Gets the code that <see cref="Write"/> has wrapped.</summary>
    public IEnumerable<SyntaxNode> Sites => _calls.Sites;

    private bool HasLibraries => _depth >= ProbeDepth.Libraries;

    private bool ProbesIndirectCalls => _depth == ProbeDepth.IndirectCalls;

    /// <summary>Computes the edits for one cell, binding it only where its syntax suggests a match.</summary>
    /// <param name="root">The cell.</param>
    /// <param name="wanted">The sites of probes that did not compile. Those left without one are reported.</param>
    public TextEdits Write(SyntaxNode root, IEnumerable<SyntaxNode> wanted)
    {
        if (_depth != ProbeDepth.None)
            ProbeUses(root);
        if (!_calls.IsEmpty)
        {
            foreach (var variable in root.DescendantNodes().OfType<VariableDeclaratorSyntax>())
                ProbeVariable(variable);
        }

        foreach (var site in wanted.Except(Sites).ToList())
            _calls.AtEnclosingCode(site, Used(site, "unprobed.Statement").On("0"));
        return _calls.IsEmpty ? new TextEdits() : _calls.ToEdits(root);
    }

    private void ProbeUses(SyntaxNode root)
    {
        var mayConstruct = MayConstruct(root);
        var bindsAllNames = HasLibraries || _probes.ProbesNativeCalls;
        foreach (var node in root.DescendantNodes())
        {
            if (node is SimpleNameSyntax name && (bindsAllNames || _probes.MayContain(name)))
                ProbeMember(name);
            else if (HasLibraries && node is ElementAccessExpressionSyntax or ElementBindingExpressionSyntax)
                ProbeUse(node);
            else if (node is ObjectCreationExpressionSyntax creation && MayConstruct(creation.Type))
                ProbeUse(creation);
            else if (node is ImplicitObjectCreationExpressionSyntax && mayConstruct)
                ProbeUse(node);
            else if (node is AssignmentExpressionSyntax { Left: IdentifierNameSyntax { Identifier.Text: "_" } } discard)
                ProbeDiscard(discard);
        }

        if (ProbesIndirectCalls || _probes.ProbesEnumerations)
            ProbeExpressions(root);
    }

    private void ProbeExpressions(SyntaxNode root)
    {
        var indirectCalls = new ProbeIndirectCalls(_probes, _calls, _model.Value);
        var enumerations = new ProbeEnumerations(_probes, _calls, _model.Value);
        foreach (var expression in root.DescendantNodes().OfType<ExpressionSyntax>())
        {
            if (_model.Value.GetOperation(expression) is not { IsImplicit: false } value
                || DataAround(value) is not null)
                continue;
            if (ProbesIndirectCalls)
                indirectCalls.Visit(value);
            if (_probes.ProbesEnumerations)
                enumerations.Visit(value);
        }
    }

    private bool MayConstruct(SyntaxNode code) => HasLibraries || code.DescendantTokens().Any(token =>
        _isListedType(token.ValueText) && token.Parent?.Parent is not MemberAccessExpressionSyntax);

    private void ProbeMember(SimpleNameSyntax name)
    {
        var syntax = ProbedUse.SyntaxOf(name);
        var operation = _model.Value.GetOperation(syntax);
        var member = (operation as IDynamicInvocationOperation)?.Operation ?? operation;
        if (member is not IDynamicMemberReferenceOperation { Instance: { Type: IDynamicTypeSymbol } receiver } dynamic)
            ProbeUse(syntax);
        else if (HasLibraries || _probes.IsInstanceMember(dynamic.MemberName))
            _placement.PlaceOnDynamic(receiver.Syntax, Used(syntax, $"dynamic.{dynamic.MemberName}"));
    }

    private void ProbeUse(SyntaxNode syntax)
    {
        if (Bind(syntax) is not { } use || ProbeExemptions.Cover(use))
            return;
        if (DataAround(use.Operation) is { } data)
            ProbeQuery(data, use);
        else if (use.Operation is IDynamicInvocationOperation unbound && NeedsArguments(use.Member) is { } label)
            ProbeUnbound(unbound, label);
        else if (use.Member is IMethodSymbol { IsExtern: true } && _probes.ProbesNativeCalls)
            _placement.PlaceAfter(use, Used(syntax, $"extern.{use.Member.Name}"));
        else if (ProbePlan.ForListed(use, _probes) is { } plan)
            _placement.Place(use, plan);
        else if (IsCompiled(use.Member) && ProbePlan.ForCompiled(use, _probes) is { } call)
            ProbeCompiled(use, call);
    }

    private string? NeedsArguments(ISymbol member) =>
        _probes.LabelOf("outcome", member) ?? _probes.LabelOf("argument", member);

    // The overload is chosen at run time, so no argument is known to be the timeout or the key.
    private void ProbeUnbound(IDynamicInvocationOperation call, string label)
    {
        if (call.Arguments.FirstOrDefault(argument => argument.Type is IDynamicTypeSymbol) is { } value)
            _placement.PlaceOnDynamic(value.Syntax, Used(call.Syntax, $"unbound.{label}"));
    }

    private void ProbeCompiled(ProbedUse use, ProbePlan plan)
    {
        _placement.Place(use, plan);

        // The library uses what it is given where no probe can see it.
        foreach (var argument in use.Arguments)
        {
            if (argument is { Parameter.RefKind: RefKind.None, Value.Syntax: IdentifierNameSyntax value }
                && (!ProbesIndirectCalls || argument.Value.Type?.IsValueType == true)
                && _probes.IsReceiver(argument.Value.Type))
                _calls.Around(value, Used(value, "argument.Passed"));
        }
    }

    // A query provider must get its expression tree unchanged, so the probe follows the operator that takes the tree.
    private void ProbeQuery(IOperation tree, ProbedUse use)
    {
        if (_probes.LabelOf("static", use.Member) is { } label
            && tree.Parent?.Parent?.Parent is IInvocationOperation { TargetMethod.ContainingType.Name: "Queryable" } call
            && call.Syntax.FirstAncestorOrSelf<ExpressionSyntax>() is { } query)
            _calls.AfterValue(query, Used(use.Syntax, label).On("0"));
    }

    private void ProbeDiscard(AssignmentExpressionSyntax discard)
    {
        if (ProbeDiscards.AbandonsTask(_model.Value.GetOperation(discard)))
            _calls.Around(discard.Right, new Probe(_probes.Target, "Discarded", "," + Probe.LocationOf(discard)));
    }

    // As in `var seed = Environment.TickCount`. A mark belongs to one thread, so it cannot span an await.
    private void ProbeVariable(VariableDeclaratorSyntax variable)
    {
        if (variable.Initializer?.Value is { } value and not RefExpressionSyntax
            && _calls.AreInside(value)
            && !value.DescendantNodesAndSelf().OfType<AwaitExpressionSyntax>().Any()
            && _model.Value.GetTypeInfo(value).Type?.SpecialType
                is >= SpecialType.System_Int32 and <= SpecialType.System_UInt64)
            _calls.Around(value, new Probe(_probes.Target, "Derived", "", $"{_probes.Target}.Mark(),"));
    }

    // Besides libraries, the constructor of a cell's subclass of a listed type, which makes an unseen call to its base.
    private bool IsCompiled(ISymbol member) => member.ContainingType.Locations is [{ IsInMetadata: true }, ..]
        ? HasLibraries && _probes.IsLibrary(member.ContainingAssembly.Name)
        : member.Name == ".ctor" && member.ContainingType.BaseType is { } baseType && _isListedType(baseType.Name);

    private ProbedUse? Bind(SyntaxNode node) =>
        ProbedUse.Of(_model.Value.GetOperation(node), _model.Value) is { Member.ContainingType: not null } use
            ? use
            : null;

    private Probe Used(SyntaxNode node, string label) => Probe.At(node, _probes.Target, "Used", $"\"{label}\"");

    // Finds the outermost nameof or expression tree, where code is data.
    private static IOperation? DataAround(IOperation operation)
    {
        IOperation? data = null;
        for (var outer = operation; outer is not null; outer = outer.Parent)
        {
            if (outer is INameOfOperation or IAttributeOperation
                || (outer is IAnonymousFunctionOperation && IsTree(outer.Parent)))
                data = outer;
        }

        return data;
    }

    private static bool IsTree(IOperation? conversion) => conversion?.Type?.ContainingNamespace?.Name == "Expressions";
}
