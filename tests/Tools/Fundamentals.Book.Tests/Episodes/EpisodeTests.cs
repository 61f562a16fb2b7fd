using System.Text.Json.Nodes;
using Fundamentals.Book.Episodes;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Episodes;

public sealed class EpisodeTests
{
    private const string Notebook = """
        {
          "nbformat": 4, "nbformat_minor": 5,
          "metadata": { "episode": { "version": 1, "title": "T", "screens": ["round game", "fix game", "work text"] } },
          "cells": [
            {
              "cell_type": "code", "id": "game", "source": "var w = 3;", "execution_count": 1,
              "metadata": {
                "goal": { "Crash": "Oslo" },
                "fix": [{ "cell": "game", "find": "3", "replace": "2" }],
                "episode": {
                  "round": { "title": "R", "story": "s", "lesson": "l", "next": "n" },
                  "fix": { "title": "F", "story": "s", "lesson": "l", "next": "n" }
                }
              },
              "outputs": [{
                "output_type": "display_data", "metadata": {},
                "data": { "application/vnd.fundamentals.controls+json": { "version": 1, "inputs": [], "outputs": [] } }
              }]
            },
            {
              "cell_type": "markdown", "id": "text", "source": "```csharp\nOne();\n```\n\n```csharp\nTwo();\n```",
              "metadata": {
                "episode": { "work": { "title": "W", "story": "s", "lesson": "l", "next": "n", "listings": ["Two"] } }
              }
            }
          ]
        }
        """;

    [Fact]
    public void Of_TakesTheGoalTheFixAndTheListing_FromTheCells()
    {
        var screens = Episode.Of(NotebookDocument.Parse(Notebook, "a.ipynb"), problems: [])!.Screens;

        Assert.Equal(["round-game", "fix-game", "work-text"], screens.Select(screen => screen.Id));
        Assert.Equal("Oslo", screens[0].Goal!["Crash"]);
        Assert.Equal(new ScreenFix("game", Start: 8, "var w = 2;"), screens[1].Fix);
        Assert.Equal(["Two();"], screens[2].Listings);
    }

    [Theory]
    [InlineData("\"version\": 1, \"title\"", "\"version\": 2, \"title\"", "version is 2")]
    [InlineData("round game", "round gone", "no cell 'gone'")]
    [InlineData("round game", "quiz game", "'quiz game'")]
    [InlineData("round game", "picture game", "'episode.picture'")]
    [InlineData("\"title\": \"R\"", "\"titel\": \"R\"", "titel")]
    [InlineData("\"goal\"", "\"other\"", "no 'goal'")]
    [InlineData("\"find\": \"3\"", "\"find\": \"4\"", "doesn't contain '4'")]
    [InlineData("[\"Two\"]", "[\"Three\"]", "'Three'")]
    public void Of_WrongMetadata_IsNamed(string find, string replacement, string problem)
    {
        List<string> problems = [];

        var episode = Episode.Of(NotebookDocument.Parse(Notebook.Replace(find, replacement), "a.ipynb"), problems);

        Assert.Null(episode);
        Assert.Contains(problem, Assert.Single(problems));
    }

    [Fact]
    public void Of_ANotebookWithoutOne_HasNoProblem()
    {
        var json = JsonNode.Parse(Notebook)!;
        json["metadata"] = new JsonObject();
        List<string> problems = [];

        Assert.Null(Episode.Of(NotebookDocument.Parse(json.ToJsonString(), "a.ipynb"), problems));
        Assert.Empty(problems);
    }
}
