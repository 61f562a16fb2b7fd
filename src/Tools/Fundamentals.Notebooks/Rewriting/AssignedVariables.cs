using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Finds, from syntax alone, the variables that a statement is certain to assign or add to.</summary>
internal static class AssignedVariables
{
    /// <summary>Lists those of a simple statement, or of the head of an <c>if</c>, a loop or a <c>catch</c>.</summary>
    public static IEnumerable<string> Of(SyntaxNode node)
    {
        var names = node switch
        {
            LocalDeclarationStatementSyntax { IsConst: false } local => In(local.Declaration),
            ExpressionStatementSyntax { Expression: InvocationExpressionSyntax { Expression: var method } }
                when method is MemberAccessExpressionSyntax { Name.Identifier.Text: "Add" } add => Targets(add.Expression),
            ExpressionStatementSyntax statement => In(statement.Expression),
            IfStatementSyntax test => In(test.Condition),
            ForStatementSyntax { Declaration: { } declaration } => In(declaration),
            ForEachStatementSyntax loop => [loop.Identifier.Text],
            ForEachVariableStatementSyntax loop => Targets(loop.Variable),
            CatchClauseSyntax { Declaration: { } caught } => [caught.Identifier.Text],
            _ => [],
        };
        return names.Where(name => name is not ("" or "_"));
    }

    private static IEnumerable<string> In(VariableDeclarationSyntax declaration) =>
        from variable in declaration.Variables
        where variable.Initializer is { Value: not RefExpressionSyntax }
        from name in In(variable.Initializer!.Value).Prepend(variable.Identifier.Text)
        select name;

    private static IEnumerable<string> In(ExpressionSyntax expression) => expression switch
    {
        AssignmentExpressionSyntax { Right: RefExpressionSyntax } => [], // A reference may be null.
        AssignmentExpressionSyntax { OperatorToken.Text: "=" } chain => Targets(chain.Left).Concat(In(chain.Right)),
        AssignmentExpressionSyntax assignment => Targets(assignment.Left),
        PostfixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Targets(step.Operand),
        PrefixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Targets(step.Operand),
        PrefixUnaryExpressionSyntax negation => In(negation.Operand),
        BinaryExpressionSyntax binary => In(binary.Left), // The right side may not run.
        InvocationExpressionSyntax call => call.ArgumentList.Arguments
            .Where(argument => argument.RefKindKeyword.Text is "out")
            .SelectMany(argument => Targets(argument.Expression)),
        _ => [],
    };

    private static IEnumerable<string> Targets(ExpressionSyntax target) => target switch
    {
        IdentifierNameSyntax name when IsVariable(name) => [name.Identifier.Text],
        TupleExpressionSyntax tuple => tuple.Arguments.SelectMany(argument => Targets(argument.Expression)),
        DeclarationExpressionSyntax declaration => declaration.DescendantNodes()
            .OfType<SingleVariableDesignationSyntax>()
            .Select(variable => variable.Identifier.Text),
        _ => [],
    };

    // Any other name may be a property, and reading that would run code.
    private static bool IsVariable(IdentifierNameSyntax name) =>
        name.Ancestors().Where(IsScope).SelectMany(DeclaredIn).Any(declared => declared.Text == name.Identifier.Text);

    private static IEnumerable<SyntaxToken> DeclaredIn(SyntaxNode scope) =>
        scope.DescendantNodes(node => node == scope || !IsScope(node)).Select(node => node switch
        {
            VariableDeclaratorSyntax variable => variable.Identifier,
            SingleVariableDesignationSyntax designation => designation.Identifier,
            ParameterSyntax parameter => parameter.Identifier,
            _ => default,
        });

    private static bool IsScope(SyntaxNode node) => node is BlockSyntax or AnonymousFunctionExpressionSyntax
        or LocalFunctionStatementSyntax or CompilationUnitSyntax
        or (MemberDeclarationSyntax and not (FieldDeclarationSyntax or GlobalStatementSyntax));
}
