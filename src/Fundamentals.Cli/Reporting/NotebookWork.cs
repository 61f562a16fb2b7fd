namespace Fundamentals.Cli.Reporting;

/// <summary>One person's predictions, answers and ticks in one notebook.</summary>
internal sealed class NotebookWork
{
    public List<Guess> Guesses { get; } = [];

    public List<Answer> Answers { get; } = [];

    /// <summary>Gets the cells of the rounds that they have won.</summary>
    public HashSet<string> Won { get; } = [];

    /// <summary>Gets the cells of the rounds that they have fixed.</summary>
    public HashSet<string> Fixed { get; } = [];

    /// <summary>Adds a guess, unless it's empty, which means that they skipped it or opened an explanation.</summary>
    public void AddGuess(string cell, string text)
    {
        if (text.Length > 0)
            Guesses.Add(new Guess(cell, text));
    }

    /// <summary>Adds the first of the options that they tried, because the later ones follow an explanation.</summary>
    public void AddAnswer(string cell, string revision, IEnumerable<int> picks) =>
        Answers.AddRange(picks.Take(1).Select(pick => new Answer(cell, revision, pick)));

    public void Add(NotebookWork other)
    {
        Guesses.AddRange(other.Guesses);
        Answers.AddRange(other.Answers);
        Won.UnionWith(other.Won);
        Fixed.UnionWith(other.Fixed);
    }
}

/// <summary>A prediction as it was saved, which is usually its question followed by the guess.</summary>
internal sealed record Guess(string Cell, string Text);

/// <summary>The index of the option that was picked first, in one revision of a multiple-choice question.</summary>
internal sealed record Answer(string Cell, string Revision, int Pick);
