using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Pages;

public sealed class PredictionAnswerTests
{
    [Theory]
    [InlineData("""{"choice":"no","evidence":["Charges 80"]}""", """{"choice":"no"}""")]
    [InlineData(
        """{"question":"How many?","number":80,"tolerance":5,"unit":"ms","evidence":["80"]}""",
        """{"question":"How many?","number":80,"tolerance":5,"unit":"ms"}""")]
    public void Of_AnswerThatTheOutputSupports_GoesToThePage(string metadata, string expected)
    {
        var answer = PredictionAnswer.Of(CellWith(metadata), out var problem);

        Assert.Equal((expected, null), (answer?.ToJson(), problem));
    }

    [Theory]
    [InlineData("""{"number":8,"evidence":["Charges 8"]}""", "its output doesn't contain \"Charges 8\"")]
    [InlineData("""{"number":0,"evidence":["Charges", "0"]}""", "its output doesn't contain \"0\"")]
    [InlineData("""{"number":80}""", "its answer has no evidence")]
    [InlineData("""{"number":80,"evidence":[null]}""", "its answer has no evidence")]
    [InlineData("""{"number":80,"tolerance":-1,"evidence":["80"]}""", "its tolerance is negative")]
    [InlineData("""{"choice":"maybe","evidence":["80"]}""", "\"maybe\" is not one of its guesses")]
    [InlineData("""{"evidence":["80"]}""", "its answer needs either a choice or a number")]
    [InlineData("""{"number":"many"}""", "its metadata is invalid at answer.number")]
    [InlineData("""{"tolerence":1}""", "its metadata is invalid at answer.tolerence")]
    [InlineData("\"no\"", "its metadata is invalid at answer")]
    public void Of_UnusableAnswer_IsDroppedWithTheReason(string metadata, string reason)
    {
        Assert.Null(PredictionAnswer.Of(CellWith(metadata), out var problem));
        Assert.Equal(
            $"won't judge predictions for cell 'run', because {reason}. Update or remove the cell's answer", problem);
    }

    private static Cell CellWith(string answer)
    {
        var cell = NotebookText.Code("Run()");
        cell["id"] = "run";
        cell["metadata"] = new JsonObject { ["guesses"] = new JsonArray("yes", "no"), ["answer"] = JsonNode.Parse(answer) };
        return NotebookDocument.Parse(NotebookText.Of(cell), "a.ipynb").Cells[0]
            .WithOutputs([new StreamOutput(StreamName.Stdout, "Charges\n     80\n")], executionCount: 1);
    }
}
