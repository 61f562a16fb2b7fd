using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Chapters.Tests.Rounds;

/// <summary>A cell's code after one mechanical change, which may no longer compile.</summary>
internal sealed record Mutant(string Change, string Source);

/// <summary>Makes the slips that turn a right answer into a nearly right one.</summary>
internal static class Mutants
{
    private const int MuchLarger = 100;

    /// <summary>Mutates each of a cell's declarations that an answer has touched.</summary>
    public static IEnumerable<Mutant> Of(string answer, string original)
    {
        var untouched = RoundSession.Parse(original).Members.SelectMany(PartsOf).Select(part => $"{part}").ToHashSet();
        var root = RoundSession.Parse(answer);
        var texts = root.DescendantNodes().OfType<LiteralExpressionSyntax>()
            .Where(literal => literal.Token.Value is string).Select(literal => $"{literal}").Distinct().ToList();
        var changes =
            from member in root.Members
            from part in PartsOf(member).Where(part => !untouched.Contains($"{part}"))
            from node in part.DescendantNodes()
            from change in ChangesTo(node, member, texts)
            select change;
        return changes
            .Select(change => new Mutant(change.What, $"{SourceText.From(answer).WithChanges(change.Edits)}"))
            .Where(mutant => mutant.Source != answer)
            .DistinctBy(mutant => mutant.Source);
    }

    // Where the design is inside its scenario, the rules and the other services aren't part of the answer.
    private static IEnumerable<SyntaxNode> PartsOf(MemberDeclarationSyntax member) =>
        member is MethodDeclarationSyntax { Body: { } body } && $"{body}".Contains("sim.RunFor(", StringComparison.Ordinal)
            ? body.Statements
            : [member];

    private static IEnumerable<Edit> ChangesTo(SyntaxNode node, SyntaxNode member, List<string> texts) => node switch
    {
        BlockSyntax block => block.Statements.Zip(block.Statements.Skip(1)).SelectMany(Reorder),
        LocalDeclarationStatementSyntax local => [Drop(local), Hoist(local, member)],
        ExpressionStatementSyntax { Expression: AwaitExpressionSyntax awaited } statement =>
            [Drop(statement), Replace(awaited, $"_ = {awaited.Expression}")],
        IfStatementSyntax branch => [Drop(branch), Replace(branch, $"{branch.Statement}")],
        StatementSyntax statement => [Drop(statement)],
        LiteralExpressionSyntax literal => OtherValues(literal, texts).Select(value => Replace(literal, value)),
        _ => [],
    };

    private static IEnumerable<Edit> Reorder((StatementSyntax First, StatementSyntax Second) pair)
    {
        var (first, second) = pair;
        yield return new($"swap “{first}” and “{second}”", new(first.Span, $"{second}"), new(second.Span, $"{first}"));
        if (TaskOf(first) is { } one && TaskOf(second) is { } other)
        {
            var both = TextSpan.FromBounds(first.SpanStart, second.Span.End);
            yield return new($"overlap “{one}” and “{other}”", new TextChange(both, $"await Task.WhenAll({one}, {other});"));
        }
    }

    private static ExpressionSyntax? TaskOf(StatementSyntax statement) =>
        ((statement as ExpressionStatementSyntax)?.Expression as AwaitExpressionSyntax)?.Expression;

    // A text becomes its neighbors in the cell, which are often the names of other servers.
    private static IEnumerable<string> OtherValues(LiteralExpressionSyntax literal, List<string> texts) =>
        literal.Token.Value switch
        {
            int number => new[] { 0, number - 1, number + 1, number * MuchLarger }
                .Where(other => other >= 0).Select(other => other.ToString(CultureInfo.InvariantCulture)),
            bool isTrue => [isTrue ? "false" : "true"],
            string => texts.Skip(texts.IndexOf($"{literal}") - 1).Take(3),
            _ => [],
        };

    private static Edit Drop(StatementSyntax statement) => new($"drop “{statement}”", new TextChange(statement.Span, ";"));

    private static Edit Replace(SyntaxNode node, string code) =>
        new($"“{code}” for “{node}” in “{node.Parent}”", new TextChange(node.Span, code));

    private static Edit Hoist(LocalDeclarationStatementSyntax local, SyntaxNode member) =>
        new($"hoist “{local}”", new(new(member.SpanStart, 0), $"{local}\n"), new(local.Span, ""));

    private sealed record Edit(string What, params TextChange[] Edits);
}
