using Fundamentals.Exercises.Challenges;

namespace Fundamentals.Exercises.Tests.Challenges.Raft;

public sealed class ClusterReportTests
{
    [Fact]
    public void Describe_CrashedLeaderAndPausedFollower_MarksBoth()
    {
        var (leader, follower) = ("", "");
        var scenario = RaftScenario.Directed("Faults", servers: 3, seeds: 1, cluster =>
        {
            leader = cluster.CommitMany(cluster.All, count: 20);
            follower = cluster.Others(leader)[0];
            cluster.Faults.Crash(leader);
            cluster.Faults.Pause(follower);
        });

        var lines = TestRun.Execute(scenario, scenario.Generate(1), Designs.Create("textbook")).DescribeNodes!()
            .Split('\n');

        const string State = "term 1, log terms [1×20], lastApplied 20";
        Assert.Contains($"{leader}: down (before it crashed: leader of {State})", lines);
        Assert.Contains($"{follower}: {State} (paused)", lines);
    }
}
