using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>An update that commutes with others of its kind, such as <c>sum += x</c> or <c>found = true</c>.</summary>
/// <param name="Target">The variable that is updated.</param>
/// <param name="Kind">The operation. Different kinds don't commute: <c>hash *= 31; hash += x;</c>.</param>
/// <param name="Read">Where the update reads the variable's old value, if it names it a second time.</param>
internal sealed record Accumulator(IOperation Target, string Kind, IOperation? Read = null)
{
    /// <summary>Recognizes an update; null for any other operation.</summary>
    public static Accumulator? Of(IOperation operation) => operation switch
    {
        IIncrementOrDecrementOperation step => Of(step.Target, BinaryOperatorKind.Add),
        ICompoundAssignmentOperation compound => Of(compound.Target, compound.OperatorKind),
        ISimpleAssignmentOperation assignment => OfValue(assignment.Target, assignment.Value) ?? OfGuard(assignment),
        _ => null,
    };

    /// <summary>Tells whether each variable has one kind of update, and nothing else reads its running value.</summary>
    public static bool Commute(IReadOnlyList<Accumulator> updates, IEnumerable<IOperation> code) =>
        updates.All(update => updates.All(other => other.Kind == update.Kind || !IsSame(other.Target, update.Target)))
        && !code.Except(updates.SelectMany(update => new[] { update.Target, update.Read }))
            .Any(read => updates.Any(update => IsSame(read, update.Target)));

    /// <summary>Tells whether two operations are spelled the same.</summary>
    public static bool IsSame(IOperation? left, IOperation? right) =>
        left is { IsImplicit: false } && right is not null && left.Syntax.IsEquivalentTo(right.Syntax, topLevel: false);

    private static Accumulator? Of(IOperation target, BinaryOperatorKind kind, IOperation? read = null) => kind switch
    {
        _ when target.Type?.IsValueType != true => null,
        BinaryOperatorKind.Add or BinaryOperatorKind.Subtract => new(target, nameof(BinaryOperatorKind.Add), read),
        BinaryOperatorKind.Multiply or BinaryOperatorKind.And or BinaryOperatorKind.Or
            or BinaryOperatorKind.ExclusiveOr => new(target, kind.ToString(), read),
        _ => null,
    };

    private static Accumulator? OfValue(IOperation target, IOperation value) => value switch
    {
        { ConstantValue: { HasValue: true, Value: var constant } } => new(target, $"= {constant}"),
        IBinaryOperation { LeftOperand: var read } step when IsSame(read, target) => Of(target, step.OperatorKind, read),
        IInvocationOperation { TargetMethod.Name: ("Max" or "Min") and var name } call
            when call.Arguments.FirstOrDefault(argument => IsSame(argument.Value, target)) is { } read =>
            new(target, name, read.Value),
        _ => null,
    };

    // As in `if (x > max) max = x;`, where the branch does nothing else.
    private static Accumulator? OfGuard(ISimpleAssignmentOperation assignment)
    {
        var statement = assignment.Parent;
        var branch = statement?.Parent is IBlockOperation { Operations.Length: 1 } block ? block : statement;
        if (branch?.Parent is not IConditionalOperation { WhenFalse: null, Condition: IBinaryOperation test }
            || !IsSame(test.LeftOperand, assignment.Value) || !IsSame(test.RightOperand, assignment.Target))
            return null;
        return test.OperatorKind switch
        {
            BinaryOperatorKind.GreaterThan => new(assignment.Target, "Max", test.RightOperand),
            BinaryOperatorKind.LessThan => new(assignment.Target, "Min", test.RightOperand),
            _ => null,
        };
    }
}
