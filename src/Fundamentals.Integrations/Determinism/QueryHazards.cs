using System.Linq.Expressions;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Searches an expression tree that a query provider will compile, where no probe can be added.</summary>
internal sealed class QueryHazards : ExpressionVisitor
{
    private Hazard? _found;

    public static Hazard? Of(object query)
    {
        var search = new QueryHazards();
        search.Visit(query as Expression ?? ((IQueryable)query).Expression);
        return search._found;
    }

    // A provider's own nodes may refuse to be visited.
    protected override Expression VisitExtension(Expression node) => node;

    protected override Expression VisitMember(MemberExpression node)
    {
        _found ??= node.Member is PropertyInfo { GetMethod: { } getter } ? MemberHazards.Of(getter) : null;
        _found ??= ValueOf(node) is Random or TimeProvider ? Hazards.OfObject(ValueOf(node)) : null;
        return base.VisitMember(node);
    }

    protected override Expression VisitMethodCall(MethodCallExpression node)
    {
        _found ??= MemberHazards.Of(node.Method);
        return base.VisitMethodCall(node);
    }

    // A captured variable is a field of a constant.
    private static object? ValueOf(Expression? node) => node switch
    {
        ConstantExpression constant => constant.Value,
        MemberExpression { Member: FieldInfo field } access when ValueOf(access.Expression) is { } owner =>
            field.GetValue(owner),
        _ => null,
    };
}
