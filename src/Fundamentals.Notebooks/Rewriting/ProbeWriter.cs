using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Finds the code in one cell that a <see cref="ProbeSet"/> wants to observe, and wraps it in probes.</summary>
/// <remarks>
/// Listed members go through <c>Used</c> and <c>Argument</c>, method groups through <c>Deferred</c>, integers computed
/// from any of these through <c>Derived</c>, and the task in <c>_ = task</c> through <c>Discarded</c>. Each returns its
/// value. A type that implements the <c>WatchedInterface</c> calls <c>Constructing</c> before its constructors run.
/// </remarks>
internal sealed class ProbeWriter
{
    private readonly ProbeSet _probes;
    private readonly Lazy<SemanticModel> _model;
    private readonly ProbeHistory _history;
    private readonly ProbeCalls _calls;
    private readonly ProbePlacement _placement;

    public ProbeWriter(ProbeSet probes, Lazy<SemanticModel> model, ProbeHistory history)
    {
        (_probes, _model, _history) = (probes, model, history);
        _calls = new ProbeCalls(probes.Target, model);
        _placement = new ProbePlacement(probes, _calls);
    }

    /// <summary>Gets the code that <see cref="Write"/> has wrapped.</summary>
    public IEnumerable<SyntaxNode> Sites => _calls.Sites;

    /// <summary>Computes the edits for one cell, binding it only where its syntax suggests a match.</summary>
    public TextEdits Write(SyntaxNode root)
    {
        ProbeUses(root);
        _placement.Finish();
        if (_probes.ProbesEnumerations)
            ProbeEnumerations(root);
        new ProbeMarks(_probes, _calls, _model).Write(root);
        foreach (var type in root.DescendantNodes().OfType<TypeDeclarationSyntax>().Where(IsWatched))
            _calls.BeforeConstructors(type, $"{_probes.Target}.Constructing()");
        return _calls.IsEmpty ? new TextEdits() : _calls.ToEdits(root);
    }

    /// <summary>Computes edits that only report the code around some sites, whose probes did not compile.</summary>
    public TextEdits ReportAsUnprobed(SyntaxNode root, IEnumerable<SyntaxNode> sites)
    {
        foreach (var site in sites.Distinct())
            _calls.AtEnclosingCode(site, Used(site, "unprobed.Statement").On("0"));
        return _calls.IsEmpty ? new TextEdits() : _calls.ToEdits(root);
    }

    private void ProbeUses(SyntaxNode root)
    {
        var mayConstruct = _probes.NeedsAllNames || _history.NamesConstructor;
        foreach (var node in root.DescendantNodes())
        {
            if (node is SimpleNameSyntax name && (_probes.NeedsAllNames || _probes.MayContain(name, _history.Aliases)))
                ProbeMember(name);
            else if (node is ObjectCreationExpressionSyntax creation && MayConstruct(creation.Type))
                ProbeUse(creation);
            else if (mayConstruct && node is ImplicitObjectCreationExpressionSyntax or ConstructorInitializerSyntax
                or PrimaryConstructorBaseTypeSyntax)
                ProbeUse(node);
            else if (node is AssignmentExpressionSyntax { Left: IdentifierNameSyntax { Identifier.Text: "_" } } discard)
                ProbeDiscard(discard);
            else if (node is FunctionPointerTypeSyntax)
                _calls.AtEnclosingCode(node, Used(node, "extern.a function pointer").On("0"));
        }
    }

    private void ProbeEnumerations(SyntaxNode root)
    {
        var enumerations = new ProbeEnumerations(_probes, _calls, _model.Value, _history.EnumeratingCells);
        foreach (var expression in root.DescendantNodes().OfType<ExpressionSyntax>())
        {
            if (_model.Value.GetOperation(expression) is { IsImplicit: false } value && DataAround(value) is null)
                enumerations.Visit(value);
        }
    }

    // An interface has no constructor, and a struct can have an initializer only if it declares one.
    private bool IsWatched(TypeDeclarationSyntax declaration) => declaration.BaseList is not null
        && _model.Value.GetDeclaredSymbol(declaration) is INamedTypeSymbol type
        && (type.TypeKind == TypeKind.Class || type.InstanceConstructors.Any(one => !one.IsImplicitlyDeclared))
        && type.AllInterfaces.Any(contract => contract.Name == _probes.Class.WatchedInterface);

    private bool MayConstruct(TypeSyntax type) => _probes.NeedsAllNames || type.DescendantTokens().Any(token =>
        _probes.IsConstructor(token.ValueText) || _history.Aliases.Contains(token.ValueText));

    private void ProbeMember(SimpleNameSyntax name)
    {
        var syntax = ProbedUse.SyntaxOf(name);
        var operation = _model.Value.GetOperation(syntax);
        if (operation is IMemberReferenceOperation or ILocalReferenceOperation or IParameterReferenceOperation
            or IInvocationOperation && _probes.IsWatched(operation.Type) && IsHandedOver(operation))
            _calls.Around(syntax, Used(syntax, "read.Value"));
        var member = (operation as IDynamicInvocationOperation)?.Operation ?? operation;
        if (member is not IDynamicMemberReferenceOperation { Instance: { Type: IDynamicTypeSymbol } receiver } dynamic)
            ProbeUse(syntax);
        else if (_probes.NeedsAllNames || _probes.IsInstanceMember(dynamic.MemberName))
            _placement.PlaceOnDynamic(receiver.Syntax, Used(syntax, $"dynamic.{dynamic.MemberName}"));
    }

    // Loops, formatting and compiled code use the value where no probe can go.
    private static bool IsHandedOver(IOperation value) => DataAround(value) is null && value.Parent switch
    {
        IConversionOperation conversion => IsHandedOver(conversion),
        IArgumentOperation { Parameter: { RefKind: RefKind.None, Locations: [{ IsInMetadata: true }, ..] } } => true,
        var parent => parent is IForEachLoopOperation or IInterpolationOperation
            or IBinaryOperation { OperatorKind: BinaryOperatorKind.Add },
    };

    private void ProbeUse(SyntaxNode syntax)
    {
        if (Bind(syntax) is not { } use || ProbeExemptions.Cover(use))
            return;
        if (DataAround(use.Operation) is { } data)
            ProbeQuery(data, use);
        else if (use.Operation is IDynamicInvocationOperation unbound && NeedsArguments(use.Member) is { } label)
            ProbeUnbound(unbound, label);
        else if (use.Member is IMethodSymbol { IsExtern: true, Locations: [{ IsInSource: true }] }
            && _probes.ProbesNativeCalls)
            _placement.PlaceAfter(use, Used(syntax, $"extern.{use.Member.Name}"));
        else if (ProbePlan.ForListed(use, _probes) is { } plan && !TryProbePattern(use, plan))
            _placement.Place(use, plan);
    }

    // A property pattern has no expression for its receiver, unless that is the value being matched.
    private bool TryProbePattern(ProbedUse use, ProbePlan plan)
    {
        if (use.Syntax.FirstAncestorOrSelf<SubpatternSyntax>()?.ExpressionColon?.Contains(use.Syntax) != true)
            return false;
        var input = use.Syntax.Ancestors().Select(outer => outer switch
        {
            IsPatternExpressionSyntax test => test.Expression,
            SwitchExpressionSyntax choice => choice.GoverningExpression,
            _ => (outer as SwitchStatementSyntax)?.Expression,
        }).First(expression => expression is not null)!;
        if (plan.Receiver is { } probe && _model.Value.GetTypeInfo(input).Type?.Name == use.Member.ContainingType.Name)
            _calls.Around(input, probe);
        else
            _calls.AtEnclosingCode(input, Used(use.Syntax, "unprobed.Pattern").On("0"));
        return true;
    }

    private string? NeedsArguments(ISymbol member) =>
        _probes.LabelOf("outcome", member)
        ?? (_probes.LabelOf("static", member) is null ? _probes.LabelOf("argument", member) : null);

    // The overload is chosen at run time, so no argument is known to be the timeout or the key.
    private void ProbeUnbound(IDynamicInvocationOperation call, string label)
    {
        if (call.Arguments.FirstOrDefault(argument => argument.Type is IDynamicTypeSymbol) is { } value)
            _placement.PlaceOnDynamic(value.Syntax, Used(call.Syntax, $"unbound.{label}"));
    }

    // A query provider must get its expression tree unchanged, so the probe follows the operator that takes the tree.
    private void ProbeQuery(IOperation tree, ProbedUse use)
    {
        var probe = use.Receiver is ILocalReferenceOperation or IFieldReferenceOperation { Syntax: SimpleNameSyntax }
            ? ProbePlan.ForListed(use, _probes)?.Receiver?.On(use.Receiver.Syntax.ToString())
            : _probes.LabelOf("static", use.Member) is { } label ? Used(use.Syntax, label).On("0") : null;
        if (probe is not null
            && tree.Parent?.Parent?.Parent is IInvocationOperation { TargetMethod.ContainingType.Name: "Queryable" } call
            && call.Syntax.FirstAncestorOrSelf<ExpressionSyntax>() is { } query)
            _calls.AfterValue(query, probe);
    }

    private void ProbeDiscard(AssignmentExpressionSyntax discard)
    {
        if (ProbeDiscards.AbandonsTask(_model.Value.GetOperation(discard)))
            _calls.Around(discard.Right, new Probe(_probes.Target, "Discarded", "," + Probe.LocationOf(discard)));
    }

    private ProbedUse? Bind(SyntaxNode node) =>
        ProbedUse.Of(_model.Value.GetOperation(node), _model.Value) is { Member.ContainingType: not null } use
            ? use
            : null;

    private Probe Used(SyntaxNode node, string label) => Probe.At(node, _probes.Target, "Used", $"\"{label}\"");

    /// <summary>Finds the outermost nameof or expression tree, where code is data.</summary>
    public static IOperation? DataAround(IOperation operation)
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
