using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Cli.Editor;

/// <summary>
/// Marks a learner's notebook with what the Course view lists. The copy couldn't tell otherwise, because it loses the
/// outputs that answer a prediction, and its episode, whose words give the games away.
/// </summary>
internal static class Rounds
{
    private const string EpisodeKey = "episode", HasEpisodeKey = "has_episode", TitleKey = "round";

    /// <summary>Removes a cell's part of the episode, and gives it a title if it's a game.</summary>
    public static Cell Mark(Cell mine, Cell published)
    {
        var metadata = published.Metadata;
        var cell = metadata.ContainsKey(EpisodeKey) ? mine.WithoutMetadata(EpisodeKey) : mine;
        if (GoalOf(published) is not { } goal)
            return cell;
        var round = (metadata[EpisodeKey] as JsonObject)?["round"] as JsonObject;
        return cell.WithMetadata(TitleKey, round?["title"]?.ToString() ?? goal.TrimEnd('.'));
    }

    /// <summary>Replaces a notebook's episode with a note that the book has one.</summary>
    public static NotebookDocument MarkEpisode(NotebookDocument notebook) => notebook.Metadata.ContainsKey(EpisodeKey)
        ? notebook.WithoutMetadata(EpisodeKey).WithMetadata(HasEpisodeKey, true)
        : notebook;

    public static bool HasEpisode(NotebookDocument marked) => marked.Metadata.ContainsKey(HasEpisodeKey);

    /// <summary>Gets the title of a marked game, or null for any other cell.</summary>
    public static string? TitleOf(Cell marked) => marked.Metadata[TitleKey]?.ToString();

    /// <summary>Lists the games of a marked notebook's core path.</summary>
    public static IEnumerable<Round> In(NotebookDocument marked) =>
        from cell in marked.Cells.TakeWhile(cell => !StartsGoingDeeper(cell))
        let title = TitleOf(cell)
        where title is not null && cell.Id is not null
        select new Round(cell.Id!, title);

    private static string? GoalOf(Cell cell) => cell.Outputs.OfType<DisplayOutput>()
        .Select(output => ControlBundle.StateOf(output.Data))
        .Select(state => (string?)(state?["goal"]?["text"] ?? state?["attack"]?["board"]?["goal"]))
        .FirstOrDefault(goal => goal is not null);

    private static bool StartsGoingDeeper(Cell cell) =>
        cell.Kind == CellKind.Markdown && MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>().Any(heading =>
            GoingDeeper.StartsAt(heading.Level, MarkdownHtml.SlugOf(MarkdownHtml.PlainText(heading.Inline))));

    /// <summary>A game, by its cell's ID.</summary>
    internal sealed record Round(string Cell, string Title);
}
