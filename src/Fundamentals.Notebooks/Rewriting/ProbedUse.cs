using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>One use of a method, property or constructor: a call, an access or a method group.</summary>
internal sealed record ProbedUse(IOperation Operation, ISymbol Member, IOperation? Receiver)
{
    public SyntaxNode Syntax => Operation.Syntax;

    public IEnumerable<IParameterSymbol> Parameters => (Member as IMethodSymbol)?.Parameters ?? [];

    /// <summary>Gets the arguments, including the defaults of omitted ones.</summary>
    public IEnumerable<IArgumentOperation> Arguments => Operation.ChildOperations.OfType<IArgumentOperation>();

    public bool IsVoid => Member is IMethodSymbol { ReturnsVoid: true, MethodKind: not MethodKind.Constructor };

    public bool IsAssigned =>
        Operation.Parent is IAssignmentOperation assignment && assignment.Target == Operation;

    /// <summary>Gets a value indicating whether the result can pass through a generic method unchanged.</summary>
    public bool HasPlainResult => !IsAssigned
        && Member is not (IMethodSymbol { RefKind: not RefKind.None } or IPropertySymbol { RefKind: not RefKind.None })
        && Operation.Type?.TypeKind is not (TypeKind.Pointer or TypeKind.FunctionPointer)
        && Operation.Parent is not (IIncrementOrDecrementOperation or ITupleOperation
        {
            Parent: IDeconstructionAssignmentOperation,
        });

    /// <summary>Gets the delegate type that a method group converts to; null for any other use.</summary>
    public INamedTypeSymbol? DelegateType =>
        (Operation as IMethodReferenceOperation)?.Parent?.Type as INamedTypeSymbol;

    public static ProbedUse? Of(IOperation? operation, SemanticModel model) => operation switch
    {
        IInvocationOperation { TargetMethod.IsExtensionMethod: true, Arguments: [var first, ..] } call =>
            new(call, call.TargetMethod, first.Value),
        IInvocationOperation call => new(call, call.TargetMethod, call.Instance),
        IMethodReferenceOperation group => new(group, group.Method, group.Instance),
        IPropertyReferenceOperation access => new(access, access.Property, access.Instance),
        IObjectCreationOperation { Constructor: { } constructor } => new(operation, constructor, null),
        IDynamicInvocationOperation call when Candidate(call, model) is { } method =>
            new(call, method, (call.Operation as IDynamicMemberReferenceOperation)?.Instance),
        _ => null,
    };

    /// <summary>
    /// Gets what stands for <c>a</c> in the rest of <c>a?.b</c>; for any other value, the value itself.
    /// </summary>
    public static IOperation ThroughConditionalAccess(IOperation value) =>
        value.Parent is IConditionalAccessOperation access && access.Operation == value
            ? access.WhenNotNull.Descendants().OfType<IConditionalAccessInstanceOperation>().FirstOrDefault() ?? value
            : value;

    /// <summary>Finds the whole call or member access that a name belongs to.</summary>
    public static SyntaxNode SyntaxOf(SimpleNameSyntax name)
    {
        var isQualified = name.Parent is MemberBindingExpressionSyntax
            || (name.Parent is MemberAccessExpressionSyntax access && access.Name == name);
        var member = isQualified ? name.Parent! : name;
        return member.Parent as InvocationExpressionSyntax ?? member;
    }

    // With a dynamic argument, the overload is chosen at run time. Any of them has the right type and name.
    private static ISymbol? Candidate(IOperation call, SemanticModel model)
    {
        var info = model.GetSymbolInfo(call.Syntax);
        return (info.Symbol ?? info.CandidateSymbols.FirstOrDefault()) as IMethodSymbol;
    }
}
