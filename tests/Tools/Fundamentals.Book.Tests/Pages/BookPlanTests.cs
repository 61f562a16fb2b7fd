using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class BookPlanTests
{
    [Theory]
    [InlineData("/n/02-cap.ipynb", "02", "02 · T")]
    [InlineData("/n/solutions/10-x-y.ipynb", "10", "10 · T")]
    [InlineData("/n/cap.ipynb", null, "T")]
    [InlineData("/n/02.ipynb", null, "T")]
    [InlineData("/n/-2.ipynb", null, "T")]
    public void NumberedTitle_OfAPage_BeginsWithTheNumberOfItsFile(string notebook, string? number, string title)
    {
        var page = new PlannedPage(notebook, "a.html", PageRole.Chapter, "T");

        Assert.Equal((number, title), (page.Number, page.NumberedTitle));
    }

    [Fact]
    public void NumberedTitle_OfALabThatSaysItsNumber_SaysItOnce()
    {
        var page = new PlannedPage("/n/labs/2-cut.ipynb", "a.html", PageRole.Chapter, "Lab 2: cut");

        Assert.Equal((null, "Lab 2: cut"), (page.Number, page.NumberedTitle));
    }
}
