using System.Text.Json.Nodes;
using Fundamentals.Exercises.Challenges;
using Fundamentals.Exercises.Tests.Challenges.Raft;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Challenges.Debugger;

public sealed class FailureReplayTests : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Check_DuplicateId_ListsBothCallsAfterTheVerdict()
    {
        var result = CheckIds(node => new($"counter {node.Counter}"));

        const string Reaction = "It changes from “counter 0” to “counter 1” and sends NewId(Value: 1) to ann.";
        Assert.Equal(
            [
                $"paris receives NextId from ann. {Reaction}",
                "ann receives NewId(Value: 1) from paris.",
                $"tokyo receives NextId from ann. {Reaction}",
                "ann receives NewId(Value: 1) from tokyo.",
            ],
            Events(result));
        Assert.Matches("(?s)Violated: Uniqueness.*What led to it.*from tokyo. ← violation", result.ToString());
        Assert.Matches("(?s)Violated: Uniqueness.*What led to it.*<img ", ExerciseHtml.Of(result));
    }

    [Fact]
    public void Check_AVoteGivenTwice_ShowsTheLearnersOwnFieldsAndTheVoteThatChanged()
    {
        var result = Challenge4.Election.Check(Designs.Create("textbook", Bug.VotesTwice), _folder.Options);

        Assert.Contains(Events(result), text => text.Contains("otedFor from \""));
        Assert.Matches(@"ownFields.*otedFor", ExerciseHtml.Of(result));
    }

    [Fact]
    public void Check_CounterLostInACrash_ShowsTheCrashAndTheStateAfterTheRestart()
    {
        var result = Challenge1.Restarts.Check(
            (peers, _) => new Described(peers, node => new($"counter {node.Counter}"), step: 100), _folder.Options);

        Assert.Contains("paris crashes.", Events(result));
        Assert.Matches("paris restarts. It changes .* to “counter 0”", result.ToString());
        Assert.Contains(", down", result.Failure!.Storyboard!.AltText);
    }

    [Fact]
    public void Check_StaleVoteCounted_ShowsWhereItCameFromAndTheStateThatBrokeTheRule()
    {
        var result = Challenge4.Election.Check(Designs.Create("textbook", Bug.CountsStaleVotes), _folder.Options);

        var events = Events(result);
        Assert.Matches(@"receives \w+\(Term: 1, .* It becomes leader", events[^1]);
        Assert.Contains(events, text => text.Contains("timer fires. It moves to term 1"));
        Assert.Contains(events, text => text.Contains("timer fires. It moves to term 2"));
        Assert.Contains("leader, term 2", result.Failure!.Storyboard!.AltText);
    }

    [Fact]
    public void Check_PrematureCommit_KeepsTheDisputedEntryInView()
    {
        var result = Challenge4.Replication.Check(
            Designs.Create("textbook", Bug.CommitsOldTermByCounting), _folder.Options);

        var lastPanel = result.Failure!.Storyboard!.AltText.Split($"\n({Events(result).Count}) ")[1];
        Assert.Matches("paris: [^;]*entry 2 “[^”]*” of term 1.*oslo: [^;]*entry 2 “[^”]*” of term 2", lastPanel);
        Assert.Contains("applies entries 2 to 11", Events(result)[^1]);
    }

    [Fact]
    public void Check_LongRun_IsBoundedAndAccountsForEveryStep()
    {
        var result = Challenge4.Election.Check(Designs.Create("textbook", Bug.FixedElectionTimeout), _folder.Options);

        var data = JsonNode.Parse(result.Failure!.Replay!.Json!)!;
        var steps = data["steps"]!.AsArray();
        Assert.Equal(StepSelection.MaxShownSteps, steps.Count);
        Assert.Equal((int)data["totalSteps"]!, steps.Sum(step => 1 + (int)step!["skipped"]!));
        var keySteps = steps.Where(step => (bool)step!["isKey"]!);
        Assert.Equal(Events(result), keySteps.Select(step => (string)step!["text"]!));
    }

    [Fact]
    public void Check_HandlerThrows_ListsTheMessagesThatTheNodeHandledBefore()
    {
        var result = Challenge1.Uniqueness.Check(
            (peers, _) => new Counting(peers, step: (long.MaxValue / 3) + 1), _folder.Options);

        Assert.Equal("No exceptions", result.Failure!.Property);
        Assert.Equal(3, Events(result).Count(text => text.StartsWith("paris receives", StringComparison.Ordinal)));
    }

    [Fact]
    public void Check_NodeWithoutADescription_ListsTheEventsAndSaysHowToAddOne()
    {
        var result = Challenge1.Uniqueness.Check((peers, _) => new Counting(peers), _folder.Options);

        Assert.Contains("tokyo receives NextId from ann. It sends NewId(Value: 1) to ann.", Events(result));
        Assert.Contains("implement IHasState", result.ToString());
        Assert.Null(result.Failure!.Storyboard);
    }

    [Fact]
    public void Check_DescriptionThrows_KeepsTheVerdictAndNamesTheException()
    {
        var result = CheckIds(_ => throw new FormatException("oops"));

        Assert.Equal("paris and tokyo both issued 1", result.Got);
        Assert.Contains("Your DescribeState threw FormatException: oops", result.ToString());
    }

    [Fact]
    public void Check_DescriptionChangesTheNode_KeepsTheVerdictAndShowsNoState()
    {
        var result = CheckIds(node => new($"{node.Counter = -10}"));

        Assert.Equal("paris and tokyo both issued 1", result.Got);
        Assert.Contains("calling DescribeState changed the run", result.ToString());
    }

    [Fact]
    public void Check_PassingNode_IsNeverAskedForItsState()
    {
        var calls = 0;

        var result = Challenge1.Uniqueness.Check(
            (peers, _) => new Described(peers, _ => new($"{calls++}"), step: 100), _folder.Options);

        Assert.Equal((CheckStatus.Solved, 0), (result.Status, calls));
    }

    [Fact]
    public void Html_MarkupInAValue_StaysText()
    {
        var html = ExerciseHtml.Of(CheckIds(node => new($"'\"><script>&{node.Counter}")));

        Assert.DoesNotContain("<script", html);
        var data = JsonNode.Parse(html.Split("data-replay='")[1].Split('\'')[0])!;
        Assert.Contains("'\"><script>&1", data["states"]!.AsArray().Select(state => (string?)state!["value"]));
    }

    private static List<string> Events(CheckResult result) =>
        [.. result.Failure!.Replay!.Events.Select(key => key.Text)];

    private CheckResult CheckIds(Func<Counting, NodeState> describe) =>
        Challenge1.Uniqueness.Check((peers, _) => new Described(peers, describe), _folder.Options);

    // With a step above the cluster's size, the nodes' IDs never collide.
    private class Counting(Peers peers, long step = 1) : Protocol(peers)
    {
        private readonly int _rank = peers.Count(peer => string.CompareOrdinal(peer, peers.Me) < 0);

        public long Counter { get; set; }

        protected override void Receive(Message message) =>
            Reply(message, new Challenge1.NewId(checked(++Counter * step) + (_rank % step)));
    }

    private sealed class Described(Peers peers, Func<Counting, NodeState> describe, long step = 1)
        : Counting(peers, step), IHasState
    {
        public NodeState DescribeState() => describe(this);
    }
}
