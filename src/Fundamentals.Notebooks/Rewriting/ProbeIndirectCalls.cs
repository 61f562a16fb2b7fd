using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// Probes the calls that can enter a library without naming one of its members: operators, delegates, .NET's own
/// interfaces, <c>foreach</c> and <c>using</c>. It also probes the objects that are passed to a library.
/// </summary>
internal sealed class ProbeIndirectCalls(ProbeSet probes, ProbeCalls calls, SemanticModel model)
{
    /// <summary>Probes an expression, whose operation is given.</summary>
    public void Visit(IOperation operation)
    {
        if (OperatorOf(operation) is { } method && IsLibrary(method))
            ProbeOperator(operation, method);
        if (operation.Parent is IConversionOperation { IsImplicit: true, OperatorMethod: { } conversion }
            && IsLibrary(conversion) && KeepsItsConversion(operation, conversion))
            ProbeOperator(operation, conversion);
        if (IsObject(operation))
            ProbeObject(operation);
    }

    private static IMethodSymbol? OperatorOf(IOperation operation) => operation switch
    {
        IBinaryOperation binary => binary.OperatorMethod,
        IUnaryOperation unary => unary.OperatorMethod,
        ICompoundAssignmentOperation assignment => assignment.OperatorMethod,
        IIncrementOrDecrementOperation step => step.OperatorMethod,
        IConversionOperation cast => cast.OperatorMethod,
        _ => null,
    };

    // A constant that has passed through a probe no longer narrows to the operator's parameter.
    private static bool KeepsItsConversion(IOperation value, IMethodSymbol conversion) => value.Type is not null
        && (!value.ConstantValue.HasValue
            || SymbolEqualityComparer.Default.Equals(value.Type, conversion.Parameters[0].Type))
        && value.Syntax is not (ImplicitObjectCreationExpressionSyntax or DeclarationExpressionSyntax);

    private static bool IsObject(IOperation value) =>
        value.Type is { IsReferenceType: true, SpecialType: not SpecialType.System_String }
        && value.Type.TypeKind != TypeKind.Dynamic
        && value is not (IDelegateCreationOperation or IThrowOperation or IDiscardOperation)
        && value is not IDeclarationExpressionOperation
        && value.Syntax is not (BaseExpressionSyntax or ConditionalExpressionSyntax or SwitchExpressionSyntax)
        && !ProbePlacement.IsTargetTyped(value.Syntax);

    private void ProbeOperator(IOperation use, IMethodSymbol method)
    {
        if (!method.ReturnsVoid
            && Call(use, "Called", method.ContainingType, ProbePlan.SignatureOf(method)) is { } probe)
            calls.AfterValue(use.Syntax, probe.On(ProbePlacement.NoValue));
    }

    private void ProbeObject(IOperation value)
    {
        var operand = ProbedUse.ThroughConditionalAccess(value);
        while (operand.Parent is IConversionOperation { IsImplicit: true, OperatorMethod: null } conversion)
            operand = conversion;
        var probe = operand.Parent switch
        {
            IArgumentOperation { Parameter: { RefKind: RefKind.None } parameter } argument =>
                OfArgument(value, argument, parameter),
            IInvocationOperation call => OfReceiver(value, call.TargetMethod),
            IPropertyReferenceOperation { Property.GetMethod: { } getter } => OfReceiver(value, getter),
            IBinaryOperation { OperatorMethod: { } method } when IsLibrary(method) =>
                Call(value, "Passed", method.ContainingType, ProbePlan.SignatureOf(method)),
            IForEachLoopOperation { Syntax: CommonForEachStatementSyntax loop }
                when model.GetForEachStatementInfo(loop).GetEnumeratorMethod is { } start
                    && MayBeLibrary(value.Type!) =>
                Call(value, "Called", start.ContainingType, ProbePlan.SignatureOf(start)),
            IInterpolationOperation => OfFramework(value, SpecialType.System_Object, nameof(ToString)),
            var parent when IsDisposed(parent) => OfFramework(value, SpecialType.System_IDisposable, "Dispose"),
            _ => null,
        };
        if (probe is not null)
            calls.Around(value.Syntax, probe);
    }

    private static bool IsDisposed(IOperation? parent) => parent is IUsingOperation
        || parent is IVariableInitializerOperation
        {
            Parent.Parent.Parent.Parent: IUsingOperation or IUsingDeclarationOperation,
        };

    private Probe? OfArgument(IOperation value, IArgumentOperation argument, IParameterSymbol parameter)
    {
        if (parameter.ContainingSymbol is not IMethodSymbol method
            || ProbedUse.Of(argument.Parent, model) is not { } use)
            return null;
        if (IsLibrary(method))
        {
            // The receiver of an extension method has its probe already.
            return method.IsExtensionMethod && parameter.Ordinal == 0
                ? null
                : Call(value, "Passed", method.ContainingType, ProbePlan.SignatureOf(use));
        }

        // Other compiled code, such as LINQ or List.Sort, may call any member of the interface that it asks for.
        var isCompiled = method.ContainingType.Locations is [{ IsInMetadata: true }, ..];
        return parameter.OriginalDefinition.Type
            is INamedTypeSymbol { TypeKind: TypeKind.Interface or TypeKind.Delegate } type
            && isCompiled && MayBeLibrary(value.Type!)
                ? Call(value, "Called", type, "* *")
                : null;
    }

    private Probe? OfReceiver(IOperation value, IMethodSymbol method) =>
        (method.IsAbstract || method.IsVirtual || method.MethodKind == MethodKind.DelegateInvoke)
        && (!IsLibrary(method) || method.MethodKind == MethodKind.DelegateInvoke) && MayBeLibrary(value.Type!)
            ? Call(value, "Called", method.ContainingType, ProbePlan.SignatureOf(method))
            : null;

    private Probe? OfFramework(IOperation value, SpecialType type, string method) =>
        MayBeLibrary(value.Type!) ? Call(value, "Called", model.Compilation.GetSpecialType(type), method) : null;

    private bool MayBeLibrary(ITypeSymbol type) =>
        type.TypeKind is TypeKind.Interface or TypeKind.Delegate
        || type.IsAbstract || type.SpecialType == SpecialType.System_Object || IsLibrary(type);

    private bool IsLibrary(ISymbol symbol) =>
        symbol.Locations is [{ IsInMetadata: true }, ..] && probes.IsLibrary(symbol.ContainingAssembly.Name);

    private Probe? Call(IOperation at, string probe, INamedTypeSymbol type, string signature) =>
        ProbePlan.Call(at.Syntax, probes, probe, type, signature);
}
