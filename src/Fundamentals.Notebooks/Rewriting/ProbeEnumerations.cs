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
        var isGeneric = value.Type is ITypeParameterSymbol { AllowsRefLikeType: false } parameter
            && parameter.ConstraintTypes.Any(IsSequence);
        if (!(isListed || mayBeListed || isGeneric) || !CanBeWrapped(value))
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
        IPropertyReferenceOperation { Property.Name: "Keys" or "Values" or "Items" } part => Follow(part, isCopy: true),
        IPropertyReferenceOperation { Property.IsIndexer: true } or IArrayElementReferenceOperation when isCopy =>
            IsKeyed(value.Type) ? Order.Ignored : Order.Used,
        IPropertyReferenceOperation => Order.Ignored,
        IForEachLoopOperation => Order.Used,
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
        var isSource = argument is null || IsSequence(argument.Parameter?.OriginalDefinition.Type);
        return call.TargetMethod.Name switch
        {
            _ when !isSource => isCopy ? Order.Used : Order.Ignored,
            "GetEnumerator" or "CopyTo" => Order.Used,
            "Add" or "TryAdd" or "Remove" or "Clear" or "ContainsKey" or "TryGetValue" or "GetValueOrDefault" =>
                IsImmutable(call.Type) && isCopy ? Order.Used : Order.Ignored,

            // The collection's own lookups and updates, such as GetOrAdd.
            not ['T', 'o', ..] when argument is null && !isCopy => Order.Ignored,
            "Sum" or "Average" when RoundsByOrder(call.Type) => Order.Used,
            _ when !call.Arguments.All(OrderFreeArguments.Include) => Order.Used,
            var name when IgnoresOrder(name) || HasNoTies(call) => Order.Ignored,
            var name when PassesOrderOn(name) => KeepsOrder(call.Type) ? Follow(call, isCopy: true) : Order.Ignored,
            _ => Order.Used,
        };
    }

    // The source's order decides only the order of the result, not its elements.
    private static bool PassesOrderOn(string method) => method
        is "Select" or "SelectMany" or "Where" or "Cast" or "OfType" or "Distinct" or "Concat" or "Union" or "Except"
        or "Intersect" or "Append" or "Prepend" or "Reverse" or "DefaultIfEmpty" or "CountBy" or "AsEnumerable"
        or "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "ToArray" or "ToList" or "ToHashSet"
        or "ToDictionary" or "ToImmutableArray" or "ToImmutableList" or "ToImmutableHashSet" or "ToImmutableDictionary"
        or "ToFrozenSet" or "ToFrozenDictionary" or "ToBuilder" or "ToImmutable";

    private static bool RoundsByOrder(ITypeSymbol? sum) =>
        (sum is INamedTypeSymbol { TypeArguments: [var nullable] } ? nullable : sum)?.SpecialType
            is SpecialType.System_Double or SpecialType.System_Single;

    // Sorting is stable, so elements with equal sort keys keep their order. A dictionary's keys are distinct.
    private static bool HasNoTies(IInvocationOperation call) =>
        call.TargetMethod.Name is "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "MinBy" or "MaxBy"
        && call.Arguments[1].Descendants().OfType<IReturnOperation>().ToList() is [{ ReturnedValue: { } key }]
        && (key is ITupleOperation tuple ? tuple.Elements.Any(IsUnique) : IsUnique(key));

    private static bool IsUnique(IOperation? key) => key is IInvocationOperation { TargetMethod.Name: "ToString" } text
        ? IsUnique(text.Instance)
        : key is IParameterReferenceOperation || key is IPropertyReferenceOperation
        {
            Property: { Name: "Key", ContainingType.Name: "KeyValuePair" or "DictionaryEntry" },
            Instance: IParameterReferenceOperation,
        };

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

    private static bool IsImmutable(ITypeSymbol? type) =>
        type?.Name.Contains("Immutable", StringComparison.Ordinal) == true;

    private static bool IsKeyed(ITypeSymbol? type) =>
        type?.Name.EndsWith("Dictionary", StringComparison.Ordinal) == true;

    private static bool IsSequence(ITypeSymbol? type) => type is { SpecialType: not SpecialType.System_String }
        && type.AllInterfaces.Prepend(type).Any(contract => contract.Name == nameof(System.Collections.IEnumerable));

    private Order FollowVariable(ISymbol variable, IOperation scope)
    {
        var uses = UsesOf(variable, scope).ToList();
        return !_followed.Add(variable) || (uses is [var first, ..] && IsSortedInPlace(first))
            ? Order.Ignored
            : uses.Select(use => Follow(use, isCopy: true)).DefaultIfEmpty().Max();
    }

    // A sort in a nested block or under an `if` may not run.
    private bool IsSortedInPlace(IOperation list) =>
        list.Parent is IInvocationOperation { TargetMethod.Name: "Sort", Arguments.Length: < 2 } call
        && call.Arguments.All(OrderFreeArguments.Include)
        && list.Syntax.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block
        && model.GetSymbolInfo(list.Syntax).Symbol is ILocalSymbol { DeclaringSyntaxReferences: [var declaration] }
        && block.Span.Contains(declaration.Span);

    private IEnumerable<IOperation> UsesOf(ISymbol variable, IOperation scope) => scope.Syntax.SyntaxTree.GetRoot()
        .DescendantNodes().OfType<IdentifierNameSyntax>()
        .Where(name => name.Identifier.ValueText == variable.Name
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name).Symbol, variable))
        .Select(name => model.GetOperation(name)).OfType<IOperation>();
}
