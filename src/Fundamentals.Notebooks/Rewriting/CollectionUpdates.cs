using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Finds loops whose steps affect each other through a collection, as in <c>if (seen.Add(x))</c>.</summary>
internal static class CollectionUpdates
{
    /// <summary>
    /// Tells whether every collection that a loop changes is either used only with each element's own key, or gets one
    /// kind of write and is never read.
    /// </summary>
    public static bool Commute(List<IOperation> code, IForEachLoopOperation loop) =>
        code.Select(ChangedBy).OfType<IOperation>().All(collection =>
        {
            var accesses = code.Where(use => Accumulator.IsSame(use, collection)).Select(AccessThrough).ToList();
            return accesses.TrueForAll(access => HasOwnKey(access, loop))
                || accesses.Select(KindOfWrite).Distinct().ToList() is [not null];
        });

    /// <summary>Tells whether a call or indexer uses the loop's element or its key, which no other step shares.</summary>
    public static bool HasOwnKey(IOperation? access, IForEachLoopOperation loop)
    {
        var key = KeyOf(access);
        return (key is IPropertyReferenceOperation { Property.Name: "Key" } pair ? pair.Instance : key)
                is ILocalReferenceOperation { Local: var local }
            && SymbolEqualityComparer.Default.Equals(local, loop.Locals.FirstOrDefault());
    }

    /// <summary>Recognizes <c>counts[x] = counts.GetValueOrDefault(x) + 1</c>.</summary>
    public static bool Counts(IOperation? operation) => operation is ISimpleAssignmentOperation
    {
        Target: IPropertyReferenceOperation entry,
        Value: IBinaryOperation { OperatorKind: BinaryOperatorKind.Add, Type.IsValueType: true, LeftOperand: var read },
    }
        && Accumulator.IsSame(KeyOf(read), KeyOf(entry))
        && read.Descendants().Any(owner => Accumulator.IsSame(owner, entry.Instance));

    private static IOperation? ChangedBy(IOperation operation) => operation switch
    {
        IInvocationOperation
        {
            TargetMethod.Name: "Add" or "AddRange" or "UnionWith" or "TryAdd" or "GetOrAdd" or "AddOrUpdate"
                or "Remove" or "TryRemove" or "TryUpdate",
        } call when ProbeEnumerations.IsCollection(call.TargetMethod.ContainingType) => call.Instance,
        IPropertyReferenceOperation { Property.IsIndexer: true } entry when IsAssigned(entry) => entry.Instance,
        _ => null,
    };

    private static IOperation? AccessThrough(IOperation collection) =>
        collection.Parent is IConversionOperation or IArgumentOperation
            ? AccessThrough(collection.Parent)
            : collection.Parent;

    private static IOperation? KeyOf(IOperation? access) => access switch
    {
        IPropertyReferenceOperation { Arguments: [var key] } => key.Value,
        IInvocationOperation call =>
            call.Arguments.ElementAtOrDefault(call.TargetMethod.IsExtensionMethod ? 1 : 0)?.Value,
        _ => null,
    };

    // Null for a read, which includes a write whose result is used.
    private static string? KindOfWrite(IOperation? access) => access switch
    {
        IInvocationOperation { Parent: IExpressionStatementOperation } call => call.TargetMethod.Name,
        { Parent: var parent } when Counts(parent) || Counts(parent?.Parent) => nameof(Counts),
        { Parent: { } update } when IsAssigned(access) => Accumulator.Of(update)?.Kind,
        _ => null,
    };

    private static bool IsAssigned(IOperation entry) =>
        entry.Parent is IIncrementOrDecrementOperation || (entry.Parent as IAssignmentOperation)?.Target == entry;
}
