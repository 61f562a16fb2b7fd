using Fundamentals.Book.Episodes;
using Fundamentals.Book.Lessons;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Reporting;

/// <summary>What there is to do in one of the course's notebooks, or in a lesson.</summary>
internal sealed class Chapter
{
    private readonly string[][] _earlierTicks;
    private readonly Episode? _episode;

    public Chapter(NotebookDocument notebook)
    {
        var summary = ChapterSummary.Of(notebook);
        var marked = notebook.WithCells(notebook.Cells.Select(cell => Editor.Rounds.Mark(cell, published: cell)));
        _earlierTicks = summary.EarlierTicks;
        _episode = Episode.Of(notebook, problems: []);
        Key = Person.KeyOf(notebook.Path);
        Title = summary.Title;
        Exercises = summary.ExerciseIds.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        CoreExercises = [.. Exercises.Except(summary.OptionalIds.Split(' '))];
        Rounds = [.. Editor.Rounds.In(marked)];
        Games = [.. marked.Cells.Where(cell => Editor.Rounds.TitleOf(cell) is not null).Select(cell => cell.Id)];
        Questions = [.. notebook.Cells.Select(Question.In).OfType<Question>()];
        Predictions = [.. notebook.Cells.Select((_, index) => Prediction.In(notebook, index)).OfType<Prediction>()];
    }

    /// <summary>Gets its key in <see cref="Person.Notebooks"/>.</summary>
    public string Key { get; }

    public string Title { get; }

    public IReadOnlyList<string> Exercises { get; }

    public IReadOnlyList<string> CoreExercises { get; }

    /// <summary>Gets the rounds of its core path.</summary>
    public IReadOnlyList<Rounds.Round> Rounds { get; }

    /// <summary>Gets the cells of all of its rounds, including the optional ones.</summary>
    public IReadOnlyList<string?> Games { get; }

    public IReadOnlyList<Question> Questions { get; }

    public IReadOnlyList<Prediction> Predictions { get; }

    /// <summary>Reads the lessons and then the course, without a notebook that has the name of a lesson.</summary>
    /// <exception cref="UserException">A notebook is missing or damaged.</exception>
    public static List<Chapter> ReadAll(Repository course, IEnumerable<string> lessons, string folder)
    {
        var everywhere = new EnumerationOptions { RecurseSubdirectories = true };
        var published = Directory.GetFiles(course.Notebooks, "*.ipynb", everywhere)
            .Where(path => !Person.IsInSolutions(Path.GetRelativePath(course.Notebooks, path)))
            .OrderBy(path => Path.GetDirectoryName(path), StringComparer.Ordinal)
            .ThenBy(path => path, StringComparer.Ordinal);
        var notebooks = NotebookSelection.Read([.. lessons, .. published], folder, willRun: false).Documents;
        if (notebooks.FirstOrDefault(IsLessonWithoutOutputs) is { } unrun)
        {
            throw new UserException($"{unrun.Path} has no saved outputs, so its rounds are unknown. "
                + "Run it and save it, or use the copy that 'verify LESSON --keep FOLDER' writes.");
        }

        return [.. notebooks.Select(notebook => new Chapter(notebook)).DistinctBy(chapter => chapter.Key)];
    }

    public NotebookWork WorkOf(Person person) => person.Notebooks.GetValueOrDefault(Key) ?? new NotebookWork();

    /// <summary>Lists a person's guesses, apart from those at another cell that asks the same question.</summary>
    public IEnumerable<Guess> GuessesFor(Prediction prediction, Person person)
    {
        var twins = Predictions.Where(other => other != prediction && other.Question == prediction.Question).ToList();
        return WorkOf(person).Guesses.Where(guess => !twins.Exists(twin => twin.Cell == guess.Cell));
    }

    /// <summary>Says whether it has an episode, and that leaves a round out.</summary>
    public bool EpisodeSkips(Rounds.Round round) => _episode?.Screens.All(screen => screen.Cell != round.Cell) == true;

    public bool IsStartedBy(Person person) =>
        person.Notebooks.ContainsKey(Key) || Exercises.Any(person.Solved.Contains) || IsFinishedBy(person);

    /// <summary>Applies the rule for a chapter's tick. A notebook without exercises takes all of its rounds.</summary>
    public bool IsFinishedBy(Person person) => CoreExercises.Count > 0
        ? _earlierTicks.Append(CoreExercises).Any(person.Solved.IsSupersetOf)
        : Rounds.Count > 0 && Rounds.All(round => WorkOf(person).Won.Contains(round.Cell));

    private static bool IsLessonWithoutOutputs(NotebookDocument notebook) =>
        Lesson.Is(notebook) && notebook.Cells.All(cell => cell.Outputs.IsEmpty);
}
