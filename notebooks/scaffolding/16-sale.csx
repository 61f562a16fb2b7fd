/// <summary>The row of the book that is on sale.</summary>
record Book(long Id, long Stock, long Version)
{
    /// <summary>The stock before the sale, with which the pictures compare the result.</summary>
    public long InitialStock { get; init; }

    public override string ToString() => $"{Stock} left, v{Version}";
}

/// <summary>A request to the database to run one statement.</summary>
record Update(FormattableString Sql)
{
    public override string ToString() =>
        Sql.GetArguments() is [var stock, _, _, var oldVersion]
            ? $"save {stock} if v{oldVersion}"
            : "UPDATE";
}

/// <summary>A connection to a real SQLite database, in which every call is a round trip.</summary>
class Db(Caller app)
{
    /// <summary>Reads the stock and the version in one <c>SELECT</c>.</summary>
    public Task<Book> LoadBook(CancellationToken cancellationToken) =>
        app.Call<Book>("Database", "SELECT", cancellationToken);

    /// <summary>Runs a statement, and returns the number of rows that it affected.</summary>
    /// <remarks>The values in braces are sent as SQL parameters.</remarks>
    public async Task<int> Execute(FormattableString sql, CancellationToken cancellationToken)
    {
        var response = await app.Call("Database", new Update(sql), null, cancellationToken);
        return response is "1 row" ? 1 : 0;
    }

    /// <summary>Waits for a random time, whose limit doubles with each attempt.</summary>
    public Task BackOff(int attempt, CancellationToken cancellationToken) =>
        app.Delay(app.Random.Next(10 << attempt).Milliseconds, cancellationToken);
}

/// <summary>Creates a SQLite database with one book.</summary>
Worker CreateBooksTable(int copies) => Worker.Start($"""
    CREATE TABLE Books (Id INTEGER PRIMARY KEY, Stock INTEGER, Version INTEGER);
    INSERT INTO Books VALUES (1, {copies}, 1);
    """);

/// <summary>The service that a <see cref="Db"/> calls.</summary>
void BookDatabase(Service db, Worker sqlite)
{
    var initialStock = SelectStock();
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

    long SelectStock() => sqlite.ExecuteScalar<long>($"SELECT Stock FROM Books");
    long SelectVersion() => sqlite.ExecuteScalar<long>($"SELECT Version FROM Books");
    Book SelectBook() => new(Id: 1, SelectStock(), SelectVersion()) { InitialStock = initialStock };
}

/// <summary>Gets the book as it is at the end of a sale.</summary>
Book GetFinalBook(Simulation sim) => sim.StateOf<Book>("Database")!;

/// <summary>Counts the customers who got a result, such as "bought".</summary>
int Count(Simulation sim, string result) => sim.Clients.Count(client => client.Result == result);

/// <summary>Says whether the copies taken from the stock match what customers were told.</summary>
bool MatchesSales(Simulation sim, long taken)
{
    var bought = Count(sim, "bought");
    var unsure = Count(sim, "times out"); // Each of them may or may not have taken a copy.
    return taken >= bought && taken <= bought + unsure;
}

/// <summary>Sums up a sale in a sentence.</summary>
string DescribeSale(Simulation sim)
{
    var book = GetFinalBook(sim);
    var timeouts = Count(sim, "times out");
    var unsure = timeouts > 0 ? $"{timeouts} can't tell, " : "";
    return $"{Count(sim, "bought")} of {sim.Clients.Count} bought, {unsure}"
        + $"and the stock went from {book.InitialStock} to {book.Stock}";
}

/// <summary>The captions for each way in which Ann's and Bob's race can end.</summary>
Story[] raceStories =
[
    new Story("2 of 2 bought, * 3 to 1", "Bob retries, both buy, and the stock goes from 3 to 1")
        .Then("Database → Bob: 0 rows", "Ann saved first, so the row is no longer at v1.")
        .Then("Bob → Database: save 1 if v2", "Bob has read again, so he subtracts from 2."),
    new Story("2 of 2 bought, * 3 to 2", "Both buy, but the stock ends at 2 instead of 1")
        .Then("Database → Bob: 2 left, v2", "Bob reads again, but takes only the version.")
        .Harm("Bob → Database: save 2 if v2", "Bob didn't recompute, so he erases Ann's sale."),
];

/// <summary>Finds the database's responses to the updates that affected no row.</summary>
List<TraceEvent> FindConflicts(Simulation sim) =>
    [.. sim.Trace.Events.Where(e => e is { Kind: TraceKind.Send, Message.Body: "0 rows" })];

/// <summary>Draws the messages of a sale with a few customers.</summary>
Diagram DrawRace(Simulation sim)
{
    var conflicts = FindConflicts(sim);
    return Lifelines.Of(sim.Trace, DescribeSale(sim), new()
    {
        Stories = raceStories,
        Explain = ExplainLostResponse,
        Routine = message => message.Body is "SELECT",
        Refused = e => conflicts.Exists(response => response.Cause == e.Id) ? "conflict" : null,
    });

    static string? ExplainLostResponse(TraceEvent e) =>
        e is { Kind: TraceKind.Drop, Message: { Body: "1 row", To: var customer } }
            ? $"The UPDATE has taken a copy, but {customer} never hears that."
            : null;
}

/// <summary>Draws a sale with many customers, as one square for each copy and customer.</summary>
Picture DrawRush(Simulation sim)
{
    var book = GetFinalBook(sim);
    var copies = (int)book.InitialStock;
    var results = sim.Clients
        .Select(client => client.Result)
        .Order()
        .Select((result, index) => result is "bought" && index >= copies ? "oversold" : result)
        .ToList();
    var mostConflicts = FindConflicts(sim)
        .CountBy(response => response.Message!.To)
        .Select(customer => customer.Value)
        .DefaultIfEmpty(0)
        .Max();

    var title = $"The shop sells {Count(sim, "bought")} of its {copies} copies, "
        + $"and its stock says {book.Stock}";
    var legend = results.Prepend("copy").Distinct().Select(kind => (kind, ColorOf(kind)));
    var chart = DotChart.OfUnits(
        title, [.. legend], ("Copies", Enumerable.Repeat("copy", copies)), ("Customers", results));
    return chart.WithNotes(
        NoteOn("oversold", "pay for a copy that doesn't exist.") with { IsHarm = true },
        NoteOn("sold out", $"hear “sold out”, after at most {mostConflicts} conflicts each."),
        NoteOn("gave up", $"give up after {mostConflicts} conflicts each."));

    // A chart leaves out a note that has no text.
    ChartNote NoteOn(string kind, string text) => results.Contains(kind)
        ? new($"Another {results.Count(kind.Equals)} {text}", results.IndexOf(kind), "Customers")
        : new("", 0);

    static string ColorOf(string kind) => kind switch
    {
        "copy" => Palette.Demand,
        "bought" => Palette.Success,
        "sold out" => Palette.Neutral,
        "oversold" => Palette.Harm,
        _ => Palette.Waiting,
    };
}
