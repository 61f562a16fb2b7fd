using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// Probes a collection whose enumeration order can reach the results, unlike one that is sorted or counted.
/// </summary>
internal sealed class ProbeEnumerations(
    ProbeSet probes, ProbeCalls calls, SemanticModel model, IReadOnlySet<string> enumeratingCells)
{
    private readonly HashSet<ISymbol> _followed = new(SymbolEqualityComparer.Default);

    private enum Order
    {
        Ignored,
        Used,
    }

    /// <summary>Tells whether a method of LINQ or of a collection gives the same result in any order.</summary>
    public static bool IgnoresOrder(string method) => method
        is "Count" or "LongCount" or "Any" or "All" or "Sum" or "Average" or "Min" or "Max" or "Contains" or "Single"
        or "SingleOrDefault" or "Order" or "OrderDescending" or "Sort" or "TryGetNonEnumeratedCount"
        or "ToImmutableSortedSet" or "ToImmutableSortedDictionary" or "SetEquals" or "Overlaps" or "IsSubsetOf"
        or "IsSupersetOf" or "IsProperSubsetOf" or "IsProperSupersetOf" or "ExceptWith" or "IntersectWith";

    public static bool IsCollection(ITypeSymbol? type) =>
        type?.ContainingNamespace?.ToDisplayString().StartsWith("System.Collections", StringComparison.Ordinal) == true;

    /// <summary>
    /// Probes an expression, whose operation is given. The probe checks the type behind an interface.
    /// </summary>
    public void Visit(IOperation value)
    {
        var isListed = probes.IsUnordered(value.Type);
        var mayBeListed = value.Type is { TypeKind: TypeKind.Interface, ContainingNamespace.Name: var space }
            && space is "Collections" or "Generic" or "Immutable"
            && (value as IInvocationOperation)?.TargetMethod.ContainingNamespace?.Name != "Linq";
        if (!(isListed || mayBeListed) || !CanBeWrapped(value))
            return;
        _followed.Clear();
        if (Follow(ProbedUse.ThroughConditionalAccess(value), isCopy: false) is not Order.Ignored and var order)
            calls.Around(value.Syntax, Probe.At(value.Syntax, probes.Target, "Used", $"\"order.{order}\""));
    }

    // The arms of ?: and switch are visited by themselves, because the whole may have no type of its own.
    private static bool CanBeWrapped(IOperation value) => !ProbePlacement.IsTargetTyped(value.Syntax)
        && value is not (IConditionalOperation or ISwitchExpressionOperation)
        && value.Syntax is not BaseExpressionSyntax
        && value.Parent is not IArgumentOperation { Parameter.RefKind: not RefKind.None };

    // The collection itself can go anywhere, because its next use has a probe too. A copy or projection has none.
    private Order Follow(IOperation value, bool isCopy) => value.Parent switch
    {
        IConversionOperation or ITranslatedQueryOperation or IConditionalAccessOperation or ICoalesceOperation
            or IConditionalOperation { Type: not null } or ISwitchExpressionArmOperation or ISwitchExpressionOperation =>
            Follow(value.Parent, isCopy),
        IPropertyReferenceOperation { Property.Name: "Keys" or "Values" } part => Follow(part, isCopy: true),
        IPropertyReferenceOperation { Property.IsIndexer: true } or IArrayElementReferenceOperation when isCopy =>
            IsKeyed(value.Type) ? Order.Ignored : Order.Used,
        IPropertyReferenceOperation => Order.Ignored,
        IForEachLoopOperation loop => LoopBodies.IgnoresOrder(loop, ForgetsOrder) ? Order.Ignored : Order.Used,
        IInvocationOperation call => FollowCall(call, isCopy, argument: null),
        IArgumentOperation { Parent: IInvocationOperation call } argument => FollowCall(call, isCopy, argument),
        IArgumentOperation { Parent: IObjectCreationOperation copy } when IsCollection(copy.Type) =>
            KeepsOrder(copy.Type) ? Follow(copy, isCopy: true) : Order.Ignored,
        IArgumentOperation argument when IsEnumeratedUnseen(argument) => Order.Used,
        ISpreadOperation { Parent: { } copy } => KeepsOrder(copy.Type) ? Follow(copy, isCopy: true) : Order.Ignored,
        IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } } when isCopy =>
            FollowVariable(local, value),
        _ => isCopy ? Order.Used : Order.Ignored,
    };

    private Order FollowCall(IInvocationOperation call, bool isCopy, IArgumentOperation? argument)
    {
        var owner = call.TargetMethod.ContainingType;
        if (owner.SpecialType == SpecialType.System_String)
            return Order.Used;
        if (!IsCollection(owner) && owner.ContainingNamespace?.Name != "Linq")
            return isCopy || IsEnumeratedUnseen(argument) ? Order.Used : Order.Ignored;
        return call.TargetMethod.Name switch
        {
            "First" or "FirstOrDefault" or "Last" or "LastOrDefault" or "ElementAt" or "ElementAtOrDefault" or "Take"
                or "TakeWhile" or "TakeLast" or "Skip" or "SkipWhile" or "SkipLast" or "Aggregate" or "Zip" or "Chunk"
                or "Index" or "IndexOf" or "SequenceEqual" or "GetEnumerator" or "ForEach" or "Dequeue" or "Pop" =>
                Order.Used,
            "AddRange" or "CopyTo" or "UnionWith" => IsSortedLater(call.Instance) ? Order.Ignored : Order.Used,
            _ when owner.Name == nameof(Enumerable) && call.Arguments.Any(HasSideEffects) => Order.Used,
            var name when IgnoresOrder(name) || HasNoTies(call) => Order.Ignored,

            // A lookup or update, such as GetOrAdd or an immutable set's Add, makes no copy in this order.
            _ when argument?.Parameter?.OriginalDefinition.Type is not { Name: nameof(System.Collections.IEnumerable) }
                && (!IsSequence(call.TargetMethod.OriginalDefinition.ReturnType) || IsImmutable(call.Type)) =>
                Order.Ignored,
            _ when !IsSequence(call.TargetMethod.OriginalDefinition.ReturnType) => Order.Used,
            _ => KeepsOrder(call.Type) ? Follow(call, isCopy: true) : Order.Ignored,
        };
    }

    private static bool HasSideEffects(IArgumentOperation argument) =>
        argument.Value is IDelegateCreationOperation && LoopBodies.HasSideEffects(argument);

    // Sorting is stable, so elements with equal sort keys keep their order. A dictionary's keys are distinct.
    private static bool HasNoTies(IInvocationOperation call) =>
        call.TargetMethod.Name is "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "MinBy" or "MaxBy"
        && call.Arguments[1].Descendants().OfType<IReturnOperation>().ToList() is [{ ReturnedValue: { } key }]
        && (key is ITupleOperation tuple ? tuple.Elements.Any(IsUnique) : IsUnique(key));

    private static bool IsUnique(IOperation? key) => key is IInvocationOperation { TargetMethod.Name: "ToString" } text
        ? IsUnique(text.Instance)
        : key is IParameterReferenceOperation
            or IPropertyReferenceOperation { Property.Name: "Key", Instance: IParameterReferenceOperation };

    // A cell that was compiled with these probes reports its own enumerations, but other code does not.
    private bool IsEnumeratedUnseen(IArgumentOperation? argument) =>
        argument?.Parameter is { ContainingSymbol: var callee } parameter
        && callee.ContainingAssembly?.Name is { } assembly
        && assembly != model.Compilation.AssemblyName && !enumeratingCells.Contains(assembly)
        && (callee.Name.Contains("Serialize", StringComparison.Ordinal)
            || (parameter.OriginalDefinition.Type is { TypeKind: TypeKind.Interface } type && IsSequence(type)));

    // The next use of another hash-ordered collection has its own probe.
    private bool KeepsOrder(ITypeSymbol? copy) =>
        !probes.IsUnordered(copy) && copy?.Name.Contains("Sorted", StringComparison.Ordinal) != true;

    private static bool IsImmutable(ITypeSymbol? type) => type?.Name is "IImmutableSet" or "IImmutableDictionary";

    private static bool IsKeyed(ITypeSymbol? type) =>
        type?.Name is { } name && (name.EndsWith("Dictionary", StringComparison.Ordinal) || name == "ILookup");

    private static bool IsSequence(ITypeSymbol? type) => type is { SpecialType: not SpecialType.System_String }
        && type.AllInterfaces.Prepend(type).Any(contract => contract.Name == nameof(System.Collections.IEnumerable));

    private Order FollowVariable(ISymbol variable, IOperation scope)
    {
        var uses = UsesOf(variable, scope).ToList();
        return !_followed.Add(variable) || uses.Exists(IsSort)
            ? Order.Ignored
            : uses.Select(use => Follow(use, isCopy: true)).DefaultIfEmpty().Max();
    }

    // A plain dictionary or set enumerates in the order of insertion, so it's a copy. Later cells may read a field.
    private bool ForgetsOrder(IOperation? collection) => collection is not null
        && (!KeepsOrder(collection.Type) || IsSortedLater(collection)
            || ((IsKeyed(collection.Type) || collection.Type?.Name.EndsWith("Set", StringComparison.Ordinal) == true)
                && model.GetSymbolInfo(collection.Syntax).Symbol is ILocalSymbol variable
                && FollowVariable(variable, collection) == Order.Ignored));

    private bool IsSortedLater(IOperation? list) =>
        list is not null && model.GetSymbolInfo(list.Syntax).Symbol is { } variable
        && UsesOf(variable, list).Any(IsSort);

    private bool IsSort(IOperation use) =>
        use.Syntax.Parent?.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } syntax
        && model.GetOperation(syntax) is IInvocationOperation call
        && (call.TargetMethod.Name is "Sort" or "Order" or "OrderDescending" || HasNoTies(call));

    private IEnumerable<IOperation> UsesOf(ISymbol variable, IOperation scope) => scope.Syntax.SyntaxTree.GetRoot()
        .DescendantNodes().OfType<IdentifierNameSyntax>()
        .Where(name => name.Identifier.ValueText == variable.Name
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name).Symbol, variable))
        .Select(name => model.GetOperation(name)).OfType<IOperation>();
}
