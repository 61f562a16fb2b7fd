using Fundamentals.Exercises.Checking;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 1.1: a payment service that charges once, however often it is asked.</summary>
internal static class ChargeOnce
{
    public static Exercise<Func<Func<Charge, string>, IStateMachine>, PaymentWorld, Finding> Make() => new(
        "1.1",
        "Charge exactly once",
        nudge: "The service can't prevent duplicate requests. How can it recognize one? And what response does a "
            + "client need when it retries because the first response was lost?",
        idea: "Store receipts by idempotency key in a Dictionary<string, string>. If the key is new, call pay and "
            + "store the receipt. Either way, reply with the stored receipt.",
        nearly: "class PaymentService(Func<Charge, string> pay) : IStateMachine { Dictionary<string, string> receipts = []; public void Receive(INode node, Message message) { var charge = (Charge)message.Body; if (!receipts.ContainsKey(charge.Key)) receipts[charge.Key] = pay(charge); node.Reply(message, receipts[charge.Key]); } }")
    {
        Cases = PaymentWorld.All(),
        Ask = (answer, world, _) => new PaymentRun(world).Of(answer),
        Right = _ => new Finding(PaymentRun.Expected),
        WhenSolved = "Your service is idempotent: despite lost messages, duplicates and retries, each purchase is "
            + "charged once. Chapter 12 makes this survive a crash that wipes the service's memory.",
    };
}

/// <summary>A request to charge a card, as clients of exercise 1.1 send it.</summary>
/// <param name="Key">The idempotency key: new for each purchase, and the same whenever that purchase is tried again.</param>
/// <param name="Card">Whose card.</param>
/// <param name="Cents">How much, positive.</param>
public sealed record Charge(string Key, string Card, int Cents);

/// <summary>What is tried on a payment service: who buys what, and what is broken meanwhile.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Purchases">For each client what it buys, one after the other.</param>
internal sealed record PaymentWorld(ulong Seed, IReadOnlyList<IReadOnlyList<Charge>> Purchases)
{
    private static readonly string[] Cards = ["ann", "bob", "eve"];

    /// <summary>Gets which part of the messages gets lost, and which arrives twice.</summary>
    public (double Lost, double Twice) Chances { get; init; }

    /// <summary>Gets a value indicating whether clients ask once more when they have their receipt, as one who clicks twice.</summary>
    public bool AsksAgain { get; init; }

    /// <summary>Gets a value indicating whether whoever asks once more has changed card and amount meanwhile.</summary>
    public bool ChangesItsMind { get; init; }

    /// <summary>Gets a value indicating whether clients ask for their first purchase once more at the end.</summary>
    public bool AsksLate { get; init; }

    /// <summary>Gets a value indicating whether two clients ask for one purchase.</summary>
    public bool IsShared => Purchases.SelectMany(purchases => purchases).GroupBy(charge => charge.Key, StringComparer.Ordinal).Any(key => key.Count() > 1);

    /// <summary>Gets a value indicating whether the service's machine crashes, and comes back with what it knew.</summary>
    public bool Crashes { get; init; }

    public LinkOptions Link => new() { Latency = Latency.Exponential(TimeSpan.FromMilliseconds(10)), Loss = Chances.Lost, Duplication = Chances.Twice };

    public static IEnumerable<PaymentWorld> All()
    {
        yield return new(1, Plan(1, clients: 1, each: 1));
        yield return new(2, Plan(2, clients: 1, each: 3)) { Chances = (0, 1) };
        yield return new(3, Plan(3, clients: 1, each: 2)) { AsksAgain = true };
        yield return new(4, [[new("k1", "ann", 500), new("k2", "ann", 500)]]);
        yield return new(5, Plan(5, clients: 1, each: 4)) { Chances = (0.5, 0) };
        for (ulong seed = 6; seed < 66; seed++)
        {
            yield return new(seed, Plan(seed, clients: 3, each: 4))
            {
                Chances = (0.1 * (seed % 4), 0.1 * (seed % 3)),
                AsksAgain = seed % 2 == 0,
                Crashes = seed % 5 == 0,
            };
        }

        yield return new(66, Plan(66, clients: 1, each: 2)) { AsksAgain = true, ChangesItsMind = true };
        yield return new(67, [[new("k1", "ann", 500)], [new("k1", "ann", 500)]]);
        yield return new(68, Plan(68, clients: 1, each: 200)) { AsksLate = true };
    }

    public override string ToString() =>
        $"seed {Seed}: {Purchases.Count} client{(Purchases.Count == 1 ? " buys" : "s buy")} {Purchases[0].Count} time{(Purchases[0].Count == 1 ? "" : "s")}{(Purchases.Count == 1 ? "" : " each")}; "
        + $"{Chances.Lost * 100:0}% of messages are lost and {Chances.Twice * 100:0}% are duplicated; clients retry after a 100 ms timeout"
        + (IsShared ? "; both use the same key" : "") + (AsksAgain ? ", and repeat each successful request once" : "")
        + (ChangesItsMind ? ", with the same key but a different card and amount" : "") + (AsksLate ? "; five minutes after the last purchase, the first one is requested again" : "")
        + (Crashes ? "; the service is down for half a second but keeps its state" : "");

    private static List<IReadOnlyList<Charge>> Plan(ulong seed, int clients, int each)
    {
        // Few cards and prices, so that some purchases differ in their key only.
        var random = new RandomStream(seed, "purchases");
        return [.. Enumerable.Range(0, clients).Select(client => (IReadOnlyList<Charge>)[.. Enumerable.Range(0, each).Select(number =>
            new Charge($"k{random.Next(1000)}-{(client * each) + number}", Cards[client], 100 * (1 + random.Next(3))))])];
    }
}
