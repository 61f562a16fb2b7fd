using System.Net;
using Fundamentals.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Serving;

public sealed class ServerTests
{
    private readonly Simulation _simulation = new(seed: 1);
    private readonly Server _server = new(10.Milliseconds);

    public ServerTests() => _simulation.AddNode("server", _server);

    [Fact]
    public void Requests_InLine_AreServedOneAfterTheOther()
    {
        var answers = Ask(3);

        Assert.Equal([(HttpStatusCode.OK, 12), (HttpStatusCode.OK, 22), (HttpStatusCode.OK, 32)], answers);
        Assert.Equal(0, _server.QueueLength);
    }

    [Fact]
    public void Request_WithoutRoom_IsTurnedAwayAtOnce()
    {
        _server.QueueCapacity = 1;

        Assert.Equal([(HttpStatusCode.ServiceUnavailable, 2), (HttpStatusCode.OK, 12)], Ask(2));
    }

    [Fact]
    public void Request_ThatFails_TakesNoTime()
    {
        _server.ErrorRate = 1;

        Assert.Equal([(HttpStatusCode.InternalServerError, 2), (HttpStatusCode.InternalServerError, 2)], Ask(2));
    }

    [Fact]
    public void HealthCheck_WhileWorkNeverEnds_IsAnsweredAtOnce()
    {
        (_server.ServiceTime, _server.ErrorRate) = (1.Hours, 1);

        Assert.Equal([(HttpStatusCode.OK, 2)], Ask(1, new HealthCheck()));
    }

    [Fact]
    public void Crash_ForgetsTheLine()
    {
        _simulation.At(15.Milliseconds, () => _simulation.Faults.Restart("server"));
        for (var i = 0; i < 3; i++)
            _simulation.AddClient($"{i}", client => client.Call("server", "buy", Timeout.InfiniteTimeSpan));
        _simulation.RunUntil(20.Milliseconds);

        Assert.Equal(0, _server.QueueLength);
        Assert.Equal([(HttpStatusCode.OK, 32)], Ask(1));
    }

    [Fact]
    public void BadInput_IsRefused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => _server.QueueCapacity = 0);
        Assert.Throws<ArgumentOutOfRangeException>(() => _server.ErrorRate = 1.1);
        Assert.Throws<ArgumentNullException>(() => _server.ServiceTime = null!);
        Assert.Throws<ArgumentOutOfRangeException>(() => _server.QueueOrder = (QueueOrder)2);
        Assert.Throws<ArgumentOutOfRangeException>(() => _server.DeadlineMargin = -1.Milliseconds);
        Assert.Throws<ArgumentNullException>(() => new Server(null!));
    }

    /// <summary>Asks several times at once, and says what was answered after how many milliseconds of the run.</summary>
    private List<(HttpStatusCode Answer, double At)> Ask(int times, object? question = null)
    {
        var answers = new List<(HttpStatusCode, double)>();
        for (var i = 0; i < times; i++)
        {
            _simulation.AddClient($"client {i}", async client =>
            {
                var answer = await client.Call<HttpStatusCode>("server", question ?? "buy");
                answers.Add((answer, client.Now.TotalMilliseconds));
            });
        }

        _simulation.RunFor(2.Seconds);
        return answers;
    }
}
