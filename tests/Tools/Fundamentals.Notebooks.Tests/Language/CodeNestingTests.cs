using Fundamentals.Notebooks.Language;
using Fundamentals.Notebooks.Session;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Language;

public sealed class CodeNestingTests
{
    private const int Levels = CodeNesting.Deepest + 1;

    [Theory]
    [InlineData("F(a < b, c[0]); // :(\n")]
    [InlineData("List<int> x; x = a < b ? 1 : 2;\n")]
    [InlineData("var s = \"(\" + '[' + $\"{{{x}\";\n")]
    [InlineData("if (!a) { F(!b); }\n")]
    public void TooDeepAt_ManyBracketsNextToEachOther_IsNull(string line)
    {
        Assert.Null(CodeNesting.TooDeepAt(Repeat(line)));
    }

    [Theory]
    [InlineData("(")]
    [InlineData("[")]
    [InlineData("{")]
    [InlineData("A<")]
    [InlineData("(/*)*/")]
    [InlineData("A<//;\n")]
    public void TooDeepAt_BracketsInBrackets_IsTheLine(string piece)
    {
        Assert.Null(CodeNesting.TooDeepAt("\n" + string.Concat(Enumerable.Repeat(piece, Levels - 1))));
        Assert.Equal(2 + ((Levels - 1) * piece.Count(c => c == '\n')), CodeNesting.TooDeepAt("\n" + Repeat(piece)));
        Assert.False(CodeNesting.IsHarmless(Repeat(piece)));
    }

    [Fact]
    public void IsHarmless_ConditionOrStringOfManyBrackets_IsFalse()
    {
        Assert.False(CodeNesting.IsHarmless(" #if " + Repeat("!")));
        Assert.False(CodeNesting.IsHarmless(Repeat("$\"{")));
        Assert.False(CodeNesting.IsHarmless("$\"{" + string.Concat(Enumerable.Repeat("F(\")\",", 3_000))));
        Assert.False(CodeNesting.IsHarmless(new string('(', 1_000_000)));
        Assert.True(CodeNesting.IsHarmless(Repeat("F(\")\");")));
    }

    [Theory]
    [InlineData("var s = new StringBuilder()", ".Append(1)", ";")]
    [InlineData("var n = 0", "+1", ";")]
    [InlineData("var n = ", "- ", "1;")]
    [InlineData("var n = \"\"", ".A", ";")]
    [InlineData("if (n == 1);", "else if (n == 2);", "")]
    public void TooDeepAt_OneExpressionWithoutEnd_IsTheLineWhereItBegins(string start, string piece, string end)
    {
        Assert.Null(CodeNesting.TooDeepAt("\n" + start + string.Concat(Enumerable.Repeat(piece, 400)) + end));
        Assert.Equal(2, CodeNesting.TooDeepAt("\n" + start + string.Concat(Enumerable.Repeat(piece, 20_000)) + end));
        Assert.False(CodeNesting.IsHarmless(start + string.Concat(Enumerable.Repeat(piece, 20_000)) + end));
    }

    [Fact]
    public void TooDeepAt_ParserRunsOutOfStack_IsTheLine()
    {
        const int WindowsStackSize = 1536 * 1024;
        var code = "\nvar n = " + string.Concat(Enumerable.Repeat("- ", 20_000)) + "1;";
        int? line = null;

        var thread = new Thread(() => line = CodeNesting.TooDeepAt(code), WindowsStackSize);
        thread.Start();
        thread.Join();

        Assert.Equal(2, line);
    }

    [Fact]
    public async Task Session_CellThatNestsTooDeep_IsAnErrorAndTheNextCellRuns()
    {
        using var session = new SessionUnderTest();
        var code = "1 +\n" + new string('(', 20_000);

        var error = await session.ErrorAsync(code);

        Assert.Equal(("CompilationError", "CS8078: This expression is too long or too deeply nested to compile. Split it up.", 2), (error.Name, error.Message, error.Line));
        Assert.Equal(Completeness.Invalid, CSharpSession.CheckCompleteness(code).Answer);
        Assert.Empty((await session.Session.CompleteAsync(code, code.Length, TestContext.Current.CancellationToken)).Items);
        Assert.Null((await session.Session.InspectAsync(code, code.Length, 0, TestContext.Current.CancellationToken)).Data);
        Assert.Equal("2", await session.ValueAsync("1 + 1"));
    }

    private static string Repeat(string piece) => string.Concat(Enumerable.Repeat(piece, Levels));
}
