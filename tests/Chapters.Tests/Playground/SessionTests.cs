using Fundamentals.Playground.Page;
using Fundamentals.Playground.Sessions;

namespace Chapters.Tests.Playground;

public sealed class SessionTests
{
    [Fact]
    public void Advance_ToAViolation_PausesOnceAndShowsTheOperations()
    {
        var host = Play.Open("preset=read-replicas");
        host.Run("partition.tokyo write.paris 100 read.tokyo");

        var frame = host.Do("advance", "1000");

        Assert.Equal(340, frame.Clock.NowMs);
        Assert.Contains("the checker found a read", frame.Clock.PauseReason);
        (string, string, string, int, int?)[] evidence =
        [
            ("Ann writes cart = 1 book to paris", "acknowledged", "ok", 0, 40),
            ("Ann writes cart = 2 books to paris", "acknowledged", "ok", 200, 240),
            ("Bob reads cart from tokyo", "1 book", "stale", 300, 340),
        ];
        Assert.Equal(
            evidence,
            frame.Verdict.Evidence.Select(one => (one.Summary, one.Outcome, one.Status, one.StartMs, one.EndMs)));
        Assert.Equal(1000, host.Do("advance", "1000").Clock.NowMs);
    }

    [Fact]
    public void Verdict_CountsOnlyThePlayersFinishedRequests()
    {
        var verdict = Play.Open("preset=cassandra-quorum")
            .Run("read.paris 100 crash.lima read.lima 500 slow.paris.tokyo read.paris 400 read.tokyo 2").Verdict;

        Assert.Equal((3, 2, 80, 280), (verdict.Finished, verdict.Succeeded, verdict.MedianMs, verdict.SlowestMs));
    }

    [Fact]
    public void Drop_OfAMessageInFlight_LosesOnlyThatMessage()
    {
        var host = Play.Open("preset=cassandra-one");
        var toTokyo = host.Run("write.paris 30").Messages.Single(message => message.To == "tokyo");

        var dropped = host.Do("act", $"drop.{toTokyo.Id}").Messages.Single(message => message.Id == toTokyo.Id);

        Assert.Equal(toTokyo with { LostMs = 230 }, dropped);
        Assert.Equal(["2 books", "1 book", "2 books"], ValuesOf(host.Wait(100)));
    }

    [Fact]
    public void Act_AfterRewindingPastADrop_DeliversTheMessage()
    {
        var host = Play.Open("preset=cassandra-one");
        var toTokyo = host.Run("write.paris 30").Messages.Single(message => message.To == "tokyo");
        host.Run($"drop.{toTokyo.Id} 100");

        host.Do("seek", "224");

        Assert.Equal(["2 books", "2 books", "2 books"], ValuesOf(host.Run("read.lima 100")));
    }

    [Theory]
    [MemberData(nameof(Play.Presets), MemberType = typeof(Play))]
    public void Seek_BackAndPlayAgain_RepeatsTheRun(string preset)
    {
        var host = Play.Randomly(preset, seed: 1);
        var (history, link, endMs) = (host.HistoryText(), host.Link(), host.Session.World.NowMs);

        var start = host.Do("seek", "0");
        Assert.NotEqual(history, host.HistoryText());
        host.Wait(endMs - start.Clock.NowMs);

        Assert.Equal((history, link), (host.HistoryText(), host.Link()));
    }

    [Fact]
    public void Undo_ReturnsToJustBeforeTheLastAction()
    {
        var host = Play.Open("preset=etcd");
        host.Run("write.paris 50");
        var before = host.Link();
        host.Run("crash.tokyo 500");

        var frame = host.Do("undo");

        Assert.Equal((before, 0), (host.Link(), frame.LogStart));
        Assert.DoesNotContain(frame.Nodes, node => node.IsDown);
    }

    [Fact]
    public void Step_RunsToTheNextMessage()
    {
        var host = Play.Open("preset=read-replicas");
        host.Run("slow.paris.tokyo slow.paris.lima write.paris");

        Assert.Equal([202, 220, 240, 320], Enumerable.Range(0, 4).Select(_ => host.Do("step").Clock.NowMs));
    }

    [Fact]
    public void Ring_AfterAJoin_MovesKeysOnlyToTheNewNode()
    {
        var host = Play.Open("preset=memcached");
        var before = host.Wait(0).Ring!.Keys;

        var moved = host.Run("join.oslo").Ring!.Keys.Except(before).ToList();

        Assert.NotEmpty(moved);
        Assert.All(moved, key => Assert.Equal(("oslo", null), (key.Owner, key.Value)));
    }

    [Theory]
    [InlineData("etcd", "act", "restart.paris", "paris is already up.")]
    [InlineData("etcd", "act", "crash.rome", "This system doesn't have that action.")]
    [InlineData("etcd", "act", "join.oslo", "This system doesn't have that action.")]
    [InlineData("etcd", "act", "slow.oslo.oslo", "This system doesn't have that action.")]
    [InlineData("etcd", "act", "drop.1", "That message is no longer in flight. Pause first to catch one.")]
    [InlineData("etcd", "undo", "", "There's nothing to undo yet.")]
    [InlineData("etcd", "configure", "etcd.-1", "The seed must be a whole number from 0 to 999999.")]
    [InlineData("plain-quorum", "configure", "plain-quorum.1.3.4.2", "R must be a whole number from 1 to 3.")]
    public void Handle_ImpossibleCommand_SaysWhyAndChangesNothing(string preset, string name, string text, string error)
    {
        var host = Play.Open($"preset={preset}");
        var before = host.Link();

        Assert.Equal((error, before), (host.Handle(name, text).Error, host.Link()));
    }

    [Fact]
    public void Run_AtItsLimits_StopsGrowingAndCanStillBeShared()
    {
        var session = Play.Open("preset=cassandra-one").Session;
        session.Advance(100_000);
        for (var i = 0; i < Recording.MaxActions / 2; i++)
        {
            session.Act(new PlayerAction("slow", "paris", "tokyo"));
            session.Act(new PlayerAction("restore", "paris", "tokyo"));
        }

        Assert.Contains("time limit", session.Advance(int.MaxValue));
        var host = Play.Open(ShareLink.Write(session.Recording));

        Assert.Equal(Recording.MaxMs, host.Session.World.NowMs);
        Assert.Equal("A run is limited to 300 actions. Rewind or start over.", host.Handle("act", "read.lima").Error);
    }

    private static IEnumerable<string> ValuesOf(Frame frame) => frame.Nodes.Select(node => node.State.Value);
}
