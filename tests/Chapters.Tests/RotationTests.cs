namespace Chapters.Tests;

/// <summary>A mistake here would leave notebooks unchecked without any failure.</summary>
public sealed class RotationTests
{
    private static readonly string[] Notebooks = [.. Book.Notebooks.Select(row => row.Data)];

    [Fact]
    public void Of_AWeek_HasEveryNotebookOnce() => Assert.Equal(
        Notebooks.Order(StringComparer.Ordinal),
        Enum.GetValues<DayOfWeek>().SelectMany(day => Rotation.Of(Notebooks, (int)day, null)).Order(StringComparer.Ordinal));

    [Fact]
    public void DayOf_ManyNames_UsesEveryDayOfTheWeekAndNoOther() => Assert.Equal(
        Enum.GetValues<DayOfWeek>(), Notebooks.Select(name => (DayOfWeek)Sweep.DayOf(name)).Distinct().Order());

    [Theory]
    [InlineData(null, DayOfWeek.Friday)]
    [InlineData("", DayOfWeek.Friday)]
    [InlineData("Tuesday", DayOfWeek.Tuesday)]
    [InlineData("sunday", DayOfWeek.Sunday)]
    [InlineData("9", null)]
    [InlineData("Monday,Tuesday", null)]
    public void ChooseDay_OnAFriday_FollowsTheSetting(string? setting, DayOfWeek? expected) =>
        Assert.Equal(expected, Sweep.ChooseDay(setting, DayOfWeek.Friday));

    [Fact]
    public void Of_All_HasEveryNotebook() => Assert.Equal(Notebooks, Rotation.Of(Notebooks, 0, "all"));

    [Fact]
    public void Of_Names_HasThoseNotebooks() => Assert.Equal(
        ["02-cap.ipynb", "solutions/02-cap.ipynb", "solutions/05-clocks.ipynb"],
        Rotation.Of(Notebooks, 0, "02-cap.ipynb, solutions/05"));
}
