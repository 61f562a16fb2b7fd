using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Lessons;

/// <summary>As much of a workspace as a lesson needs.</summary>
internal sealed class LessonWorkspace : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public LessonWorkspace()
    {
        Directory.CreateDirectory(_folder[".fundamentals"]);
        _folder.Write("setup.csx", Book.ReadPortableSetup());
    }

    public string this[string name] => _folder[name];

    public ProgramRun Start(params string[] arguments) =>
        new("dotnet", [Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll"), .. arguments], _folder.Path);

    public async Task<(int ExitCode, string Output, string Error)> RunAsync(params string[] arguments)
    {
        using var run = Start(arguments);
        return await run.EndAsync();
    }

    /// <summary>Saves a copy of a lesson with some of its cells edited.</summary>
    public void Copy(string from, string to, params (string Cell, string Find, string Replacement)[] edits)
    {
        var lesson = NotebookDocument.Load(_folder[from]);
        lesson.WithCells(lesson.Cells.Select(Edit)).Save(_folder[to]);

        Cell Edit(Cell cell) => cell.WithSource(edits
            .Where(edit => edit.Cell == cell.Id)
            .Aggregate(cell.Source, (code, edit) => code.Edit(edit.Find, edit.Replacement)));
    }

    /// <summary>Gives a copy of the template an episode with its round.</summary>
    public void AddEpisode(string name)
    {
        var lesson = JsonNode.Parse(_folder.Read(name))!;
        lesson["metadata"]!["episode"] =
            JsonNode.Parse("""{"version": 1, "title": "Twice", "screens": ["round round"]}""");
        var round = lesson["cells"]!.AsArray().Single(cell => $"{cell!["id"]}" == "round")!;
        round["metadata"]!["episode"] = JsonNode.Parse("""
            {"round": {"title": "Retry", "story": "Make the shop retry.", "lesson": "It saved twice.", "next": "End"}}
            """);
        _folder.Write(name, lesson.ToJsonString());
    }

    public void Dispose() => _folder.Dispose();
}
