using System.Collections.Immutable;

namespace Fundamentals.Exercises;

/// <summary>Which exercises of a chapter are solved.</summary>
/// <param name="Chapter">The chapter's number and title.</param>
/// <param name="Exercises">Its exercises, in order.</param>
/// <param name="Problem">Why earlier progress could not be read, or null.</param>
public sealed record ChapterProgress(string Chapter, ImmutableArray<ExerciseProgress> Exercises, string? Problem)
{
    /// <summary>Gets how many are solved, including the optional ones.</summary>
    public int Solved => Exercises.Count(exercise => exercise.IsSolved);

    internal IEnumerable<ExerciseProgress> CorePath => Exercises.Where(exercise => !exercise.IsOptional);

    internal IEnumerable<ExerciseProgress> Optional => Exercises.Where(exercise => exercise.IsOptional);

    /// <summary>Gets the first line, which counts only the core path. The book's progress.ts writes the same.</summary>
    internal string Summary
    {
        get
        {
            var (solved, count) = (CorePath.Count(exercise => exercise.IsSolved), CorePath.Count());
            var unsolved = count - solved;
            var tick = unsolved == 0 || HasEarlierTick ? $"{StatusText.Icon(CheckStatus.Solved)} " : "";
            if (unsolved > 0 && HasEarlierTick)
            {
                var exercises = unsolved == 1 ? "exercise" : "exercises";
                return $"{tick}{Chapter}: Finished in an earlier edition; {unsolved} new {exercises}";
            }

            return $"{tick}{Chapter}: {solved} of {count} {(Optional.Any() ? "core " : "")}exercises solved";
        }
    }

    private bool HasEarlierTick { get; init; }

    /// <summary>Looks up how far a chapter is.</summary>
    /// <param name="chapter">Its number and title.</param>
    /// <param name="exercises">Its exercises.</param>
    /// <param name="file">Where progress is kept.</param>
    public static ChapterProgress Of(string chapter, IEnumerable<Exercise> exercises, ProgressFile file)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(chapter);
        ArgumentNullException.ThrowIfNull(exercises);
        ArgumentNullException.ThrowIfNull(file);
        var (solved, problem) = file.Read();
        var listed = exercises.Select(e => new ExerciseProgress(e.Id, e.Title, solved.Contains(e.Id))).ToList();
        var earlierTicks = EarlierTicks.OfChapterWith(listed.Select(exercise => exercise.Id));
        return new ChapterProgress(chapter, [.. listed], problem)
        {
            HasEarlierTick = earlierTicks.Any(set => set.All(solved.Contains)),
        };
    }

    /// <summary>Lists the exercises as plain text.</summary>
    public override string ToString()
    {
        List<string> lines = [Summary, .. CorePath.Select(exercise => $"  {exercise}")];
        if (Optional.Any())
            lines.AddRange([StatusText.OptionalHeading, .. Optional.Select(exercise => $"  {exercise}")]);
        if (Problem is not null)
            lines.Add($"Note: {Problem}");
        return string.Join('\n', lines);
    }

    /// <summary>Marks every exercise but these as optional, because the chapter has it under "Going deeper".</summary>
    internal ChapterProgress WithCorePath(params Exercise[] core) => this with
    {
        Exercises = [.. Exercises.Select(each => each with { IsOptional = core.All(other => other.Id != each.Id) })],
    };
}

/// <summary>Whether an exercise is solved.</summary>
/// <param name="Id">The exercise, for example <c>10.1</c>.</param>
/// <param name="Title">Its title.</param>
/// <param name="IsSolved">True once a check found it solved.</param>
public sealed record ExerciseProgress(string Id, string Title, bool IsSolved)
{
    internal bool IsOptional { get; init; }

    internal CheckStatus Status => IsSolved ? CheckStatus.Solved : CheckStatus.NotSolved;

    /// <summary>Writes the exercise with a sign and a word.</summary>
    public override string ToString() => $"{StatusText.Icon(Status)} {Id} {Title} ({StatusText.Word(Status).ToLowerInvariant()})";
}
