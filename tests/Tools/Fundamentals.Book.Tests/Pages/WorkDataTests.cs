using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Pages;

public sealed class WorkDataTests
{
    private static readonly PageHeading[] Headings =
    [
        new(3, "Exercise 7.2: commit", "exercise"),
        new(2, "Build it: a counter", "build"),
        new(2, "Summary", "summary"),
    ];

    [Fact]
    public void Of_Chapter_FindsItsExercisesTasksAndProgressCell()
    {
        var data = WorkData.Of(PageRole.Chapter, Chapter(), Headings);

        Assert.Equal([new ExerciseSummary("7.2", "Commit", "exercise", "check")], data.Exercises);
        Assert.Equal([new TaskData("task-1-end", "build", "end", EndLine: 6)], data.Tasks);
        Assert.Equal(new ProgressData("progress", "Chapter 07"), data.Progress);
    }

    [Fact]
    public void Of_Solutions_HasNothingToSolve()
    {
        var data = WorkData.Of(PageRole.Solution, Chapter(), Headings);

        Assert.True(data.IsSolutions);
        Assert.Empty(data.Exercises);
    }

    private static NotebookDocument Chapter() => NotebookDocument.Parse("""
        {"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [
          {"cell_type": "markdown", "id": "text", "metadata": {}, "source": "### Exercise 7.2: commit"},
          {"cell_type": "code", "id": "helper", "metadata": {}, "outputs": [], "source": "1"},
          {"cell_type": "code", "id": "check", "metadata": {"tags": ["exercise"]}, "outputs": [], "source": "2"},
          {"cell_type": "markdown", "id": "end", "metadata": {},
           "source": "A\n\n## Build it: a counter\n\nB\n\n## Summary"},
          {"cell_type": "code", "id": "progress", "metadata": {}, "outputs": [], "source": "Chapter07.Progress"}
        ]}
        """, "/notebooks/07-consensus.ipynb");
}
