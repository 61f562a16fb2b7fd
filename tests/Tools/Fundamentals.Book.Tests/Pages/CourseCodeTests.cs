using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Tests.Pages;

public sealed class CourseCodeTests
{
    [Theory]
    [InlineData("course/03-pacelc.ipynb", "Ours();", true)]
    [InlineData("workspace/03-pacelc.ipynb", "Ours();", true)]
    [InlineData("course/tour.ipynb", "Ours();", true)]
    [InlineData("downloads/tour.ipynb", "Theirs();", false)]
    [InlineData("downloads/03-pacelc.ipynb", "Theirs();", false)]
    [InlineData("downloads/02-cap.ipynb", "Theirs();", false)]
    [InlineData("course/18-theirs.ipynb", "Theirs();", false)]
    public void Matches_OnlyAChaptersNameWithItsCode(string path, string code, bool matches)
    {
        using var folder = new TemporaryFolder();
        folder.Write("course/03-pacelc.ipynb", NotebookText.Of(NotebookText.Code("Ours();")));
        folder.Write(path, NotebookText.Of(NotebookText.Markdown("My notes."), NotebookText.Code(code)));

        Assert.Equal(matches, CourseCode.Matches(NotebookDocument.Load(folder[path]), folder["course"]));
    }
}
