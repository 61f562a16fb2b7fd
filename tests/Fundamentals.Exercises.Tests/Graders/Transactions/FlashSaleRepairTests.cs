using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Transactions;

public sealed class FlashSaleRepairTests() : RepairTests<Action<Service>>(Chapter16.RepairFlashSale, "doesn't have")
{
    private const string Wasted = "more copies are taken than bought", Unbacked = "without taking a copy";

    private protected override Dictionary<string, Action<Service>> Sound => new()
    {
        ["every order in the document"] = new Checkout().Start,
        ["saving each response and reading it back"] = SaveResponses,
        ["throwing after three conflicts"] = new Checkout { MaxAttempts = 3 }.Start,
    };

    private protected override Dictionary<string, (string, Action<Service>)> Tempting => new()
    {
        ["only checking the stock again"] = (Wasted, new Checkout { TagsKept = 0 }.Start),
        ["only the last order"] = (Wasted, new Checkout { TagsKept = 1 }.Start),
        ["the stock before the order"] = (Wasted, new Checkout { ChecksStockFirst = true }.Start),
        ["a key per request"] = (Wasted, new Checkout { KeyOf = (app, _) => $"{app.Random.Next(1_000_000)}" }.Start),
        ["a key per server"] = (Wasted, new Checkout { KeyOf = (app, order) => $"{app.Name} {order}" }.Start),
        ["one key for all"] = (Unbacked, new Checkout { KeyOf = (_, _) => "sold" }.Start),
        ["a conflict means bought"] = (Unbacked, new Checkout { AfterConflict = "bought" }.Start),
        ["a conflict means sold out"] = ("while a copy is left", new Checkout { AfterConflict = "sold out" }.Start),
        ["giving up without an error"] = ("to give up, throw", new Checkout { AfterConflict = "gave up" }.Start),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["from 1 to -1", "Send web 1: .*for Ann .* 1 to 0", "Send web 2: .*for Bob .* 0 to -1"],
        ["only the last order"] =
            ["Ann's order took a copy, but Ann heard “sold out”", "Send web 1", "Send web 2: .*v3, order 8”"],
        ["the stock before the order"] = ["Ann's order took a copy", "Send web 1", "Send web 2: .*order 7, order 8”"],
        ["a conflict means bought"] = ["from 2 to 1", "Send web 1", "Send web 2: .*Bob “bought” after a conflict"],
        ["a conflict means sold out"] = ["Bob heard “sold out”.* 1 left", "Send web 2"],
        ["giving up without an error"] = ["Bob's order .* “gave up”", "Send web 2"],
    };

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_KeepingOnlyRecentOrders_FailsInACrowd()
    {
        var result = Check(new Checkout { TagsKept = 100 }.Start);

        Assert.Contains(Wasted, result.Message);
        Assert.Contains("a crowd", result.Tried);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_SayingSoldOutAfterManyConflicts_FailsInACrowd()
    {
        var result = Check(new Checkout { MaxAttempts = 20, AfterLastAttempt = "sold out" }.Start);

        Assert.Contains("while a copy is left", result.Message);
        Assert.Contains("a crowd", result.Tried);
    }

    private static void SaveResponses(Service app) => app.Map(async (string order) =>
    {
        while (true)
        {
            var book = await app.Call<BookDocument>("store", "load");
            if (book.Tags.FirstOrDefault(tag => tag.Split(':')[0] == order) is { } entry)
                return entry.Split(':')[1];
            var response = book.Stock > 0 ? "bought" : "sold out";
            var next = book with { Stock = Math.Max(0, book.Stock - 1), Tags = [.. book.Tags, $"{order}:{response}"] };
            await app.Call("store", new SaveBook(next));
        }
    });

    /// <summary>The model answer. Setting a property changes one decision.</summary>
    private sealed class Checkout
    {
        public int TagsKept { get; init; } = int.MaxValue;

        public bool ChecksStockFirst { get; init; }

        public Func<Service, string, string> KeyOf { get; init; } = (_, order) => order;

        public string? AfterConflict { get; init; }

        public int MaxAttempts { get; init; } = int.MaxValue;

        public string? AfterLastAttempt { get; init; }

        public void Start(Service app) => app.Map((string order) => Buy(app, KeyOf(app, order)));

        private async Task<string> Buy(Service app, string key)
        {
            for (var attempt = 0; attempt < MaxAttempts; attempt++)
            {
                var book = await app.Call<BookDocument>("store", "load");
                if (ChecksStockFirst && book.Stock == 0)
                    return "sold out";
                if (book.Tags.Contains(key))
                    return "bought";
                if (book.Stock == 0)
                    return "sold out";
                var sold = book with { Stock = book.Stock - 1, Tags = [.. book.Tags.Append(key).TakeLast(TagsKept)] };
                var isSaved = await app.Call<bool>("store", new SaveBook(sold));
                if (isSaved)
                    return "bought";
                if (AfterConflict is not null)
                    return AfterConflict;
            }

            return AfterLastAttempt ?? throw new InvalidOperationException("Too many conflicts.");
        }
    }
}
