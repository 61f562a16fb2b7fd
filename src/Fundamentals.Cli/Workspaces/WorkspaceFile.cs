using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Workspaces;

/// <summary>A file that the course puts in a workspace.</summary>
/// <param name="Name">Its path within the workspace, with forward slashes.</param>
/// <param name="Content">Its bytes.</param>
internal sealed record WorkspaceFile(string Name, byte[] Content)
{
    /// <summary>Gets a hash that changes when a learner works in the file. It's part of the manifest's format.</summary>
    public string Fingerprint { get; } = Convert.ToHexStringLower(SHA256.HashData(IsNotebook(Name) ? Cells(Content) : Content));

    /// <summary>Reads which version of the course's notebook this started as. Other files have no edition.</summary>
    public string? ReadEdition()
    {
        try
        {
            return IsNotebook(Name) ? EditionOf(NotebookDocument.Parse(InputFile.Decode(Content, Name), Name)) : null;
        }
        catch (Exception e) when (e is NotebookFormatException or IOException)
        {
            return null;
        }
    }

    /// <summary>Gets the edition that <see cref="LearnerNotebook"/> recorded, if the notebook has one.</summary>
    public static string? EditionOf(NotebookDocument notebook) =>
        (notebook.Metadata["course"] as JsonObject)?["edition"]?.ToString();

    /// <summary>Tells whether a file is a notebook.</summary>
    public static bool IsNotebook(string name) => name.EndsWith(".ipynb", StringComparison.Ordinal);

    /// <summary>Tells whether a file is in the hidden folder, which holds nothing of the learner's.</summary>
    public static bool IsInternal(string name) => name.StartsWith($"{Repository.WorkspaceFolderName}/", StringComparison.Ordinal);

    // Editors reformat a notebook and add metadata as soon as they open it, which doesn't count as work.
    private static byte[] Cells(byte[] content)
    {
        try
        {
            var cells = NotebookDocument.Parse(Encoding.UTF8.GetString(content), "notebook.ipynb").Cells;
            return JsonSerializer.SerializeToUtf8Bytes(cells.Select(cell =>
                new object?[] { cell.Kind.ToString(), cell.Source, cell.Tags, cell.ExecutionCount, cell.Outputs.Length }));
        }
        catch (NotebookFormatException)
        {
            return content;
        }
    }
}
