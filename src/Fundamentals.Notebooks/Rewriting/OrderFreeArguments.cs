using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Recognizes the arguments that can't make a query's result depend on the order of its source.</summary>
/// <remarks>Anything unrecognized is assumed to, because a needless warning does less harm than a missing one.</remarks>
internal static class OrderFreeArguments
{
    /// <summary>Accepts a lambda that only reads, a comparer without ties, and any plain value.</summary>
    public static bool Include(IArgumentOperation argument) => argument.Parameter?.Type switch
    {
        _ when argument.ArgumentKind == ArgumentKind.DefaultValue => true,
        { Name: "IComparer" or "IEqualityComparer" or "Comparison" } => argument.Descendants().Any(IsOrdinalComparer),

        // The second parameter of a selector or predicate is the element's position.
        INamedTypeSymbol { DelegateInvokeMethod.Parameters: [_, { Type.SpecialType: SpecialType.System_Int32 }] } =>
            false,
        { TypeKind: TypeKind.Delegate } =>
            argument.Value is IDelegateCreationOperation && argument.Descendants().All(OnlyReads),
        _ => true,
    };

    private static bool IsOrdinalComparer(IOperation value) =>
        value is IPropertyReferenceOperation { Property: { Name: "Ordinal", ContainingType.Name: "StringComparer" } };

    private static bool OnlyReads(IOperation operation) => operation switch
    {
        IInvocationOperation call => OnlyReads(call.TargetMethod),
        IMethodReferenceOperation group => OnlyReads(group.Method),

        // Anonymous objects, object initializers and `with` assign to the object that they create.
        ISimpleAssignmentOperation =>
            operation.Parent is IAnonymousObjectCreationOperation or IObjectOrCollectionInitializerOperation,
        _ => operation is not (IAssignmentOperation or IIncrementOrDecrementOperation or IAwaitOperation
            or IDynamicInvocationOperation or IThrowOperation),
    };

    private static bool OnlyReads(IMethodSymbol method) => ProbeEnumerations.IsCollection(method.ContainingType)
        ? method.Name is "Contains" or "ContainsKey" or "TryGetValue" or "GetValueOrDefault"
        : method.ContainingType is { Name: "Math" or "String" or "Enumerable" }
            or { IsValueType: true, ContainingNamespace.Name: "System" }
            || method.Name is "GetUtcNow" or "GetTimestamp" or "Equals" or "ToString";
}
