using Fundamentals.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Serving;

public sealed class UsersTests
{
    [Fact]
    public void Users_OfAServerWithTime_AreAllServed()
    {
        var served = 0;
        var users = Run(new Users("server", perSecond: 100) { OnSuccess = () => served++ }, new Server(1.Milliseconds));

        var seconds = Enumerable.Range(0, 10).ToList();
        Assert.InRange(seconds.Sum(users.Served), 900, 1100);
        Assert.Equal(seconds.Sum(users.Attempts), seconds.Sum(users.Served));
        Assert.Equal((0, seconds.Sum(users.Served)), (users.TotalLost, served));
    }

    [Fact]
    public void Users_OfAServerThatFails_AskTwiceAndLeave()
    {
        var users = Run(new Users("server", perSecond: 100) { ShouldRetry = () => true }, new Server(1.Milliseconds) { ErrorRate = 1 });

        Assert.Equal(2 * users.TotalLost, Enumerable.Range(0, 10).Sum(users.Attempts));
        Assert.Equal(users.TotalLost, Enumerable.Range(0, 10).Sum(users.Lost));
        Assert.Equal(0, Enumerable.Range(0, 10).Sum(users.Served));
        Assert.InRange(users.TotalLost, 900, 1100);
    }

    [Fact]
    public void Users_WhoseAnswerComesTooLate_HaveLeft()
    {
        var users = Run(new Users("server", perSecond: 100) { Timeout = 20.Milliseconds }, new Server(30.Milliseconds));

        Assert.Equal(0, Enumerable.Range(0, 10).Sum(users.Served));
    }

    [Fact]
    public void Users_MoreThanCanBeServedTwice_StayUnservedAfterAnOutage()
    {
        // Bronson and others, "Metastable Failures in Distributed Systems" (HotOS 2021), section 2.1.
        Assert.Equal(0, ServedAfterAnOutage(280));
        Assert.InRange(ServedAfterAnOutage(140), 120, 160);

        static int ServedAfterAnOutage(double perSecond)
        {
            var users = new Users("server", perSecond) { ShouldRetry = () => true };
            var simulation = World(users, new Server((1.0 / 300).Seconds));
            simulation.At(10.Seconds, () => simulation.Faults.Pause("server"));
            simulation.At(20.Seconds, () => simulation.Faults.Resume("server"));
            simulation.RunUntil(152.Seconds);
            return users.Served(149);
        }
    }

    [Fact]
    public void BadInput_IsRefused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new Users("server", 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new Users("server", double.NaN));
        Assert.Throws<ArgumentOutOfRangeException>(() => new Users("server", 1).Served(-1));
    }

    private static Users Run(Users users, Server server)
    {
        World(users, server).RunUntil(10.Seconds);
        return users;
    }

    private static Simulation World(Users users, Server server)
    {
        var simulation = new Simulation(seed: 1, new SimulationOptions { Trace = false });
        simulation.AddNode("server", server);
        simulation.AddNode("users", users);
        return simulation;
    }
}
