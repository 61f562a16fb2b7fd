using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class ChapterCellsTests
{
    private static readonly MarkdownPart Text = new("T", null, IsExercise: false);
    private static readonly MarkdownPart Question = new("Q", null, IsExercise: false, Asks: true);
    private static readonly MarkdownPart Exercise = new("E", "exercise-1", IsExercise: true);
    private static readonly MarkdownPart Section = new("S", "next", IsExercise: false);
    private static readonly CodeCell Silent = new("c", 1, "code", IsHidden: false, Outputs: string.Empty);
    private static readonly CodeCell Loud = Silent with { Outputs = "output" };

    [Fact]
    public void ToHtml_Exercise_EndsWithTheCellOfItsCheck()
    {
        var cells = new ChapterCells();
        cells.AddText([Text, Exercise]);
        cells.AddCode(Silent, endsExercise: false);
        cells.AddText([Text]);
        cells.AddCode(Loud, endsExercise: true);
        cells.AddText([Text]);

        Assert.Equal("(T)[(E)silent(T)loud](T)", Short(cells));
    }

    [Fact]
    public void ToHtml_ExerciseWithoutCheck_EndsAtTheNextHeadingOrTheEnd()
    {
        var cells = new ChapterCells();
        cells.AddText([Exercise, Section, Exercise]);
        cells.AddText([Exercise]);

        Assert.Equal("[(E)](S)[(E)][(E)]", Short(cells));
    }

    [Fact]
    public void ToHtml_AnswerToAQuestion_GoesFromTheNextOutputToTheNextHeading()
    {
        var cells = new ChapterCells();
        cells.AddText([Question]);
        cells.AddCode(Silent, endsExercise: false);
        cells.AddCode(Loud, endsExercise: false);
        cells.AddText([Text, Question]);
        cells.AddCode(Loud, endsExercise: false);
        cells.AddText([Text, Section]);
        cells.AddCode(Loud, endsExercise: false);

        Assert.Equal("(Q)silentanswer{(T)(Q)answer{(T)}}(S)loud", Short(cells));
    }

    [Fact]
    public void ToHtml_AnswerInAnExercise_EndsWithIt()
    {
        var cells = new ChapterCells();
        cells.AddText([Exercise, Question]);
        cells.AddCode(Loud, endsExercise: false);
        cells.AddCode(Silent, endsExercise: true);

        Assert.Equal("[(E)(Q)answer{silent}]", Short(cells));
    }

    [Fact]
    public void ToHtml_WhereNoAnswersAreFolded_HasNone()
    {
        var cells = new ChapterCells(foldsAnswers: false);
        cells.AddText([Question]);
        cells.AddCode(Loud, endsExercise: false);

        Assert.Equal("(Q)loud", Short(cells));
    }

    private static string Short(ChapterCells cells) => cells.ToHtml()
        .Replace(Silent.ToHtml(answersQuestion: false), "silent").Replace(Loud.ToHtml(answersQuestion: false), "loud").Replace(Loud.ToHtml(answersQuestion: true), "answer")
        .Replace("<section class=\"exercise\" aria-labelledby=\"exercise-1\">", "[").Replace("</section>", "]")
        .Replace("<div class=\"folded\">\n", "{").Replace("<div class=\"prose\">\n", "(").Replace("E</div>", "E)").Replace("Q</div>", "Q)").Replace("T</div>", "T)").Replace("S</div>", "S)")
        .Replace("</div>", "}").Replace("\n", "");
}
