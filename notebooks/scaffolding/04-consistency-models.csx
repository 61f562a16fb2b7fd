record Write(string Value);
record Read;
record Copy(string Value, int Version)
{
    public override string ToString() => $"{Value} v{Version}";

    // The rest of this cell only keeps saved answers compiling, if they use these other names.
    public Copy(string Address, long Position) : this(Value: Address, Version: (int)Position) { }
    public string Address { get => Value; init => Value = value; }
    public int Position { get => Version; init => Version = value; }
}

record Row(string Value, VectorClock Clock)
{
    public override string ToString() => $"{Value} {Clock}";
}

record Save(string Address);
record Load;

// The databases of rounds 1 and 2, which differ in how the primary passes a write on.
// Returns what tells whether a page shows the address that the primary has saved.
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

bool HasFault(Simulation sim) => sim.Faults.Schedule.Faults.Count > 0;

// Lists the databases that a run's faults strike. A copy that goes astray counts as its replica's.
List<string> ListStruck(Simulation sim)
{
    IEnumerable<string> StruckBy(Fault fault)
    {
        if (fault.Kind is FaultKind.Crash)
            return fault.Nodes;
        var names = fault.Nodes.Concat(fault.Others).Intersect(sim.Trace.Nodes).ToList();
        return names.Count == 2 ? names.Except(["Primary"]) : names;
    }
    return [.. sim.Faults.Schedule.Faults.SelectMany(each => StruckBy(each.Fault)).Distinct()];
}

bool ReadsPrimaryNeedlessly(Simulation sim)
{
    var messages = sim.Trace.Events.Select(each => each.Message).OfType<Message>().ToList();
    var wasStale = messages.Any(m => m is { From: "Replica", Body: Copy { Value: "Elm St" } });
    return !wasStale && messages.Any(m => m is { To: "Primary", Body: Read });
}

void VisitProfile(Simulation sim, Func<Client, Task<string>> visit)
{
    var showsSaved = AddDatabases(sim, ["Replica"], (primary, copy) =>
    {
        primary.Send("Replica", copy);
        return Task.CompletedTask;
    });
    var ann = sim.AddUser("Ann's server", visit);
    sim.Never("Ann's edit vanishes", () => ann.Result == "shows Elm St");
    bool AreOnlyCopiesStruck() => sim.Faults.Schedule.Faults
        .All(each => each.Fault is { Nodes: ["Primary"], Others: ["Replica"] });
    sim.Eventually("Ann sees her new address", () => showsSaved(ann) || !AreOnlyCopiesStruck());
    sim.Eventually("the reload leaves the primary alone while the replica is up to date",
        () => HasFault(sim) || !ReadsPrimaryNeedlessly(sim));
    sim.RunFor(2.Minutes);
}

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

Simulation BuildShop(Action<Service> database)
{
    var sim = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 1.Seconds);
    foreach (var name in new[] { "Primary", "Replica A", "Replica B" })
        sim.AddDurableService(name, database);
    return sim;
}

// Keeps a replica behind for longer than any round lasts.
void KeepBehind(Simulation sim, string primary, string replica) =>
    sim.Network.Link(primary, replica).Options = new() { Latency = 24.Hours };

const string HoldQuote = "The network holds back messages between *";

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

Diagram DrawVisit(Simulation sim)
{
    var faulty = sim.Faults.Schedule.Faults.SelectMany(f => f.Fault.Nodes.Concat(f.Fault.Others));
    var idle = sim.Trace.Nodes.Where(node => !faulty.Contains(node)
        && !sim.Trace.Events.Any(e => e.Message is { Request: > 0 } call && call.To == node));
    return Lifelines.Of(sim.Trace.Among(sim.Trace.Names.Except(idle)), sim.Outcome, new()
    {
        Stories = visitStories,
        Order = [.. new[] { "Ann's server", "Primary", "Replica A", "Bob's server" }.Except(idle)],
    });
}

// Those that share a place aren't in the same round.
MapPlace[] shipmentPlaces =
[
    new("Ann", 0, 1), new("Bob", 0, 1), new("Cleo", 2, 1),
    new("Replica A", 1, 0), new("Addresses", 1, 0),
    new("Orders", 1, 1), new("Phone", 1, 1),
    new("Replica B", 1, 2),
];

// Draws the order after Ann's save, with only the messages that carry news.
Diagram DrawShipment(Simulation sim, string title, string[] lines, params Story[] stories)
{
    bool IsToken(TraceEvent e) => e.Detail is string note && note.StartsWith("token ");
    LifelinePeriod ShowToken(TraceEvent e)
    {
        // The note names the session's token, and then the version that it has read.
        var numbers = $"{e.Detail}".Split(' ', ',').Where(word => int.TryParse(word, out _))
            .Select(int.Parse).DefaultIfEmpty().ToList();
        return new(e.Node, e.At, e.At + 1.Hours, $"token {numbers[0]} → {numbers.Max()}");
    }

    var trace = sim.Trace.Between(1.Seconds, 1.Hours).Where(e => !IsToken(e));
    var active = trace.Events.Where(e => e.Message is not null).Select(e => e.Node);
    string[] shown = [.. lines.Union(active)];
    return Lifelines.Of(trace.Among(shown), title, new()
    {
        Stories = stories,
        Order = shown,
        OpensOnMap = true,
        Places = shipmentPlaces,
        Periods = [.. sim.Trace.Events.Where(e => IsToken(e) && lines.Contains(e.Node))
            .Select(ShowToken)],
        Hide = message => message.Body is Read or "OK" || message.To == "Ann",
        ColorOf = value => value.StartsWith("Oak St") || value.StartsWith("ship") ? 1 : 0,
    });
}

(string Title, string Label, OutcomeKind Kind) JudgeShipment(Client cleo) => cleo.Result switch
{
    "ships to Elm St" => ("The laptop goes to Elm St", "Elm St", OutcomeKind.Harm),
    "ships to Oak St" => ("The laptop goes to Oak St", "Oak St", OutcomeKind.Safe),
    _ => ("The laptop stays in the warehouse", "not shipped", OutcomeKind.Refused),
};

Operation W(string who, string key, object value, double from, double? to = null) =>
    Operation.Write(who, key, value, from, to ?? from + 5);

Operation R(string who, string key, object? value, double from, double? to = null) =>
    Operation.Read(who, key, value, from, to ?? from + 5);

// The checkers expect a key to start as null, so that stands for the old address.
History ToHistory(Operation[] calls) => History.Of(calls.Select(call => call with
{
    Input = call.Input is "Elm St" ? null : call.Input,
    Output = call.Output is "Elm St" ? null : call.Output,
}));

Violated? FindViolation(Operation[] calls) =>
    Linearizability.Check(ToHistory(calls), new RegisterModel()) as Violated;

bool IsLinearizable(params Operation[] calls) => FindViolation(calls) is null;

string Judge(Operation[] calls) => FindViolation(calls) is { } violation
    ? $"Not linearizable: a single copy can't explain {violation.Blocked?.Process}'s read"
    : "Linearizable: a single copy could have done this";

Diagram CheckAndDraw(params Operation[] calls) =>
    HistoryDiagram.WithSingleCopy(ToHistory(calls), Judge(calls), initial: "Elm St");

Diagram CheckAndDraw(Operation[] calls, TimeSpan until) =>
    HistoryDiagram.WithSingleCopy(ToHistory(calls), Judge(calls), until, initial: "Elm St");

record Day(int Vanished, int WrongHouse, int StaleOnPhone, double WaitMs);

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
