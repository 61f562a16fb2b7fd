using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Cli.Workspaces;

/// <summary>
/// Turns a published notebook into one that doesn't give its answers away. As in the book, the answer to a prediction runs
/// from the first output after it to the next heading or <see cref="Prompts.AfterAnswerTag"/>.
/// A further prediction stays visible. A game's <see cref="Explanation"/> is folded too.
/// </summary>
internal sealed class LearnerNotebook
{
    /// <summary>The book and the extension hide this. See also SETUP_NOTE in FrontEnd/vscode/renderers/text.ts.</summary>
    public const string SetupNote = "<span class=\"editor-only\">**Using VS Code?** This notebook needs the course's "
        + "extension. Open your clone's folder, install its recommended extension *Start the course*, and press Run All. "
        + $"Without a clone, right-click `{ExtensionPackage.Name}` and choose *Install Extension VSIX*.</span>";

    private bool _hasAsked;
    private bool _isInAnswer;

    /// <summary>Hides the answers, points the links into the workspace and records which notebook this is.</summary>
    /// <param name="published">The course's notebook.</param>
    /// <param name="name">Its path within the workspace.</param>
    /// <param name="links">Where the files that it links to are.</param>
    public static NotebookDocument From(NotebookDocument published, string name, WorkspaceLinks links)
    {
        var reader = new LearnerNotebook();
        var notebook = PreviewNote.RemoveFrom(published);
        var cells = notebook.Cells.Select((cell, index) =>
        {
            if (cell.HasTag(Prompts.AfterAnswerTag))
                reader._isInAnswer = false;
            var mine = cell.Kind switch
            {
                CellKind.Code => reader.Clear(cell),
                CellKind.Markdown => cell.WithSource(reader.Fold(links.RewriteMarkdown(cell.Source, published.Path))),
                _ => cell,
            };
            mine = Rounds.Mark(mine, published: cell);
            return Explanation.At(notebook, index) is { } explanation ? Hide(mine, explanation) : mine;
        }).ToList();
        if (cells is [{ Kind: CellKind.Markdown } first, ..] && first.Source.Split('\n', 2) is [['#', ..] title, var rest])
            cells[0] = first.WithSource($"{title}\n\n{SetupNote}\n{rest}");
        // The extension looks up the original to decide how the notebook runs, and what it's restored to.
        var origin = new JsonObject { ["version"] = 1, ["original"] = name, ["edition"] = HashOf(cells) };
        return Rounds.MarkEpisode(published.WithCells(cells).WithMetadata("course", origin));
    }

    // See FrontEnd/vscode/extension/explanations.ts. JupyterLab reads the other metadata.
    private static Cell Hide(Cell cell, Explanation explanation)
    {
        var marked = cell.WithMetadata("explains", explanation.Game);
        return cell.Kind == CellKind.Code
            ? marked.WithMetadata("jupyter", new JsonObject { ["source_hidden"] = true, ["outputs_hidden"] = true })
            : marked.WithSource(WorkspaceFolds.ExplanationStart + cell.Source + WorkspaceFolds.End);
    }

    private static string HashOf(List<Cell> cells)
    {
        var sources = JsonSerializer.SerializeToUtf8Bytes(cells.Select(cell => cell.Source));
        return Convert.ToHexStringLower(SHA256.HashData(sources));
    }

    private Cell Clear(Cell code)
    {
        // In a checkout whose outputs were cleared, any cell could be the one that answers.
        if (_hasAsked && (!code.Outputs.IsEmpty || code.ExecutionCount is null))
            (_hasAsked, _isInAnswer) = (false, true);
        // A measurement belongs to the machine that made it.
        var isKept = !_isInAnswer && (code.Outputs.Any(IsPicture) || code.HasTag("hide-input"))
            && !code.HasTag(OutputComparison.MeasuresTag) && !code.HasTag(OutputComparison.VariesTag);
        return code.WithOutputs(isKept ? code.Outputs.Select(EditorPictures.AddForm) : [], executionCount: null);
    }

    private static bool IsPicture(CellOutput output) =>
        ((output as DisplayOutput)?.Data ?? (output as ResultOutput)?.Data)?.Data.Keys
            .Any(type => type is MimeBundle.Plotly or "image/svg+xml") == true;

    private string Fold(string markdown)
    {
        var document = MarkdownHtml.Parse(markdown);
        Prompts.Mark(document);
        var breaks = document.Where(block => block is HeadingBlock || Prompts.Asks(block)).ToList();
        var end = breaks.Count == 0 ? markdown.Length : breaks[0].Span.Start;
        var answer = _isInAnswer ? markdown[..end].TrimEnd() : "";
        if (breaks.Count > 0)
            (_hasAsked, _isInAnswer) = (Prompts.Asks(breaks[^1]), false);
        return answer.Length == 0
            ? markdown
            : $"{WorkspaceFolds.AnswerStart}{answer}{WorkspaceFolds.End}\n\n{markdown[end..]}".TrimEnd();
    }
}
