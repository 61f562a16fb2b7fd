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
        var code = loop.Body.DescendantsAndSelf().ToList();
        var updates = code.Select(Accumulator.Of).OfType<Accumulator>()
            .Where(update => !IsElement(update.Target, loop));
        return IsCommutative(loop.Body) && !HasSideEffects(loop.Body) && Accumulator.Commute([.. updates], code)
            && ExitsOneWay(code) && CollectionUpdates.Commute(code, loop);

        bool IsCommutative(IOperation? statement) => statement switch
        {
            null or IVariableDeclarationGroupOperation or IIncrementOrDecrementOperation or IBranchOperation => true,
            IReturnOperation { Kind: OperationKind.Return } found =>
                found.ReturnedValue?.ConstantValue.HasValue == true,
            IBlockOperation block => block.Operations.All(IsCommutative),
            IExpressionStatementOperation expression => IsCommutative(expression.Operation),
            IConditionalOperation choice => IsCommutative(choice.WhenTrue) && IsCommutative(choice.WhenFalse),
            IForEachLoopOperation inner => IsCommutative(inner.Body),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Arguments: [_] } entry } set =>
                forgetsOrder(entry.Instance)
                && (CollectionUpdates.HasOwnKey(entry, loop) || Accumulator.Of(set) is not null
                    || CollectionUpdates.Counts(set)),
            IAssignmentOperation assignment =>
                Accumulator.Of(assignment) is not null || IsElement(assignment.Target, loop),
            IInvocationOperation { TargetMethod: var method } call
                when ProbeEnumerations.IsCollection(method.ContainingType) =>
                method.Name is "Remove" or "TryRemove" or "TryUpdate"
                || (forgetsOrder(call.Instance) && (method.Name is "Add" or "AddRange" or "UnionWith"
                    || CollectionUpdates.HasOwnKey(call, loop))),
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

    private static bool IsElement(IOperation target, IForEachLoopOperation loop) =>
        target is IMemberReferenceOperation member
        && (member.Instance is ILocalReferenceOperation { Local: var local }
            ? loop.Locals.Contains(local, SymbolEqualityComparer.Default)
            : member.Instance is { } owner && IsElement(owner, loop));

    // Order decides which exit comes first and how much runs before it, except in `if (…) { found = true; break; }`.
    private static bool ExitsOneWay(List<IOperation> code)
    {
        var exits = code.FindAll(operation => operation
            is IReturnOperation { IsImplicit: false } or IBranchOperation { BranchKind: not BranchKind.Continue });
        return exits.TrueForAll(exit => Accumulator.IsSame(exit, exits[0])
            && code.OfType<IExpressionStatementOperation>().All(statement => statement.Parent == exit.Parent
                && statement.Operation is ISimpleAssignmentOperation { Value.ConstantValue.Value: bool }));
    }
}
