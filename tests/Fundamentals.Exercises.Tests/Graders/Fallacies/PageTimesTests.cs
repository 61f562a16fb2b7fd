using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

public class PageTimesTests
{
    [Fact]
    public async Task Of_SeveralParts_WaitsForTheSlowestOfEachPage()
    {
        var part = 0;
        var times = Task.FromResult<IReadOnlyList<TimeSpan>>([]);
        var simulation = new Simulation(seed: 1);
        simulation.AddClient("customer", client => times = PageTimes.Measure(client, 2, () => client.Delay(TimeSpan.FromSeconds(++part)), parts: 3));

        simulation.Run();

        Assert.Equal([TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(6)], await times);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void Of_NoPagesOrParts_Throws(int pages, int parts)
    {
        var simulation = new Simulation(seed: 1);
        simulation.AddClient("customer", client => PageTimes.Measure(client, pages, () => Task.CompletedTask, parts));

        var thrown = Assert.Throws<SimulationException>(simulation.Run);

        Assert.IsType<ArgumentOutOfRangeException>(thrown.InnerException);
    }
}
