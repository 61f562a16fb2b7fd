using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>Writes the calls of <see cref="LineProbe"/> for the statements of a cell's functions.</summary>
/// <remarks>
/// Probes go between statements instead of around their expressions, so they need no types and change no control flow.
/// </remarks>
internal sealed class LineProbes(SyntaxNode root, CellSource source)
{
    private const string Type = "global::Fundamentals.Notebooks.Session.LineProbe";

    // A pointer can't be a type argument, and syntax doesn't say which variables are pointers.
    private readonly bool _isUnsafe = root.DescendantTokens().Any(token => token.IsKind(SyntaxKind.UnsafeKeyword));

    /// <summary>Says whether a warning is only about the <c>else</c> that an <c>if</c> on a constant has gained.</summary>
    public static bool IsAboutProbe(Diagnostic warning) =>
        warning is { Id: "CS0162", Location: { SourceTree: { } tree } location }
        && tree.GetRoot().FindNode(location.SourceSpan).FirstAncestorOrSelf<BlockSyntax>()
            is { Parent: ElseClauseSyntax, Statements: [var only] }
        && only.ToString().Contains($"{Type}.Branch", StringComparison.Ordinal);

    /// <summary>Returns the probe for the body of a function that is one expression.</summary>
    public string Before(ExpressionSyntax body) => Line(body);

    /// <summary>Returns the text to insert on either side of a node.</summary>
    public (string Before, string After) Around(SyntaxNode node) => node switch
    {
        StatementSyntax statement => AroundStatement(statement),
        ExpressionSyntax { Parent: StatementSyntax loop } when node == ActiveConditionOf(loop) && IsObserved(loop) =>
            ($"({Type}.Turn({Site(loop is DoStatementSyntax ? node : loop, variable: null)})||true)&&(", ")"),
        _ => ("", ""),
    };

    // Without a probe, its calls and changes would seem to come from the body's last line. The probe's "||true" tells
    // the compiler that the condition always runs, and so assigns its variables.
    private static ExpressionSyntax? ActiveConditionOf(StatementSyntax statement)
    {
        var condition = statement switch
        {
            WhileStatementSyntax loop => loop.Condition,
            DoStatementSyntax loop => loop.Condition,
            ForStatementSyntax loop => loop.Condition,
            _ => null,
        };
        return condition?.DescendantNodesAndSelf().Any(IsCall) == true ? condition : null;
    }

    private static bool IsCall(SyntaxNode node) => node is InvocationExpressionSyntax or AwaitExpressionSyntax;

    private (string Before, string After) AroundStatement(StatementSyntax statement)
    {
        var isInList = statement.Parent is BlockSyntax or SwitchSectionSyntax or LabeledStatementSyntax;

        // Braces would hide what the compiler has to say about these.
        var isSlip = !isInList && statement is EmptyStatementSyntax or LocalDeclarationStatementSyntax;
        if (isSlip || !IsObserved(statement))
            return ("", "");
        var before = Guard(OnEntering(statement) + LineBefore(statement));
        var after = statement switch
        {
            IfStatementSyntax { Else: null } test => $"else{{{Guard(Branch(test, isTaken: false))}}}",
            ExpressionStatementSyntax or LocalDeclarationStatementSyntax => Guard(Values(statement)),
            _ => "",
        };
        return before == "" || isInList ? (before, after) : ("{" + before, after + "}");

        // Cells aren't optimized, so skipping the calls pays in a loop. Elsewhere, it would only slow the compiler.
        string Guard(string probes) =>
            probes != "" && statement.Ancestors().Any(IsLoop) ? $"if({Type}.IsOn){{{probes}}}" : probes;
    }

    private static bool IsObserved(StatementSyntax statement)
    {
        for (var outer = statement.Parent; outer is not null; outer = outer.Parent)
        {
            if (IsFunction(outer))
                return true;
            if (IsTightLoop(outer))
                return false;
        }

        return false;
    }

    public static bool IsFunction(SyntaxNode node) => node is BaseMethodDeclarationSyntax
        or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or AccessorDeclarationSyntax;

    private static bool IsLoop(SyntaxNode node) =>
        node is ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax or CommonForEachStatementSyntax;

    // Probes would double the time of a loop that only calculates.
    private static bool IsTightLoop(SyntaxNode node) =>
        node is ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax
        && !node.DescendantNodes().Any(IsCall);

    // A labeled break or continue needs its label directly on the loop or switch, so that probe goes before the label.
    private string LineBefore(StatementSyntax statement) => statement switch
    {
        LabeledStatementSyntax { Statement: var target } when CanBeLeft(target) => LineOf(target),
        { Parent: LabeledStatementSyntax } when CanBeLeft(statement) => "",
        _ => LineOf(statement),
    };

    private static bool CanBeLeft(StatementSyntax statement) => IsLoop(statement) || statement is SwitchStatementSyntax;

    private string LineOf(StatementSyntax statement) => HasLine(statement) ? Line(statement) : "";

    private static bool HasLine(StatementSyntax statement) => statement switch
    {
        BlockSyntax or TryStatementSyntax or DoStatementSyntax or LabeledStatementSyntax or EmptyStatementSyntax => false,
        LocalFunctionStatementSyntax or LocalDeclarationStatementSyntax { IsConst: true } => false,
        _ when ActiveConditionOf(statement) is not null => false,
        WhileStatementSyntax loop => !loop.Condition.IsKind(SyntaxKind.TrueLiteralExpression),
        _ => true,
    };

    private string OnEntering(StatementSyntax body) => body.Parent switch
    {
        IfStatementSyntax test => Branch(test, isTaken: true),
        ElseClauseSyntax { Parent: IfStatementSyntax test } => Branch(test, isTaken: false),
        CommonForEachStatementSyntax or ForStatementSyntax => Values(body.Parent),
        CatchClauseSyntax clause => Line(clause) + Values(clause),
        FinallyClauseSyntax clause => Line(clause),
        SwitchSectionSyntax section when section.Statements[0] == body => Line(section),
        _ => "",
    };

    private string Line(SyntaxNode node) => $"{Type}.Line({Site(node, variable: null)});";

    private string Branch(IfStatementSyntax test, bool isTaken) =>
        $"{Type}.Branch({Site(test, variable: "")},{(isTaken ? "true" : "false")});{Values(test)}";

    private string Values(SyntaxNode node) => _isUnsafe
        ? ""
        : string.Concat(AssignedVariables.Of(node).Select(name => $"{Type}.Value({Site(node, name)},{name});"));

    private int Site(SyntaxNode node, string? variable) => LineProbe.Register(source, node.Span, variable);
}
