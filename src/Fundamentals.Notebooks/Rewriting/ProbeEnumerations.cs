using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// Probes a collection whose enumeration order can reach the results, unlike one that is sorted or counted.
/// </summary>
internal sealed class ProbeEnumerations(ProbeSet probes, ProbeCalls calls, SemanticModel model)
{
    private readonly HashSet<ISymbol> _followed = new(SymbolEqualityComparer.Default);

    private enum Order
    {
        Ignored,
        PassedOn,
        Used,
    }

    /// <summary>
    /// Probes an expression, whose operation is given. The probe checks the type behind an interface.
    /// </summary>
    public void Visit(IOperation value)
    {
        var isListed = probes.IsUnordered(value.Type);
        var mayBeListed = value.Type is { TypeKind: TypeKind.Interface, ContainingNamespace.Name: var space }
            && space is "Collections" or "Generic" or "Immutable" && value is not IInvocationOperation;
        if (!(isListed || mayBeListed) || ProbePlacement.IsTargetTyped(value.Syntax))
            return;
        _followed.Clear();
        if (Follow(ProbedUse.ThroughConditionalAccess(value), isCopy: false) is not Order.Ignored and var order)
            calls.Around(value.Syntax, Probe.At(value.Syntax, probes.Target, "Used", $"\"order.{order}\""));
    }

    // The collection itself can go anywhere, because its next use has a probe too. A copy or projection has none.
    private Order Follow(IOperation value, bool isCopy) => value.Parent switch
    {
        IConversionOperation or ITranslatedQueryOperation or IConditionalAccessOperation =>
            Follow(value.Parent, isCopy),
        IPropertyReferenceOperation { Property.Name: "Keys" or "Values" } part => Follow(part, isCopy: true),
        IPropertyReferenceOperation { Property.IsIndexer: true } or IArrayElementReferenceOperation when isCopy =>
            Order.Used,
        IPropertyReferenceOperation => Order.Ignored,
        IForEachLoopOperation loop => IsCommutative(loop.Body) ? Order.Ignored : Order.Used,
        IInvocationOperation call => FollowCall(call, isCopy),
        IArgumentOperation { Parent: IInvocationOperation call } => FollowCall(call, isCopy),
        IArgumentOperation { Parent: IObjectCreationOperation { Type.Name: var type } copy }
            when IsCollection(copy.Type) =>
            type is "List" or "Queue" or "Stack" ? Follow(copy, isCopy: true) : Order.Ignored,
        ISpreadOperation { Parent: { } copy } => Follow(copy, isCopy: true),
        IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } } when isCopy =>
            FollowVariable(local, value),
        _ => isCopy ? Order.PassedOn : Order.Ignored,
    };

    private Order FollowCall(IInvocationOperation call, bool isCopy)
    {
        var owner = call.TargetMethod.ContainingType;
        if (owner.SpecialType == SpecialType.System_String)
            return Order.Used;
        if (!IsCollection(owner) && owner.ContainingNamespace?.Name != "Linq")
            return isCopy ? Order.PassedOn : Order.Ignored;
        return call.TargetMethod.Name switch
        {
            "First" or "FirstOrDefault" or "Last" or "LastOrDefault" or "ElementAt" or "ElementAtOrDefault" or "Take"
                or "TakeWhile" or "TakeLast" or "Skip" or "SkipWhile" or "SkipLast" or "Aggregate" or "Zip" or "Chunk"
                or "Index" or "IndexOf" or "SequenceEqual" or "GetEnumerator" or "ForEach" or "Dequeue" or "Pop" =>
                Order.Used,
            "Select" or "SelectMany" or "Where" or "Cast" or "OfType" or "Distinct" or "DistinctBy" or "Concat"
                or "Append" or "Prepend" or "Reverse" or "GroupBy" or "Except" or "Intersect" or "Union"
                or "AsEnumerable" or "ToList" or "ToArray" or "ToImmutableArray" or "ToImmutableList"
                when !probes.IsUnordered(call.Type) => Follow(call, isCopy: true),
            "AddRange" or "CopyTo" => IsSortedLater(call.Instance) ? Order.Ignored : Order.PassedOn,
            _ => Order.Ignored,
        };
    }

    private Order FollowVariable(ISymbol variable, IOperation scope)
    {
        var uses = UsesOf(variable, scope).ToList();
        return !_followed.Add(variable) || uses.Exists(IsSort)
            ? Order.Ignored
            : uses.Select(use => Follow(use, isCopy: true)).DefaultIfEmpty().Max();
    }

    // A loop that only adds up, counts, sets or removes entries ends the same way in any order.
    private bool IsCommutative(IOperation? statement) => statement switch
    {
        null or IVariableDeclarationGroupOperation or IIncrementOrDecrementOperation => true,
        IBranchOperation branch => branch.BranchKind == BranchKind.Continue,
        IBlockOperation block => block.Operations.All(IsCommutative),
        IExpressionStatementOperation expression => IsCommutative(expression.Operation),
        IConditionalOperation choice => IsCommutative(choice.WhenTrue) && IsCommutative(choice.WhenFalse),
        IForEachLoopOperation inner => IsCommutative(inner.Body),
        ICompoundAssignmentOperation sum => sum.Type?.IsValueType == true,
        ISimpleAssignmentOperation { Value: IInvocationOperation { TargetMethod.Name: "Max" or "Min" } } => true,
        ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property.IsIndexer: true } } => true,
        IInvocationOperation { TargetMethod: var method } call when IsCollection(method.ContainingType) =>
            method.Name is "Remove" or "TryRemove" or "TryAdd" or "TryUpdate"
            || method.ContainingType.Name.Contains("Set", StringComparison.Ordinal)
            || method.ContainingType.Name.Contains("Dictionary", StringComparison.Ordinal)
            || IsSortedLater(call.Instance),
        _ => false,
    };

    private bool IsSortedLater(IOperation? list) =>
        list is not null && model.GetSymbolInfo(list.Syntax).Symbol is { } variable
        && UsesOf(variable, list).Any(IsSort);

    private static bool IsSort(IOperation use) =>
        use.Syntax.Parent?.FirstAncestorOrSelf<InvocationExpressionSyntax>()?.Expression.GetLastToken().ValueText
            is "Sort" or "Order" or "OrderBy" or "OrderDescending" or "OrderByDescending";

    private IEnumerable<IOperation> UsesOf(ISymbol variable, IOperation scope) => scope.Syntax.SyntaxTree.GetRoot()
        .DescendantNodes().OfType<IdentifierNameSyntax>()
        .Where(name => name.Identifier.ValueText == variable.Name
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name).Symbol, variable))
        .Select(name => model.GetOperation(name)).OfType<IOperation>();

    private static bool IsCollection(ITypeSymbol? type) =>
        type?.ContainingNamespace?.ToDisplayString().StartsWith("System.Collections", StringComparison.Ordinal) == true;
}
