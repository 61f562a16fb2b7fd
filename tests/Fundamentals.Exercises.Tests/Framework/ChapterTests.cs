namespace Fundamentals.Exercises.Tests;

public sealed class ChapterTests
{
    public static TheoryData<string, ChapterProgress, IReadOnlyList<Exercise>> Chapters => new()
    {
        { "Chapter 00, start here", Chapter00.Progress, Chapter00.All },
        { "Chapter 01, the eight fallacies", Chapter01.Progress, Chapter01.All },
        { "Chapter 02, CAP", Chapter02.Progress, Chapter02.All },
        { "Chapter 03, PACELC", Chapter03.Progress, Chapter03.All },
        { "Chapter 04, consistency models", Chapter04.Progress, Chapter04.All },
        { "Chapter 05, clocks", Chapter05.Progress, Chapter05.All },
        { "Chapter 06, replication", Chapter06.Progress, Chapter06.All },
        { "Chapter 07, consensus", Chapter07.Progress, Chapter07.All },
        { "Chapter 08, failure modes", Chapter08.Progress, Chapter08.All },
        { "Chapter 09, Byzantine faults", Chapter09.Progress, Chapter09.All },
        { "Chapter 10, partitioning", Chapter10.Progress, Chapter10.All },
        { "Chapter 11, reconciliation", Chapter11.Progress, Chapter11.All },
        { "Chapter 12, messaging", Chapter12.Progress, Chapter12.All },
        { "Chapter 13, resilience", Chapter13.Progress, Chapter13.All },
        { "Chapter 14, observability", Chapter14.Progress, Chapter14.All },
        { "Chapter 15, caching", Chapter15.Progress, Chapter15.All },
        { "Chapter 16, transactions", Chapter16.Progress, Chapter16.All },
        { "Chapter 17, system design", Chapter17.Progress, Chapter17.All },
        { "Chapter 18, on call", Chapter18.Progress, Chapter18.All },
    };

    [Theory]
    [MemberData(nameof(Chapters))]
    public void Progress_OfEveryChapter_ListsItsExercisesInOrder(string title, ChapterProgress progress, IReadOnlyList<Exercise> exercises)
    {
        var chapter = int.Parse(title.Split(' ', ',')[1]);

        Assert.Equal(title, progress.Chapter);
        var numbers = exercises.Select(exercise => int.Parse(exercise.Id.Split('.')[1])).Distinct().Order();
        Assert.Equal(numbers.Select(number => $"{chapter}.{number}"), exercises.Select(exercise => exercise.Id));
        Assert.Equal(
            exercises.Select(exercise => (exercise.Id, exercise.Title)),
            progress.Exercises.Select(exercise => (exercise.Id, exercise.Title)));
        Assert.All(exercises, exercise => Assert.Equal(3, Enumerable.Range(1, 3).Select(level => exercise.Hint(level).Text).Distinct().Count()));
    }

    [Fact]
    public void Names_OfEveryExercise_LeadBackToIt() => Assert.All(Chapters.SelectMany(row => row.Data.Item3), exercise =>
    {
        var name = ExerciseNames.Of(exercise)!.Split('.');
        Assert.Same(exercise, ExerciseNames.Find(name[0], name[1]));
    });

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Hint_OfNoSuchLevel_Throws(int level) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Chapter10.HowMuchMoves.Hint(level));

    [Fact]
    public void Of_OneSolved_CountsIt()
    {
        using var folder = new Folder();
        folder.Progress.MarkSolved("0.2");

        var progress = ChapterProgress.Of("Chapter 00", Chapter00.All, folder.Progress);

        Assert.Equal(1, progress.Solved);
        Assert.Equal("0.2", progress.Exercises.Single(exercise => exercise.IsSolved).Id);
    }

    [Theory]
    [InlineData("10.2 10.3", true)]
    [InlineData("10.2 10.4", false)]
    [InlineData("13.3", false)]
    public void Of_WithRetiredExercisesSolved_KeepsOnlyATickThatTheyEarned(string solved, bool hasTick)
    {
        using var folder = new Folder();
        foreach (var id in solved.Split(' '))
            folder.Progress.MarkSolved(id);

        var progress = ChapterProgress.Of("Chapter 10", Chapter10.All, folder.Progress);

        Assert.Equal(hasTick, progress.ToString().StartsWith('✔'));
    }
}
