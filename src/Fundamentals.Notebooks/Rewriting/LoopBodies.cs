using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Recognizes loops that end the same way in any order: those that add up, search, set or remove.</summary>
internal static class LoopBodies
{
    /// <summary>Tells whether a loop is one of those.</summary>
    /// <param name="loop">The loop.</param>
    /// <param name="forgetsOrder">Tells whether the order in which a collection was filled can't matter later.</param>
    public static bool IgnoresOrder(IForEachLoopOperation loop, Func<IOperation?, bool> forgetsOrder)
    {
        return IsCommutative(loop.Body) && !HasSideEffects(loop.Body) && !ReadsWhatItChanges(loop);

        bool IsCommutative(IOperation? statement) => statement switch
        {
            null or IVariableDeclarationGroupOperation or IIncrementOrDecrementOperation => true,
            IReturnOperation { Kind: OperationKind.Return } found => IsConstant(found.ReturnedValue),
            IBranchOperation branch => branch.BranchKind == BranchKind.Continue || OnlySetsFlags(loop.Body),
            IBlockOperation block => block.Operations.All(IsCommutative),
            IExpressionStatementOperation expression => IsCommutative(expression.Operation),
            IConditionalOperation choice => IsCommutative(choice.WhenTrue) && IsCommutative(choice.WhenFalse),
            IForEachLoopOperation inner => IsCommutative(inner.Body),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property.IsIndexer: true } entry } =>
                forgetsOrder(entry.Instance),
            IAssignmentOperation assignment => Accumulates(assignment) || IsElement(assignment.Target, loop),
            IInvocationOperation { TargetMethod: var method } call
                when ProbeEnumerations.IsCollection(method.ContainingType) =>
                method.Name is "Remove" or "TryRemove" or "TryUpdate" || forgetsOrder(call.Instance),
            _ => false,
        };
    }

    /// <summary>Finds a random draw, a message or a running number, which ties an element to its position.</summary>
    public static bool HasSideEffects(IOperation code) => code.Descendants().Any(operation => operation switch
    {
        IIncrementOrDecrementOperation => operation.Parent is not IExpressionStatementOperation,
        IInvocationOperation { TargetMethod: var method } => !IsHarmless(method),
        _ => operation is IAwaitOperation,
    });

    private static bool IsHarmless(IMethodSymbol method) => ProbeEnumerations.IsCollection(method.ContainingType)
        ? method.Name is not ("Dequeue" or "TryDequeue" or "Pop" or "TryPop")
        : method.ContainingType is { IsValueType: true } or { Name: "Math" or "String" or "Enumerable" }
            || method.Name is "GetUtcNow" or "GetTimestamp" or "Equals" or "ToString"
                or ['I', 's', >= 'A' and <= 'Z', ..];

    private static bool Accumulates(IAssignmentOperation assignment) => assignment switch
    {
        ICompoundAssignmentOperation => assignment.Type?.IsValueType == true,
        { Value: IInvocationOperation { TargetMethod.Name: "Max" or "Min" } } => true,
        { Value: IBinaryOperation { OperatorKind: BinaryOperatorKind.Add, Type.IsValueType: true } sum } =>
            IsSame(sum.LeftOperand, assignment.Target),
        _ => assignment.Value.ConstantValue.Value is bool,
    };

    private static bool IsElement(IOperation target, IForEachLoopOperation loop) =>
        target is IMemberReferenceOperation member
        && (member.Instance is ILocalReferenceOperation { Local: var local }
            ? loop.Locals.Contains(local, SymbolEqualityComparer.Default)
            : member.Instance is { } owner && IsElement(owner, loop));

    // As in `found = true; break;`.
    private static bool OnlySetsFlags(IOperation body) => body.Descendants().OfType<IExpressionStatementOperation>()
        .All(statement => statement.Operation is ISimpleAssignmentOperation { Value.ConstantValue.Value: bool });

    // As in `owner[key] = i; i++;`, or `if (map.Count > limit) map.Remove(key)`.
    private static bool ReadsWhatItChanges(IForEachLoopOperation loop)
    {
        var operations = loop.Body.Descendants().ToList();
        var counters = operations.Select(operation => operation switch
        {
            IIncrementOrDecrementOperation step => step.Target,
            ICompoundAssignmentOperation sum => sum.Target,
            _ => null,
        }).OfType<IOperation>().ToList();
        var resized = operations.OfType<IInvocationOperation>()
            .Where(call => call.TargetMethod.Name is "Add" or "TryAdd" or "Remove" or "TryRemove")
            .Select(call => call.Instance);
        return operations.Except(counters).Any(read => counters.Exists(counter => IsSame(read, counter)))
            || operations.OfType<IPropertyReferenceOperation>()
                .Any(size => size.Property.Name == "Count" && resized.Any(owner => IsSame(owner, size.Instance)));
    }

    private static bool IsSame(IOperation? left, IOperation? right) =>
        left is { IsImplicit: false } && right is not null && left.Syntax.IsEquivalentTo(right.Syntax, topLevel: false);

    private static bool IsConstant(IOperation? value) => value?.ConstantValue.HasValue == true;
}
