using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Finds, from syntax alone, the variables that a statement is certain to assign or add to.</summary>
internal sealed class AssignedVariables(SyntaxNode cell)
{
    // Any other name may be a property, and reading that would run code.
    private HashSet<string> Declared => field ??= FindDeclared();

    /// <summary>Lists those of a simple statement, or of the head of an <c>if</c>, a loop or a <c>catch</c>.</summary>
    public IEnumerable<string> Of(SyntaxNode node)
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

    private IEnumerable<string> In(VariableDeclarationSyntax declaration) =>
        from variable in declaration.Variables
        where variable.Initializer is not null
        from name in In(variable.Initializer!.Value).Prepend(variable.Identifier.Text)
        select name;

    private IEnumerable<string> In(ExpressionSyntax expression) => expression switch
    {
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

    private IEnumerable<string> Targets(ExpressionSyntax target) => target switch
    {
        IdentifierNameSyntax { Identifier.Text: var name } when Declared.Contains(name) => [name],
        TupleExpressionSyntax tuple => tuple.Arguments.SelectMany(argument => Targets(argument.Expression)),
        DeclarationExpressionSyntax declaration => declaration.DescendantNodes()
            .OfType<SingleVariableDesignationSyntax>()
            .Select(variable => variable.Identifier.Text),
        _ => [],
    };

    private HashSet<string> FindDeclared()
    {
        HashSet<string> variables = [];
        List<string> properties = [];
        foreach (var node in cell.DescendantNodes())
        {
            if (node is VariableDeclaratorSyntax variable)
                variables.Add(variable.Identifier.Text);
            else if (node is SingleVariableDesignationSyntax designation)
                variables.Add(designation.Identifier.Text);
            else if (node is ParameterSyntax parameter)
                variables.Add(parameter.Identifier.Text);
            else if (node is PropertyDeclarationSyntax property)
                properties.Add(property.Identifier.Text);
        }

        variables.ExceptWith(properties);
        return variables;
    }
}
