using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Recognizes <c>_ = task</c> where no other code can observe the task.</summary>
internal static class ProbeDiscards
{
    // The probe may change the expression's type, so its value must be unused.
    public static bool AbandonsTask(IOperation? operation) => operation is ISimpleAssignmentOperation
    {
        Target: IDiscardOperation,
        Parent: IExpressionStatementOperation,
        Value.Type: { Name: "Task" or "ValueTask", ContainingNamespace.Name: "Tasks" },
    } assignment && StartsTask(assignment.Value);

    // Other code may still handle a task that comes from a variable, a collection or `await Task.WhenAny(…)`.
    private static bool StartsTask(IOperation? value) => value switch
    {
        IConversionOperation conversion => StartsTask(conversion.Operand),
        IConditionalAccessOperation access => StartsTask(access.WhenNotNull),
        IConditionalOperation choice => StartsTask(choice.WhenTrue) && StartsTask(choice.WhenFalse),
        IPropertyReferenceOperation { Property.Name: "CompletedTask" } => true,
        IInvocationOperation { TargetMethod: var method } => method.IsAsync
            || method.MethodKind == MethodKind.DelegateInvoke
            || (method.OriginalDefinition.ReturnType is not ITypeParameterSymbol && !MayKeepTask(method)),
        _ => false,
    };

    // Request coalescing looks like this: `Task Load() => pending ??= Fetch()`.
    private static bool MayKeepTask(IMethodSymbol method) => method.DeclaringSyntaxReferences
        .SelectMany(declaration => declaration.GetSyntax().DescendantNodes())
        .Any(node => node is AssignmentExpressionSyntax
            or ReturnStatementSyntax { Expression: not InvocationExpressionSyntax }
            or ArrowExpressionClauseSyntax { Expression: not InvocationExpressionSyntax }
            or IdentifierNameSyntax { Identifier.Text: "GetOrAdd" or "GetOrCreate" });
}
