using System.Globalization;
using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>The answers to the chapters' predictions agree with the committed outputs.</summary>
public sealed partial class PredictionTests
{
    private static readonly (string Name, Cell Cell, bool IsPredicted)[] Cells = [.. ReadCells()];

    [Fact]
    public void Predictions_OfEveryChapter_HaveAnAnswer() => Assert.Empty(
        Cells.Where(entry => entry.IsPredicted != entry.Cell.Metadata.ContainsKey("answer")).Select(entry => entry.Name));

    // The buttons don't repeat the question, so it has to be clear which one they answer.
    [Fact]
    public void Prompts_AskOneQuestionEach() => Assert.DoesNotContain(
        Cells.SelectMany(entry => entry.Cell.Source.Split('\n')),
        line => line.StartsWith("**Predict.**", StringComparison.Ordinal) && line.Count('?') != 1);

    [Fact]
    public void Answers_HaveTheirEvidenceInTheOutput() => Assert.Empty(Cells
        .Select(entry => PredictionAnswer.Of(entry.Cell, out var problem) is null ? problem : null)
        .OfType<string>());

    [Fact]
    public void Numbers_AppearInTheirEvidenceAndHaveAQuestion()
    {
        var answers = Cells.Select(entry => PredictionAnswer.Of(entry.Cell, out _)).OfType<PredictionAnswer>()
            .Where(answer => answer.Number is not null).ToList();

        Assert.NotEmpty(answers);
        Assert.All(answers, answer =>
        {
            var numbers = Number().Matches(string.Join(' ', answer.Evidence!));
            Assert.Contains(answer.Number!.Value, numbers.Select(match => double.Parse(match.Value, CultureInfo.InvariantCulture)));
            Assert.NotNull(answer.Question);
        });
    }

    [Fact]
    public void Choices_AlwaysPickingOnePosition_IsNotMuchBetterThanChance()
    {
        var questions = (
            from entry in Cells
            let choices = CodeCell.GuessesOf(entry.Cell).ToList()
            where choices.Count > 0
            select (choices.Count, Correct: choices.IndexOf(PredictionAnswer.Of(entry.Cell, out _)?.Choice ?? ""))).ToList();
        var byChance = questions.Sum(question => 1.0 / question.Count);

        Assert.All(questions.CountBy(question => question.Correct), position => Assert.InRange(position.Value, 0, 1.3 * byChance));
        Assert.InRange(questions.Count(question => question.Correct == question.Count - 1), 0, 1.3 * byChance);
    }

    private static IEnumerable<(string, Cell, bool)> ReadCells()
    {
        foreach (var chapter in Book.ChaptersAndTour.Select(row => row.Data))
        {
            var isAsked = false;
            foreach (var cell in CommittedNotebook.Of(chapter).Cells)
            {
                var isPredicted = isAsked && !cell.Outputs.IsEmpty;
                yield return ($"{Path.GetFileNameWithoutExtension(chapter)} {cell.Id}", cell, isPredicted);
                isAsked = cell.Source.Contains("**Predict.**", StringComparison.Ordinal) || (isAsked && !isPredicted);
            }
        }
    }

    [GeneratedRegex(@"\d+(,\d{3})*(\.\d+)?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Number();
}
