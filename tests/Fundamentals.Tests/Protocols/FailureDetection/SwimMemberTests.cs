using Fundamentals.FailureDetection;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.FailureDetection;

public sealed class SwimMemberTests
{
    private const int AtMost = 1_000;

    private static readonly TimeSpan Healed = 10.Seconds;

    /// <summary>Two turns of pings among six, the suspicion, and the rumour of it.</summary>
    private static readonly TimeSpan Settled = Healed + 20.Seconds;

    [Fact]
    public void Group_WhenFaultsAreOver_AgreesOnWhoIsAlive() =>
        Assert.Null(Seeds.FirstWrong(Sweep.Of(AtMost), seed => WhatIsHeldWrongly(seed, new SwimOptions())));

    [Fact]
    public void Group_WhoseMembersDoNotRefute_BuriesTheLiving()
    {
        var wrong = Seeds.FirstWrong(AtMost, seed => WhatIsHeldWrongly(seed, new SwimOptions { Refutes = false }));

        Assert.NotNull(wrong);
        TestContext.Current.SendDiagnosticMessage(wrong);
    }

    /// <summary>Das, Gupta and Motivala (DSN 2002), section 3.1: the expected time until the first member notices is e/(e - 1) periods.</summary>
    [Fact]
    public void Crash_InALargeGroup_IsNoticedAfterThePublishedTime()
    {
        var runs = Sweep.Of(2_000);

        var mean = Enumerable.Range(0, runs).AsParallel().Average(seed =>
        {
            var (simulation, members) = Group(40, (ulong)seed);
            simulation.RunUntil(1.9.Seconds);
            simulation.Faults.Crash("0");
            var periods = 0;
            for (; members.Skip(1).All(member => member["0"] == MemberHealth.Alive); periods++)
                simulation.RunFor(1.Seconds);
            return periods;
        });

        // The standard error is 0.02 with all runs, and 0.07 with a tenth of them.
        Assert.Equal(Math.E / (Math.E - 1), mean, 5 / Math.Sqrt(runs));
    }

    [Theory]
    [InlineData(3, 0, 0)]
    [InlineData(3, 4, 0)]
    [InlineData(10, 4, 9)]
    public void Pause_ShorterThanTheSuspicion_IsNoDeath(double pause, double suspectFor, int dead)
    {
        var (simulation, members) = Group(10, seed: 1, new SwimOptions { SuspicionTimeout = suspectFor.Seconds });
        simulation.RunUntil(1.9.Seconds);
        simulation.Faults.Pause("0");
        simulation.RunFor(pause.Seconds);
        var calledDead = members.Skip(1).Count(member => member["0"] == MemberHealth.Dead);
        simulation.Faults.Resume("0");
        simulation.RunFor(20.Seconds);

        if (suspectFor == 0)
            Assert.InRange(calledDead, 1, 9);
        else
            Assert.Equal(dead, calledDead);
        Assert.All(members.Skip(1), member => Assert.Equal(MemberHealth.Alive, member["0"]));
    }

    [Fact]
    public void Ping_WhoseWayIsCut_GoesThroughOthers()
    {
        var (simulation, members) = Group(5, seed: 1);
        simulation.Faults.Partition("0", "1");

        simulation.RunFor(1.Minutes);

        Assert.Equal((MemberHealth.Alive, MemberHealth.Alive), (members[0]["1"], members[1]["0"]));
    }

    /// <summary>The numbers are those of the tests of HashiCorp's memberlist.</summary>
    [Theory]
    [InlineData(5, 1000)]
    [InlineData(10, 1000)]
    [InlineData(50, 1698)]
    [InlineData(100, 2000)]
    [InlineData(500, 2698)]
    [InlineData(1000, 3000)]
    public void SuspicionTime_OfAGroup_IsMemberlists(int members, double thirdInMilliseconds) =>
        Assert.Equal(thirdInMilliseconds, SwimOptions.SuspicionTime(members, 1.Seconds, factor: 3).TotalMilliseconds / 3, 1.0);

    private static string? WhatIsHeldWrongly(ulong seed, SwimOptions options)
    {
        var (simulation, members) = Group(6, seed, options);
        simulation.Network.Options = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1), Loss = 0.1, Duplication = 0.05 };
        Nemesis.Generate(seed, simulation.Network.Names, new NemesisOptions
        {
            Duration = Healed,
            MaxFaultDuration = 6.Seconds,
            LoseMemory = 0.5,
            MaxDuplicateDelay = 5.Seconds,
        }).Install(simulation);
        simulation.At(Healed, () =>
        {
            simulation.Network.Options = new LinkOptions();
            simulation.Faults.Crash("5");
        });
        simulation.RunUntil(Settled);
        var wrong = from member in members.Take(5)
            from other in simulation.Network.Names
            where other != member.Peers.Me && member[other] != (other == "5" ? MemberHealth.Dead : MemberHealth.Alive)
            select $"{member.Peers.Me} holds {other} for {member[other]}";
        return wrong.FirstOrDefault();
    }

    /// <summary>A group; the list has the member that runs on each node now, also after it has lost its memory.</summary>
    private static (Simulation Simulation, SwimMember[] Members) Group(int size, ulong seed, SwimOptions? options = null)
    {
        var members = new SwimMember[size];
        var simulation = new Simulation(seed, new SimulationOptions { Trace = false });
        simulation.AddNodes([.. Enumerable.Range(0, size).Select(i => $"{i}")], peers => members[int.Parse(peers.Me)] = new SwimMember(peers, options));
        return (simulation, members);
    }
}
