using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

public class MovingCatalogTests
{
    [Fact]
    public void Unanswered_WhoeverAsksTheRegistryEachTime_IsAlwaysAnswered()
    {
        var series = MovingCatalog.MeasureFailures("always", shop => async () => await IsAnswered(shop, await shop.Http().GetStringAsync("http://registry/")));

        Assert.All(series.Points, point => Assert.Equal(0, point.Y));
        Assert.Equal(61, series.Points.Count);
        Assert.Matches("^always: 2[01][0-9] lookups$", series.Name);
    }

    [Fact]
    public void Unanswered_WhoeverNeverAsksTheRegistry_IsNeverAnsweredAgain()
    {
        var series = MovingCatalog.MeasureFailures("never", shop => () => IsAnswered(shop, "catalog-1"));

        // Each asks every 1.02 s, the timeout included, so that now and then a second passes without a question.
        Assert.All(series.Points, point => Assert.InRange(point.Y, 40, 50));
        Assert.Equal("never: 0 lookups", series.Name);
    }

    private static async Task<bool> IsAnswered(Client shop, string machine)
    {
        try
        {
            await shop.Http(timeout: TimeSpan.FromMilliseconds(20)).GetAsync($"http://{machine}/");
            return true;
        }
        catch (TaskCanceledException)
        {
            return false;
        }
    }
}
