using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// Recognizes the course's own chapters, whose cells a page may run before the reader asks. Metadata doesn't count,
/// because anyone can copy it.
/// </summary>
internal static class CourseCode
{
    /// <summary>Says whether a notebook has exactly the code of the course's chapter with the same file name.</summary>
    /// <param name="notebook">The notebook on the page.</param>
    /// <param name="courseNotebooks">See <see cref="BookPlan.CourseNotebooks"/>.</param>
    public static bool Matches(NotebookDocument notebook, string? courseNotebooks)
    {
        // Readers put other notebooks next to a clone's chapters, so being in that folder isn't enough.
        var name = Path.GetFileName(notebook.Path);
        if (courseNotebooks is null || CoursePart.Find(name) is null)
            return false;
        try
        {
            var chapter = NotebookDocument.Load(Path.Combine(courseNotebooks, name));
            return CodeOf(chapter).SequenceEqual(CodeOf(notebook), StringComparer.Ordinal);
        }
        catch (Exception e) when (e is NotebookFormatException or IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Finds the course's recordings for a notebook, if they were published with exactly its code.</summary>
    /// <inheritdoc cref="Matches"/>
    public static Recordings? RecordingsOf(NotebookDocument notebook, string? courseNotebooks)
    {
        // Publishing writes both records, and this one knows the code that it belongs to.
        var isPublished = MutationRecord.Read(notebook) is not null;
        return isPublished && Matches(notebook, courseNotebooks)
            ? new Recordings(Path.Combine(courseNotebooks!, Path.GetFileName(notebook.Path)))
            : null;
    }

    private static IEnumerable<string> CodeOf(NotebookDocument notebook) =>
        notebook.Cells.Where(cell => cell.Kind == CellKind.Code).Select(cell => cell.Source);
}
