using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Lessons;

/// <summary>A notebook that started from the template for lessons. See docs/lessons.md.</summary>
internal static class Lesson
{
    /// <summary>Says whether a notebook has <c>"lesson": {"version": 1}</c> in its metadata.</summary>
    public static bool Is(NotebookDocument notebook) => notebook.Metadata.ContainsKey("lesson");
}
