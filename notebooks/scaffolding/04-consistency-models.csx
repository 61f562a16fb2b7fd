// ---- Messages ----

/// <summary>Asks a primary to store a value.</summary>
record Write(string Value);

/// <summary>Asks a database for what it holds.</summary>
record Read;

/// <summary>A value, with the position of the write that stored it.</summary>
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} v{Version}";
}

/// <summary>A value, with the vector clock of the write that stored it.</summary>
record Row(string Value, VectorClock Clock)
{
    public override string ToString() => $"{Value} {Clock}";
}

// ---- The shop ----

/// <summary>Creates a simulation with a primary and two replicas that run the same code.</summary>
Simulation BuildShop(Action<Service> database)
{
    var sim = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 1.Seconds);
    foreach (var name in new[] { "Primary", "Replica A", "Replica B" })
        sim.AddDurableService(name, database);
    return sim;
}

/// <summary>Keeps a replica behind for longer than any round lasts.</summary>
void KeepBehind(Simulation sim, string primary, string replica) =>
    sim.Network.Link(primary, replica).Options = new() { Latency = 24.Hours };

/// <summary>Returns whether the player or the search has injected a fault into this run.</summary>
bool HasFault(Simulation sim) => sim.Faults.Schedule.Faults.Count > 0;

// ---- Rounds 1 and 2 ----

/// <summary>
/// Adds a primary, which passes each write on with the given function, and its replicas.
/// Returns a check of whether a user's page shows the address that the primary has saved.
/// </summary>
Func<Client, bool> AddDatabases(
    Simulation sim, string[] replicas, Func<Service, Copy, Task> replicate)
{
    // On another day, the log is longer, and the primary completes each address.
    var (position, postcode) = NetworkAttack.Vary((41, ""), (96, ", Berlin"));
    string? savedAddress = null;
    sim.Network.Options = new() { Latency = 5.Milliseconds };
    foreach (var name in replicas.Prepend("Primary"))
        sim.AddDurableService(name, StartDatabase);
    return user => user.Result == $"shows {savedAddress}";

    void StartDatabase(Service db)
    {
        var held = new Copy("Elm St", position);
        db.Map(async (Write write) =>
        {
            var saved = new Copy(write.Value + postcode, held.Version + 1);
            savedAddress = saved.Value;
            held = saved;
            await replicate(db, saved);
            return saved;
        });
        db.Map((Copy copy) =>
        {
            if (copy.Version > held.Version)
                held = copy;
        });
        db.Map((Read read) => held);
        db.Show(() => NodeState.Replica($"{held}"));
    }
}

/// <summary>Lists the databases that a run's faults strike.</summary>
List<string> ListStruck(Simulation sim)
{
    IEnumerable<string> StruckBy(Fault fault)
    {
        if (fault.Kind is FaultKind.Crash)
            return fault.Nodes;
        var databases = fault.Nodes.Concat(fault.Others).Intersect(sim.Trace.Nodes).ToList();

        // A copy that goes astray counts against its replica.
        var isBetweenDatabases = databases.Count == 2;
        return isBetweenDatabases ? databases.Except(["Primary"]) : databases;
    }

    return [.. sim.Faults.Schedule.Faults.SelectMany(each => StruckBy(each.Fault)).Distinct()];
}

/// <summary>Returns whether a read went to the primary although the replica was fresh.</summary>
bool ReadsPrimaryNeedlessly(Simulation sim)
{
    var messages = sim.Trace.Events.Select(each => each.Message).OfType<Message>().ToList();
    var wasStale = messages.Any(sent => sent is { From: "Replica", Body: Copy("Elm St", _) });
    return !wasStale && messages.Any(sent => sent is { To: "Primary", Body: Read });
}

/// <summary>Round 1's scenario and rules: Ann's server visits a primary and one replica.</summary>
void VisitProfile(Simulation sim, Func<Client, Task<string>> visit)
{
    var showsSaved = AddDatabases(sim, ["Replica"], (primary, copy) =>
    {
        primary.Send("Replica", copy);
        return Task.CompletedTask;
    });
    var ann = sim.AddUser("Ann's server", visit);

    bool AreOnlyCopiesStruck() => sim.Faults.Schedule.Faults
        .All(each => each.Fault is { Nodes: ["Primary"], Others: ["Replica"] });
    sim.Never("Ann's edit vanishes", () => ann.Result == "shows Elm St");
    sim.Eventually("Ann sees her new address", () => showsSaved(ann) || !AreOnlyCopiesStruck());
    sim.Eventually("the reload leaves the primary alone while the replica is up to date",
        () => HasFault(sim) || !ReadsPrimaryNeedlessly(sim));
    sim.RunFor(2.Minutes);
}

/// <summary>Round 1's goal, its faults and what a win teaches.</summary>
var reloadAttack = new AttackOptions
{
    Goal = "Make the reload show Ann her old address.",
    Faults = [FaultKind.Delay],
    Picture = new() { Order = ["Ann's server", "Primary", "Replica"] },
    Lessons =
    [
        (new Story("Ann's edit vanishes")
            .Then("Primary → Ann's server: Oak St v42", "The save is confirmed.")
            .Harm("Replica → Ann's server: Elm St v41", "The reload gets the old address."),
            "Nothing limits how far a replica can fall behind, so no pause is long enough."),
    ],
};

/// <summary>Where round 2's picture puts each server.</summary>
var stickyPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places =
    [
        new("Ann's server", 0, 1), new("Replica A", 1, 0), new("Replica B", 1, 2),
        new("Primary", 2, 1),
    ],
    Order = ["Replica A", "Ann's server", "Primary", "Replica B"],
};

/// <summary>The captions of a win in round 2, and what it teaches.</summary>
(Story, string)[] stickyLessons =
[
    (new Story("Ann's edit vanishes")
        .Then("Primary → Ann's server: Oak St v42")
        .Harm("Replica B → Ann's server: Elm St v41", "The fallback gets the old address."),
        "The guarantee depended on one replica, and the fallback didn't know that."),
];

// ---- Session tokens ----

/// <summary>Lets a story quote the event in which the network holds messages back.</summary>
const string HoldQuote = "The network holds back messages between *";

/// <summary>The captions of a visit. A picture uses the first story that fits its run.</summary>
Story[] visitStories =
[
    new Story("Ann's server shows Elm St", "Ann sees Elm St").Then("* so use this copy"),
    new Story("Ann's server shows Elm St", "Ann sees Elm St, although she has saved Oak St")
        .Then(HoldQuote)
        .Then("Primary → Ann's server: Oak St v42", "The save is confirmed.")
        .Harm("Replica * → Ann's server: Elm St v41", "The reload gets the old address.")
        .Then("Primary → Replica *: Oak St v42", "The new address gets there too late."),
    new Story("Ann's server shows Oak St", "Ann sees Oak St: her server skips the stale copy")
        .Then(HoldQuote)
        .Then("Primary → Ann's server: Oak St v42", "The save raises Ann's token to 42.")
        .Then("Replica * → Ann's server: Elm St v41", "v41 is older than her token.")
        .Then("Ann's server token 42 is ahead of 41*")
        .Then("Primary → Ann's server: Oak St v42", "So her server asks the primary."),
    new Story("Ann's server shows Oak St", "Ann sees Oak St: her server skips the stale copy")
        .Then("* is ahead of *"),
    new Story("*shows Oak St twice", "Bob sees Oak St twice: his server skips the stale copy")
        .Then(HoldQuote)
        .Then("Replica * → Bob's server: Oak St v42", "This read raises Bob's token to 42.")
        .Then("Replica * → Bob's server: Elm St v41", "v41 is older than his token.")
        .Then("Bob's server token 42 is ahead of 41*")
        .Then("Primary → Bob's server: Oak St v42", "So his server asks the primary."),
];

/// <summary>Draws a finished visit, without the databases that play no part in it.</summary>
Diagram DrawVisit(Simulation sim)
{
    var struck = sim.Faults.Schedule.Faults
        .SelectMany(each => each.Fault.Nodes.Concat(each.Fault.Others));
    var called = sim.Trace.Events
        .Where(each => each.Message is { Request: > 0 })
        .Select(each => each.Message!.To);
    var idle = sim.Trace.Nodes.Except(struck).Except(called).ToList();
    string[] order = ["Ann's server", "Primary", "Replica A", "Bob's server"];
    return Lifelines.Of(sim.Trace.Among(sim.Trace.Names.Except(idle)), sim.Outcome, new()
    {
        Stories = visitStories,
        Order = [.. order.Except(idle)],
    });
}

// ---- Rounds 3 and 4 ----

/// <summary>Says where the laptop went, for a picture's title and a game's outcome.</summary>
(string Title, string Label, OutcomeKind Kind) JudgeShipment(Client cleo) => cleo.Result switch
{
    "ships to Elm St" => ("The laptop goes to Elm St", "Elm St", OutcomeKind.Harm),
    "ships to Oak St" => ("The laptop goes to Oak St", "Oak St", OutcomeKind.Safe),
    _ => ("The laptop stays in the warehouse", "not shipped", OutcomeKind.Refused),
};

/// <summary>The map of an order. Names that share a place aren't in the same round.</summary>
MapPlace[] shipmentPlaces =
[
    new("Ann", 0, 1), new("Bob", 0, 1), new("Cleo", 2, 1),
    new("Replica A", 1, 0), new("Addresses", 1, 0),
    new("Orders", 1, 1), new("Phone", 1, 1),
    new("Replica B", 1, 2),
];

/// <summary>Draws the order after Ann's save, with only the messages that carry news.</summary>
Diagram DrawShipment(Simulation sim, string title, string[] lines, params Story[] stories)
{
    var trace = sim.Trace.Between(1.Seconds, 1.Hours).Where(each => !IsTokenNote(each));
    var active = trace.Events.Where(each => each.Message is not null).Select(each => each.Node);
    var notes = sim.Trace.Events.Where(each => IsTokenNote(each) && lines.Contains(each.Node));
    string[] shown = [.. lines.Union(active)];
    return Lifelines.Of(trace.Among(shown), title, new()
    {
        Stories = stories,
        Order = shown,
        OpensOnMap = true,
        Places = shipmentPlaces,
        Periods = [.. notes.Select(LabelToken)],
        Hide = message => message.Body is Read or "OK" || message.To == "Ann",
        ColorOf = value => value.StartsWith("Oak St") || value.StartsWith("ship") ? 1 : 0,
    });
}

/// <summary>Returns whether an event is the note that a Session writes about its token.</summary>
bool IsTokenNote(TraceEvent each) => each.Detail is string note && note.StartsWith("token ");

/// <summary>Turns a note with a token and a version into a label, as “token 0 → 42”.</summary>
LifelinePeriod LabelToken(TraceEvent note)
{
    var numbers = ((string)note.Detail!).Split(' ', ',')
        .Where(word => int.TryParse(word, out _))
        .Select(int.Parse)
        .DefaultIfEmpty()
        .ToList();
    return new(note.Node, note.At, note.At + 1.Hours, $"token {numbers[0]} → {numbers.Max()}");
}

/// <summary>What a win in round 3 teaches.</summary>
const string RoutingLesson = "Cleo saw Bob's decision, but not the address that he based it on.";

/// <summary>Draws round 3.</summary>
Diagram DrawRouting(Client cleo) => DrawShipment(cleo.Simulation, JudgeShipment(cleo).Title,
    ["Replica A", "Bob", "Orders", "Cleo", "Replica B"],
    new Story("*Elm St*")
        .Then("* → Bob: Oak St v42", "Bob sees the new address.")
        .Then("Orders → Cleo: ship", "Cleo sees his decision.")
        .Harm("* → Cleo: Elm St v41", "Her token allows the old address."),
    new Story("*Oak St").Then("* → Cleo: Oak St v42", "Cleo gets the new address."),
    new Story("*warehouse").Then("* → Bob: Elm St v41", "Bob sees the old address."));

/// <summary>Draws round 3 with causal sessions, and the tokens that travel with its data.</summary>
Diagram DrawCausalOrder(Client cleo) => DrawShipment(cleo.Simulation, JudgeShipment(cleo).Title,
    ["Replica A", "Bob", "Orders", "Cleo", "Replica B", "Addresses"],
    new Story("*Oak St")
        .Then("Bob → Orders: ship [Addresses:42]", "Bob adds his token.")
        .Then("Orders → Cleo: ship*Addresses:42*", "Cleo inherits it.")
        .Then("Replica B → Cleo: Elm St*", "41 is older than that.")
        .Then("Addresses → Cleo: Oak St*", "So Cleo asks the primary."));

/// <summary>What a win in round 4 teaches.</summary>
const string GoAheadLesson = "The go-ahead reached Cleo, but Ann's token didn't come with it.";

/// <summary>Draws round 4.</summary>
Diagram DrawGoAhead(Client cleo, bool isByPhone) => DrawShipment(
    cleo.Simulation, JudgeShipment(cleo).Title,
    ["Ann", isByPhone ? "Phone" : "Orders", "Cleo", "Replica B", "Addresses"],
    new Story("*Oak St")
        .Then("Orders → Cleo: ship*Addresses:42*", "The order carries Ann's token.")
        .Then("Replica * → Cleo: Elm St*", "41 is older than that.")
        .Then("Addresses → Cleo: Oak St*", "So Cleo asks the primary."),
    new Story("*Elm St")
        .Then("Orders → Cleo: ship [Orders:8]", "This “ship” depends on nothing.")
        .Harm("Replica * → Cleo: Elm St*", "So Cleo accepts the old address."),
    new Story("*Elm St")
        .Then("Phone → Cleo: Please ship it", "A phone call carries no token.")
        .Harm("Replica * → Cleo: Elm St*", "So Cleo accepts the old address."));

// ---- Histories ----

/// <summary>A write in a history, with times in milliseconds. It takes 5 by default.</summary>
Operation W(string who, string key, object value, double from, double? to = null) =>
    Operation.Write(who, key, value, from, to ?? from + 5);

/// <summary>A read in a history, with times in milliseconds. It takes 5 by default.</summary>
Operation R(string who, string key, object? value, double from, double? to = null) =>
    Operation.Read(who, key, value, from, to ?? from + 5);

/// <summary>Collects calls for the checkers, whose keys start as null instead of Elm St.</summary>
History ToHistory(Operation[] calls) => History.Of(calls.Select(call => call with
{
    Input = call.Input is "Elm St" ? null : call.Input,
    Output = call.Output is "Elm St" ? null : call.Output,
}));

/// <summary>Finds what a single copy couldn't have done, or returns null.</summary>
Violated? FindViolation(Operation[] calls) =>
    Linearizability.Check(ToHistory(calls), new RegisterModel()) as Violated;

/// <summary>Returns whether a single copy could have produced these calls.</summary>
bool IsLinearizable(params Operation[] calls) => FindViolation(calls) is null;

/// <summary>States the linearizability checker's verdict as a title.</summary>
string Judge(Operation[] calls) => FindViolation(calls) is { } violation
    ? $"Not linearizable: a single copy can't explain {violation.Blocked?.Process}'s read"
    : "Linearizable: a single copy could have done this";

/// <summary>Checks whether calls are linearizable, and draws them with the verdict.</summary>
Diagram CheckAndDraw(params Operation[] calls) =>
    HistoryDiagram.WithSingleCopy(ToHistory(calls), Judge(calls), initial: "Elm St");

/// <summary>Checks and draws calls, on a time axis that has a fixed end.</summary>
Diagram CheckAndDraw(Operation[] calls, TimeSpan until) =>
    HistoryDiagram.WithSingleCopy(ToHistory(calls), Judge(calls), until, initial: "Elm St");

/// <summary>What meeting the goal with overlapping calls teaches.</summary>
const string OverlapLesson =
    "Overlapping calls may take effect in either order, no matter which began first.";

// ---- The trade-off ----

/// <summary>A day's anomalies of each kind, and its mean wait for a read.</summary>
record Day(int Vanished, int WrongHouse, int StaleOnPhone, double WaitMs);

/// <summary>Charts the anomalies and the waits of one day under each model.</summary>
void PlotDays(params (string Model, Day Day)[] days)
{
    string[] models = [.. days.Select(each => each.Model)];
    int[] Measure(Func<Day, int> metric) => [.. days.Select(each => metric(each.Day))];
    var totals = Measure(day => day.StaleOnPhone + day.WrongHouse + day.Vanished);
    var waitsMs = Measure(day => (int)Math.Round(day.WaitMs));

    display(ColumnChart.Of($"Stronger models cut the anomalies from {totals[0]} to {totals[^1]}",
        new("anomalies"), "consistency model", models,
        [
            new("Bob sees the old address", Palette.Neutral, Measure(day => day.StaleOnPhone)),
            new("Cleo ships to the wrong house", Palette.Harm, Measure(day => day.WrongHouse)),
            new("Ann's edit vanishes", Palette.Waiting, Measure(day => day.Vanished)),
        ]));
    display(ColumnChart.Of($"They raise the wait for a read from {waitsMs[0]} to {waitsMs[^1]} ms",
        new("mean wait", "ms"), "consistency model", models,
        [new("Mean wait", Palette.Success, waitsMs)]));
}
