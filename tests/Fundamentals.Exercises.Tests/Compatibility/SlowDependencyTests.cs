namespace Fundamentals.Exercises.Tests.Compatibility;

public sealed class SlowDependencyTests
{
    [Fact]
    public void Run_ThreadsThatNeverAsk_MakeOnePageIn90Milliseconds()
    {
        var (pages, complete, _) = SlowDependency.Run("alone", _ => Task.FromResult(false));

        Assert.Equal(("alone", 90), (pages.Name, pages.Points.Count));
        Assert.Equal(9990, pages.Points.Sum(second => second.Y)); // ten threads, and 999 times 90 ms before the end
        Assert.Equal(0, complete.Points.Sum(second => second.Y));
    }

    [Fact]
    public void Run_ThreadsThatWaitASecond_MakeTenPagesASecondMeanwhile()
    {
        var (pages, complete, _) = SlowDependency.Run("patient", async thread =>
        {
            try
            {
                await thread.Call("recommendations", "?");
                return true;
            }
            catch (TimeoutException)
            {
                return false; // The page goes out without.
            }
        });

        Assert.InRange(pages.Points[5].Y, 100, 111);
        Assert.All(pages.Points.Skip(31).Take(10), second => Assert.Equal(10, second.Y));
        Assert.All(complete.Points.Skip(31).Take(10), second => Assert.Equal(0, second.Y));
        Assert.InRange(pages.Points[80].Y, 100, 111);
        Assert.Equal(pages.Points[80], complete.Points[80]);
    }
}
