using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Advice;

/// <summary>A reader who breaks an essential rule of chapters 00 to 04 sees an experiment go wrong.</summary>
[Trait("Runs", "InFull")]
public sealed class FoundationRuleTests : IAsyncLifetime
{
    private const string Carts =
        "messages store-run end-of-a-race two-writers retry-scenario draw-retries versioned-cart versioned versioned-run";

    private const string Payments = "simulate world-run naive buy-run retry-loop key-check naive-run retry-run key-table";
    private const string Stores = "messages replica local-store draw majority-store";
    private const string Sale = $"{Stores} sale draw-sales serve-run";
    private const string Atms = $"{Stores} atms money-table";
    private const string Cards = "system replica ask-all replay draw shop fast";
    private const string Sessions = "database replay first-run session";
    private const string Regions = "database region eventual-region causal-region";
    private const string Laptop = $"{Regions} people ship ship-eventual ship-causal";

    private readonly Session _session = new();

    public ValueTask InitializeAsync() => _session.InitializeAsync();

    public ValueTask DisposeAsync() => _session.DisposeAsync();

    [Theory]
    [InlineData(" && copy.Version > held.Version", "", "Invariant broken")]
    [InlineData("held.Version + 1", "1", "sees 1 book, then 1 book")]
    [InlineData("node.SetTimer(1.Seconds, held);", "", "sees nothing, then nothing")]
    public Task StartHere(string find, string replace, string result) =>
        AssertEditShowsAsync("00-start-here", Carts, find, replace, result);

    [Theory]
    [InlineData(Payments, "processedKeys.Add(key)", "true", "Retries and key +0 +0 +51")]
    [InlineData(Payments, "Key\", orderId)", "Key\", $\"{shop.Now}\")", "Retries and key +0 +0 +51")]
    [InlineData(Payments, "retry <= 5", "retry <= 0", "Retries and key +95 +49")]
    [InlineData(Payments, "return PaymentResult.Unknown;", "return PaymentResult.Declined;", "Retries and key +95 +49")]
    [InlineData("address-book move-chart", "expiresAt = shop.Now;", "{ }", "evict: 4 lookups.*lowest 0 at 57 s")]
    [InlineData("sign webhooks forged-webhook", "ComputeMac(text), mac)", "mac, mac)", "(?s)^(?!.*Invariant holds).*Invariant broken")]
    [InlineData("sign mac eve-run", " && seenNonces.Add(nonce)", "", "nonce +nothing +20 EUR to Bob, and")]
    [InlineData("sign mac eve-run", "IsAuthentic(order, mac) &&", "", "nonce +20 EUR to Eve")]
    public Task Fallacies(string cells, string find, string replace, string result) =>
        AssertEditShowsAsync("01-fallacies", cells, find, replace, result);

    [Theory]
    [InlineData($"{Stores} majority-run", "pending.Count / 2 + 1", "1", "Invariant broken")]
    [InlineData(Sale, ".Max()!", ".First()", "30% fail, 9.9 s stale")]
    [InlineData(Sale, "AskMajority<string>(", "app.Call(app.Home, ", "30% fail, 0.01 s stale")]
    [InlineData(Atms, "node.Send(city, new Put(held));", "{ }", "20 or 100 or 30")]
    [InlineData(Atms, "put.Copy.CompareTo(held) > 0", "true", "AP +Ann gets 80 euros, and Bob gets 70 euros +(?!30\n| )")]
    [InlineData(Sale, "pending.Count / 2 + 1", "pending.Count", "100% fail")]
    public Task Cap(string cells, string find, string replace, string result) =>
        AssertEditShowsAsync("02-cap", cells, find, replace, result);

    [Fact]
    public async Task Cap_WithoutTheTieBreak_ShowsTwoBalancesForSimultaneousWithdrawals()
    {
        await RunEditedAsync("02-cap", Atms, "string.CompareOrdinal(Value, other.Value)", "0");

        Assert.Contains("20 or 30", await RunEditedAsync("02-cap", "money-table", "after: 1.", "after: 0."));
    }

    [Theory]
    [InlineData("both-wait", "responses.MaxBy(copy => copy.Version)", "responses.First()", "sees “active”")]
    [InlineData("both-wait", "waitFor: r", "waitFor: 1", "order is approved")]
    [InlineData("read-twice repaired", "await WriteCard(app, newest", "_ = WriteCard(app, newest", "and then “active”")]
    [InlineData("read-twice repaired", "newest, w: 2", "newest, w: 1", "and then “active”")]
    [InlineData("reactivate next-version", "newest.Version / 10 + 1", "1", "order is approved")]
    [InlineData("reactivate next-version two-writers", " + writerId", "", "Tokyo +active v10")]
    [InlineData("reactivate next-version two-writers", "writerId: 3", "writerId: 7", "Tokyo +active v17")]
    [InlineData("reactivate next-version two-writers", " && copy.Version > held.Version", "", "Frankfurt +active v13")]
    public Task Pacelc(string cells, string find, string replace, string result) =>
        AssertEditShowsAsync("03-pacelc", $"{Cards} {cells}", find, replace, result);

    [Theory]
    [InlineData($"{Sessions} with-token", "RaiseToken(saved.Position);", "", "Ann sees Elm St")]
    [InlineData($"{Sessions} with-token", "copy.Position < Token", "false", "Ann sees Elm St")]
    [InlineData($"{Sessions} two-loads", "RaiseToken(copy.Position);", "", "Oak St, then Elm St")]
    [InlineData($"{Sessions} late-response", "Math.Max(Token, position)", "position", "shows Oak Rd")]
    [InlineData(Laptop, "DependsOn = [.. AppliedIds]", "DependsOn = []", "goes to Elm St")]
    [InlineData(Laptop, "update.DependsOn.All(AppliedIds.Contains)", "true", "goes to Elm St")]
    [InlineData($"{Regions} fast-clock", "Stamp = AppliedIds.Count", "", "Causal +Oak Rd, ship")]
    public Task ConsistencyModels(string cells, string find, string replace, string result) =>
        AssertEditShowsAsync("04-consistency-models", cells, find, replace, result);

    private async Task AssertEditShowsAsync(string chapter, string cellIds, string find, string replace, string result)
    {
        var unedited = CellsOf(chapter, cellIds)[^1].Bundles().Last().Text;

        var edited = await RunEditedAsync(chapter, cellIds, find, replace);

        Assert.DoesNotMatch(result, unedited);
        Assert.Matches(result, edited);
    }

    // Cells without an output are compiled together, which is faster.
    private async Task<string?> RunEditedAsync(string chapter, string cellIds, string find, string replace)
    {
        var cells = CellsOf(chapter, cellIds);
        Assert.Single(cells, cell => cell.Source.Contains(find, StringComparison.Ordinal));
        var (declarations, result) = ("", default(string));
        foreach (var cell in cells)
        {
            var source = cell.Source.Replace(find, replace, StringComparison.Ordinal);
            if (cell.Outputs.IsEmpty)
            {
                declarations += source + "\n";
                continue;
            }

            await _session.RunAsync(declarations);
            (declarations, result) = ("", await _session.RunAsync(source));
        }

        return result;
    }

    private static List<Cell> CellsOf(string chapter, string cellIds)
    {
        var cells = Book.Load($"{chapter}.ipynb").Cells;
        return [.. cellIds.Split(' ').Select(id => cells.Single(cell => cell.Id == id))];
    }

    private sealed class Session() : ReaderSession("00-start-here.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup");
    }
}
