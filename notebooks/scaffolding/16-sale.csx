// SQLite behind a service, a checkout's connection to it, and their messages.
record Book(long Id, long Stock, long Version)
{
    public override string ToString() => $"{Stock} left, v{Version}";
}

record Update(FormattableString Sql)
{
    public override string ToString() =>
        Sql.GetArguments() is [var stock, _, _, var old] ? $"save {stock} if v{old}" : "UPDATE";
}

class Db(Caller app)
{
    public Task<Book> LoadBook(CancellationToken cancellationToken) =>
        app.Call<Book>("Database", "SELECT", cancellationToken);
    public async Task<int> Execute(FormattableString sql, CancellationToken cancellationToken) =>
        await app.Call("Database", new Update(sql), null, cancellationToken) is "1 row" ? 1 : 0;
    public Task BackOff(int attempt, CancellationToken cancellationToken) =>
        app.Delay(app.Random.Next(10 << attempt).Milliseconds, cancellationToken);
}

Worker CreateBooksTable(int copies) => Worker.Start($"""
    CREATE TABLE Books (Id INTEGER PRIMARY KEY, Stock INTEGER, Version INTEGER);
    INSERT INTO Books VALUES (1, {copies}, 1);
    """);

void BookDatabase(Service db, Worker sqlite)
{
    var book = SelectBook();
    db.Map("SELECT", () => book);
    db.Map((Update update) =>
    {
        var rowsAffected = sqlite.Execute(update.Sql);
        if (rowsAffected == 0)
            return "0 rows";
        book = SelectBook();
        return "1 row";
    });
    db.Show(() => book);

    Book SelectBook() => new(Id: 1,
        sqlite.ExecuteScalar<long>($"SELECT Stock FROM Books"),
        sqlite.ExecuteScalar<long>($"SELECT Version FROM Books"));
}

// Counts a sale's results, and draws a race or a whole rush with its explanation.
int Count(Simulation sim, string result) => sim.Clients.Count(client => client.Result == result);
// A customer who timed out may or may not have taken a copy.
bool MatchesSales(Simulation sim, long taken) =>
    taken >= Count(sim, "bought") && taken <= Count(sim, "bought") + Count(sim, "times out");
string StockOf(StateChange change) => change.State.Value!.Split(' ')[0];
string DescribeSale(Simulation sim) => $"{Count(sim, "bought")} of {sim.Clients.Count} bought, "
    + (Count(sim, "times out") is > 0 and var unsure ? $"{unsure} can't tell, " : "")
    + $"and the stock went from {StockOf(sim.Trace.States[0])} to {StockOf(sim.Trace.States[^1])}";

Story[] raceStories =
[
    new Story("2 of 2 bought, * 3 to 1", "Bob retries, both buy, and the stock goes from 3 to 1")
        .Then("Database → Bob: 0 rows", "Ann saved first, so the row is no longer at v1.")
        .Then("Bob → Database: save 1 if v2", "Bob has read again, so he subtracts from 2."),
    new Story("2 of 2 bought, * 3 to 2", "Both buy, but the stock ends at 2 instead of 1")
        .Then("Database → Bob: 2 left, v2", "Bob reads again, but takes only the version.")
        .Harm("Bob → Database: save 2 if v2", "Bob didn't recompute, so he erases Ann's sale."),
];

List<TraceEvent> FindConflicts(Simulation sim) =>
    [.. sim.Trace.Events.Where(e => e is { Kind: TraceKind.Send, Message.Body: "0 rows" })];

Diagram DrawRace(Simulation sim) => Lifelines.Of(sim.Trace, DescribeSale(sim), new()
{
    Stories = raceStories,
    Explain = e => e is { Kind: TraceKind.Drop, Message: { Body: "1 row", To: var who } }
        ? $"The UPDATE has taken a copy, but {who} never hears that." : null,
    Routine = message => message.Body is "SELECT",
    Refused = e => FindConflicts(sim).Exists(reply => reply.Cause == e.Id) ? "conflict" : null,
});

Picture DrawRush(Simulation sim)
{
    var (copies, sold) = (int.Parse(StockOf(sim.Trace.States[0])), Count(sim, "bought"));
    var results = sim.Clients.Select(client => client.Result).Order()
        .Select((result, i) => result is "bought" && i >= copies ? "oversold" : result).ToList();
    var most = FindConflicts(sim).CountBy(e => e.Message!.To).Select(c => c.Value).Append(0).Max();
    ChartNote Tell(string kind, string text) => !results.Contains(kind) ? new("", 0)
        : new($"Another {results.Count(kind.Equals)} {text}", results.IndexOf(kind), "Customers");
    var kinds = results.Prepend("copy").Distinct().Select(kind => (kind, kind switch
    {
        "copy" => Palette.Demand, "bought" => Palette.Success, "sold out" => Palette.Neutral,
        "oversold" => Palette.Harm, _ => Palette.Waiting,
    }));
    return DotChart.OfUnits($"The shop sells {sold} of its {copies} copies, "
                + $"and its stock says {StockOf(sim.Trace.States[^1])}",
            [.. kinds], ("Copies", Enumerable.Repeat("copy", copies)), ("Customers", results))
        .WithNotes(Tell("oversold", "pay for a copy that doesn't exist.") with { IsHarm = true },
            Tell("sold out", $"hear “sold out”, after at most {most} conflicts each."),
            Tell("gave up", $"give up after {most} conflicts each."));
}
