void FailOverToWest(Simulation sim)
{
    const string Lamp = "Ann's lamp", Empty = "no orders";
    var (onEast1, onEast2, onWest) = (Empty, Empty, Empty);
    var (isEast1Silent, hasWestTakenOver) = (false, false);
    NodeState Describe(string held, bool isPrimary) =>
        NodeState.Replica(held) with { Role = isPrimary ? "primary" : "follower" };

    sim.Network.Options = new() { Latency = 10.Milliseconds };
    var ann = sim.AddUser("Ann", async ann => $"sees “{await ann.Call<string>("East 1", Lamp)}”");
    sim.AddDurableService("East 1", db =>
    {
        db.Map(Lamp, async () =>
        {
            onEast1 = Lamp;
            await await Task.WhenAny(db.Call("East 2", Lamp), db.Call("West", Lamp));
            return "Confirmed";
        });
        db.Map("alive?", () => "yes");
        db.Show(() => Describe(onEast1, isPrimary: true));
    });
    sim.AddDurableService("East 2", db =>
    {
        var followsWest = false;
        db.Map(Lamp, () =>
        {
            onEast2 = followsWest ? throw new UnavailableException("West is taking over.") : Lamp;
        });
        db.Map("your log?", () =>
        {
            followsWest = true;
            return onEast2;
        });
        db.Show(() => Describe(onEast2, isPrimary: false));
    });
    sim.AddDurableService("West", db =>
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
        db.Show(() => Describe(onWest, hasWestTakenOver));
    });
    sim.Never("the new primary lacks a confirmed order",
        () => ann.Result == "sees “Confirmed”" && hasWestTakenOver && onWest != Lamp);
    bool MayMissEast2() => sim.Faults.Schedule.Faults.Any(each =>
        each.Fault.Nodes.Concat(each.Fault.Others).Contains("East 2")
        || each.Fault is { Nodes: ["West"], Others: [] });
    sim.Eventually("West replaces a silent primary",
        () => hasWestTakenOver || !isEast1Silent || MayMissEast2());
    sim.RunFor(10.Seconds);
}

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

NetworkAttack.Run(FailOverToWest, new()
{
    Goal = "Let Ann see “Confirmed”, and then lose her order.",
    Faults = [FaultKind.Partition],
    Outages = Outages.Permanent,
    Spared = ["Ann"],
    Picture = new()
    {
        OpensOnMap = true,
        Places = [new("Ann", 0, 0), new("East 1", 1, 0), new("East 2", 1, 2), new("West", 2, 1)],
    },
    Lessons =
    [
        (new Story("The new primary lacks*")
            .Then("East 1 → Ann: Confirmed", "East 2 has the second copy.")
            .Harm("West takes over", "West can reach neither copy."),
            "Both copies were on the wrong side."),
        (new Story("Ann sees*")
            .Then("East 2 → West: Ann's lamp", "West fetches the order from East 2.")
            .Then("West takes over"),
            "West takes over, but it catches up first. You can cut another link."),
    ],
});
