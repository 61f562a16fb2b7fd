using Fundamentals.Book.Lessons;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Lessons;

public sealed class LessonExerciseTests
{
    private const string Text = """
        ## Exercise: Repair the checkout

        The task.

        <details><summary>Hint 1</summary>Think of `keys`.</details>

        <details>
        <summary>Solution</summary>

        ```csharp
        Solve<int>();
        ```

        </details>
        """;

    [Fact]
    public void In_ReadsTheHelpFromTheTextAboveTheCheck()
    {
        var exercise = Assert.Single(LessonExercise.In(LessonWith("RepairExercise.Check(\n \"Pay once\", Run)")));

        Assert.Equal(("lesson:pay-once", "Solve<int>();"), (exercise.Id, exercise.SolutionCode));
        Assert.Equal(["Think of `keys`."], exercise.Hints);
        Assert.EndsWith("The task.", LessonExercise.WithoutHelp(Text).TrimEnd(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("RepairExercise.Check(\"Repair the checkout\", Run)", "lesson:repair-the-checkout")]
    [InlineData("Chapter17.RepairCheckout.Check(Run)", "17.5")]
    public void Summary_HeadingOfACourseExercise_HasTheIdOfTheCheckBelowIt(string check, string id) =>
        Assert.Equal(id, ChapterSummary.Of(LessonWith(check)).ExerciseIds);

    private static NotebookDocument LessonWith(string check) => NotebookDocument.Parse(
        NotebookText.Of(NotebookText.Markdown(Text), NotebookText.Code(check, "exercise")), "lesson.ipynb");
}
