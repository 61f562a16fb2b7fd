using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>Recognizes code that changes state which no variable of the notebook holds.</summary>
internal static class SideEffects
{
    // Types that write files, and static methods that change process-wide settings or registries.
    private static readonly HashSet<string> Names = new(StringComparer.Ordinal)
    {
        "File", "FileInfo", "FileStream", "StreamWriter", "Directory", "DirectoryInfo", "Formatter",
        "SetEnvironmentVariable", "SetSwitch", "SetData", "SetOut", "SetError", "SetIn",
        "AddActivityListener", "Listeners", "MeterListener", "CreateTracerProviderBuilder", "CreateMeterProviderBuilder",
    };

    /// <summary>Tells whether the chain of member accesses that starts at a name has a side effect.</summary>
    /// <param name="name">The first name of the chain.</param>
    /// <param name="isOwn">Whether the cell itself declares that name.</param>
    public static bool StartAt(SimpleNameSyntax name, bool isOwn)
    {
        // A lowercase name is a variable, whose changes are observed at run time.
        if (isOwn || name.Identifier.ValueText is not [>= 'A' and <= 'Z', ..])
            return false;
        // So is a name with an index, such as a dictionary inherited from a class in another cell: types have none.
        if (name.Parent is ElementAccessExpressionSyntax)
            return false;
        SyntaxNode chain = name;
        while (chain.Parent is MemberAccessExpressionSyntax or QualifiedNameSyntax or ElementAccessExpressionSyntax)
            chain = chain.Parent;
        return (chain != name && IsAssigned(chain))
            || chain.DescendantNodesAndSelf().OfType<SimpleNameSyntax>().Any(part => Names.Contains(part.Identifier.ValueText));
    }

    private static bool IsAssigned(SyntaxNode node) =>
        (node.Parent is AssignmentExpressionSyntax assignment && assignment.Left == node)
        || node.Parent?.Kind() is SyntaxKind.PreIncrementExpression or SyntaxKind.PostIncrementExpression
            or SyntaxKind.PreDecrementExpression or SyntaxKind.PostDecrementExpression;
}
