using System.Buffers;
using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Notebooks.Language;

/// <summary>
/// Finds code that the compiler does not survive: where thousands of brackets are open at a time, or thousands of calls or
/// signs follow each other in one expression, it takes minutes, or all of the stack, which ends the process.
/// </summary>
public static class CodeNesting
{
    /// <summary>How many brackets may be open at a time. What people write has ten or so.</summary>
    public const int Deepest = 500;

    /// <summary>How many levels the tree of the code may have. A bracket, a call or an operator makes one to four.</summary>
    public const int MaxLevels = 4 * Deepest;

    // Reading an interpolated string takes some 400 bytes of stack for each bracket in it.
    private const int MaxCharacters = 256 * 1024;
    private const int StackSize = 256 * 1024 * 1024;

    private static readonly SearchValues<char> Opening = SearchValues.Create("([{<!");

    /// <summary>Finds the line, from 1, of the first bracket or expression that is too much; null where there is none.</summary>
    /// <param name="code">The text of a cell.</param>
    public static int? TooDeepAt(string code)
    {
        ArgumentNullException.ThrowIfNull(code);
        return (Count(code) <= Deepest ? null : DirectiveTooDeep(code) ?? LineOf(code, TooDeep(code, doubtsStrings: false)))
            ?? LineOf(code, TooManyLevels(code));
    }

    /// <summary>
    /// Tells whether code that is only shown can be parsed. It may have been written to do harm, so that a string with holes
    /// counts with all its brackets, closed or not.
    /// </summary>
    /// <param name="code">The text.</param>
    public static bool IsHarmless(string code)
    {
        ArgumentNullException.ThrowIfNull(code);
        if (Count(code) <= Deepest)
            return TooManyLevels(code) is null;
        if (code.Length > MaxCharacters || DirectiveTooDeep(code) is not null)
            return false;
        int? found = null;
        var thread = new Thread(() => found = TooDeep(code, doubtsStrings: true), StackSize);
        thread.Start();
        thread.Join();
        return found is null && TooManyLevels(code) is null;
    }

    // Looked through without recursion, unlike what the compiler does next.
    private static int? TooManyLevels(string code)
    {
        if (code.Length <= MaxLevels)
            return null;
        var root = CSharpSyntaxTree.ParseText(code, CellSyntax.Script).GetRoot();
        var pending = new Stack<(SyntaxNode Node, int Level)>([(root, 0)]);
        while (pending.TryPop(out var next))
        {
            if (next.Level > MaxLevels)
                return next.Node.SpanStart;
            foreach (var child in next.Node.ChildNodes())
                pending.Push((child, next.Level + 1));
        }

        // A parser that runs out of stack, which happens sooner on Windows, returns a flat tree with this error.
        return root.GetDiagnostics().FirstOrDefault(error => error.Id == "CS8078")?.Location.SourceSpan.Start;
    }

    private static int Count(ReadOnlySpan<char> text)
    {
        var count = 0;
        for (int next; (next = text.IndexOfAny(Opening)) >= 0; text = text[(next + 1)..])
            count++;
        return count;
    }

    // The condition of an #if is parsed along with the tokens.
    private static int? DirectiveTooDeep(string code)
    {
        var number = 0;
        foreach (var line in code.AsSpan().EnumerateLines())
        {
            number++;
            if (line.TrimStart() is ['#', ..] && Count(line) > Deepest)
                return number;
        }

        return null;
    }

    private static int? TooDeep(string code, bool doubtsStrings)
    {
        var open = new Stack<SyntaxKind>();
        foreach (var token in SyntaxFactory.ParseTokens(code, options: CellSyntax.Script))
        {
            var kind = token.Kind();
            if (kind is SyntaxKind.OpenParenToken or SyntaxKind.OpenBracketToken or SyntaxKind.OpenBraceToken or SyntaxKind.LessThanToken)
                open.Push(kind);
            else
                Close(open, kind);
            if (open.Count + (doubtsStrings && kind == SyntaxKind.InterpolatedStringToken ? Count(token.Text) : 0) > Deepest)
                return token.SpanStart;
        }

        return null;
    }

    // A < that is no bracket ends with what is around it.
    private static void Close(Stack<SyntaxKind> open, SyntaxKind kind)
    {
        var opening = kind switch
        {
            SyntaxKind.CloseParenToken => SyntaxKind.OpenParenToken,
            SyntaxKind.CloseBracketToken => SyntaxKind.OpenBracketToken,
            SyntaxKind.CloseBraceToken => SyntaxKind.OpenBraceToken,
            _ => SyntaxKind.None,
        };
        if (kind == SyntaxKind.GreaterThanToken && open.TryPeek(out var last) && last == SyntaxKind.LessThanToken)
            open.Pop();
        while (kind == SyntaxKind.SemicolonToken && open.TryPeek(out last) && last == SyntaxKind.LessThanToken)
            open.Pop();
        if (opening != SyntaxKind.None && open.Contains(opening))
        {
            while (open.Pop() != opening)
            {
            }
        }
    }

    private static int? LineOf(string code, int? position) => position is { } at ? code.AsSpan(0, at).Count('\n') + 1 : null;
}
