using System.Globalization;
using System.Text.Json;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Reporting;

/// <summary>A prediction, which judges a saved guess as FrontEnd/shared/verdict.ts does.</summary>
internal sealed class Prediction(string cell, PredictionAnswer answer, IReadOnlyList<string> choices)
{
    // Without it, rounding errors would put 3.1 more than 0.5 away from 2.6.
    private const double Margin = 1e-9;

    /// <summary>Gets the ID of the cell whose result is predicted.</summary>
    public string Cell => cell;

    /// <summary>Gets the question that is saved with each guess, or null.</summary>
    public string? Question => answer.Question;

    /// <summary>Gets what the text above the cell asks, or null.</summary>
    public string? Prompt { get; private init; }

    public string RightAnswer => answer.Number is { } number ? WithUnit(number) : answer.Choice!;

    /// <summary>Reads a cell's prediction, even if its outputs are cleared. Returns null if it has none.</summary>
    public static Prediction? In(NotebookDocument notebook, int index)
    {
        var cell = notebook.Cells[index];
        try
        {
            var answer = cell.Metadata["answer"].Deserialize<PredictionAnswer>(JsonSerializerOptions.Web);
            var hasAnswer = answer is { Number: not null } or { Choice: not null };
            if (!hasAnswer || cell.Id is not { } id)
                return null;
            return new(id, answer!, CodeCell.GuessesOf(cell)) { Prompt = Prompts.QuestionAbove(notebook, index) };
        }
        catch (JsonException)
        {
            // The book doesn't judge it either, and says why.
            return null;
        }
    }

    /// <summary>Returns null for a guess about something else, or one that isn't a choice or a number.</summary>
    public Attempt? Judge(Guess guess)
    {
        // An earlier release may have asked the same question at another cell.
        var isAboutThis = Question is null
            ? guess.Cell == cell
            : guess.Text.StartsWith($"{Question} ", StringComparison.Ordinal);
        if (!isAboutThis)
            return null;
        var text = guess.Text[(Question?.Length ?? 0)..];
        return answer.Number is { } right ? JudgeNumber(text, right) : JudgeChoice(text);
    }

    private Attempt? JudgeChoice(string text) =>
        choices.FirstOrDefault(choice => TypedGuess.IsSame(choice, text)) is { } picked
            ? new Attempt(picked, IsRight: picked == answer.Choice)
            : null;

    private Attempt? JudgeNumber(string text, double right) => TypedGuess.NumberIn(text, answer.Unit) is { } number
        ? new Attempt(WithUnit(number), IsRight: Math.Abs(number - right) <= (answer.Tolerance ?? 0) + Margin)
        : null;

    private string WithUnit(double number)
    {
        var digits = number.ToString("#,0.###", CultureInfo.InvariantCulture);
        return answer.Unit is null or "" or "%" ? digits + answer.Unit : $"{digits} {answer.Unit}";
    }
}

/// <summary>What one person answered or predicted.</summary>
internal sealed record Attempt(string Text, bool IsRight);
