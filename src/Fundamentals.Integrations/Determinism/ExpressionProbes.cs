using System.Linq.Expressions;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Adds probes to an expression tree as it is compiled. Until then, it is data and must stay as it is.
/// </summary>
internal sealed class ExpressionProbes(ProbeSite site) : ExpressionVisitor
{
    protected override Expression VisitUnary(UnaryExpression node) =>
        node.NodeType == ExpressionType.Quote || IsWritten(node.Operand, node) ? node : base.VisitUnary(node);

    protected override Expression VisitBinary(BinaryExpression node) =>
        IsWritten(node.Left, node) ? node.Update(node.Left, node.Conversion, Visit(node.Right)) : base.VisitBinary(node);

    protected override Expression VisitMember(MemberExpression node) =>
        Probed(base.VisitMember(node), (node.Member as PropertyInfo)?.GetMethod);

    protected override Expression VisitMethodCall(MethodCallExpression node)
    {
        var call = (MethodCallExpression)base.VisitMethodCall(node);
        if (call.Object?.Type is { } type && (type == typeof(Random) || type == typeof(TimeProvider)))
        {
            var receiver = Expression.Invoke(Expression.Constant(new Func<object, object>(Checked)), call.Object);
            call = call.Update(Expression.Convert(receiver, type), call.Arguments);
        }

        return Probed(call, node.Method);
    }

    // A probe would turn the target of an assignment or increment into a block, which can't be written to.
    private static bool IsWritten(Expression? operand, Expression node) =>
        operand is MemberExpression && node.NodeType.ToString().Contains("Assign", StringComparison.Ordinal);

    private Expression Probed(Expression node, MethodBase? member) =>
        member is not null && MemberHazards.Of(member) is { } hazard
            ? Expression.Block(Expression.Invoke(Expression.Constant(new Action(() => Report(hazard)))), node)
            : node;

    private object Checked(object receiver)
    {
        Report(Hazards.OfObject(receiver));
        return receiver;
    }

    private void Report(Hazard? hazard) => site.Report(hazard);
}
