/// <summary>
/// The opening game. East 1 confirms Ann's order once a follower has it, and West takes over if
/// East 1 is silent.
/// </summary>
void FailOverToWest(Simulation sim)
{
    const string Lamp = "Ann's lamp";
    const string Empty = "no orders";
    var onEast1 = Empty;
    var onEast2 = Empty;
    var onWest = Empty;
    var isEast1Silent = false;
    var hasWestTakenOver = false;

    sim.Network.Options = new() { Latency = 10.Milliseconds };
    var ann = sim.AddUser("Ann", async ann => $"sees “{await ann.Call<string>("East 1", Lamp)}”");
    sim.AddDurableService("East 1", East1);
    sim.AddDurableService("East 2", East2);
    sim.AddDurableService("West", West);
    sim.Never("the new primary lacks a confirmed order",
        () => ann.Result == "sees “Confirmed”" && hasWestTakenOver && onWest != Lamp);
    sim.Eventually("West replaces a silent primary",
        () => hasWestTakenOver || !isEast1Silent || MayWestMissEast2(sim));
    sim.RunFor(10.Seconds);

    void East1(Service db)
    {
        db.Map(Lamp, async () =>
        {
            onEast1 = Lamp;
            await await Task.WhenAny(db.Call("East 2", Lamp), db.Call("West", Lamp));
            return "Confirmed";
        });
        db.Map("alive?", () => "yes");
        db.Show(() => DescribeReplica(onEast1, isPrimary: true));
    }

    void East2(Service db)
    {
        var followsWest = false;
        db.Map(Lamp, () =>
        {
            if (followsWest)
                throw new UnavailableException("West is taking over.");
            onEast2 = Lamp;
        });
        db.Map("your log?", () =>
        {
            followsWest = true;
            return onEast2;
        });
        db.Show(() => DescribeReplica(onEast2, isPrimary: false));
    }

    void West(Service db)
    {
        db.Map(Lamp, () => { onWest = Lamp; });
        db.OnStart(async () =>
        {
            await db.Delay(100.Milliseconds);
            isEast1Silent = await TryAsk(db, "East 1", "alive?") is null;
            if (!isEast1Silent)
                return;
            if (await TryAsk(db, "East 2", "your log?") == Lamp)
                onWest = Lamp;
            hasWestTakenOver = true;
            db.Note("takes over");
        });
        db.Show(() => DescribeReplica(onWest, hasWestTakenOver));
    }
}

/// <summary>Calls a replica, and returns its response, or null if the call fails.</summary>
async Task<string?> TryAsk(Service db, string replica, string question)
{
    try
    {
        return await db.Call<string>(replica, question, timeout: 100.Milliseconds);
    }
    catch (Exception error) when (error.IsFailedCall())
    {
        return null;
    }
}

/// <summary>Says whether any fault of the run could keep West from reaching East 2.</summary>
bool MayWestMissEast2(Simulation sim) => sim.Faults.Schedule.Faults.Any(scheduled =>
{
    var fault = scheduled.Fault;
    var involvesEast2 = fault.Nodes.Concat(fault.Others).Contains("East 2");
    var hitsAllOfWest = fault is { Nodes: ["West"], Others: [] };
    return involvesEast2 || hitsAllOfWest;
});

/// <summary>Tells the pictures what a replica holds, and whether it's the primary.</summary>
NodeState DescribeReplica(string held, bool isPrimary) =>
    NodeState.Replica(held) with { Role = isPrimary ? "primary" : "follower" };

/// <summary>The map of the opening game.</summary>
var failoverPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places = [new("Ann", 0, 0), new("East 1", 1, 0), new("East 2", 1, 2), new("West", 2, 1)],
};

/// <summary>The captions and the lesson for each way in which the opening game can end.</summary>
(Story, string)[] failoverLessons =
[
    (new Story("The new primary lacks*")
        .Then("East 1 → Ann: Confirmed", "East 2 has the second copy.")
        .Harm("West takes over", "West can reach neither copy."),
        "Both copies were on the wrong side."),
    (new Story("Ann sees*")
        .Then("East 2 → West: Ann's lamp", "West fetches the order from East 2.")
        .Then("West takes over"),
        "West takes over, but it catches up first. You can cut another link."),
];

NetworkAttack.Run(FailOverToWest, new()
{
    Goal = "Let Ann see “Confirmed”, and then lose her order.",
    Faults = [FaultKind.Partition],
    Outages = Outages.Permanent,
    Spared = ["Ann"],
    Picture = failoverPicture,
    Lessons = failoverLessons,
});
