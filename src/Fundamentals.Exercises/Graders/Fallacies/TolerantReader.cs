using System.Globalization;
using System.Text.Json;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 1.3: reading two versions of a message.</summary>
internal static class TolerantReader
{
    private const string DroppedCent = "Your function truncates the amount or loses a cent to floating-point error: "
        + "as a double, 19.99 * 100 is slightly less than 1999. Read the amount as a decimal.";

    public static Exercise<Func<string, OrderPlaced?>, OrderMessage, OrderPlaced?> Make() => new(
        "1.3",
        "Tolerant reader",
        nudge: "Deserialize into one type that has the fields of both versions. What value does a missing field get, "
            + "and how can you distinguish it from an explicit 0?",
        idea: "Make every property nullable, so that missing fields are null. Unknown fields are ignored by default. "
            + "An order with a complete total is version 2, and an order with cents is version 1. Otherwise return "
            + "null. Invalid JSON throws JsonException. Read the amount as a decimal, and check that amount * 100 is "
            + "an integer.",
        nearly: "record Total(decimal? Amount, string? Currency); record Wire(int? Order, int? Cents, Total? Total); then JsonSerializer.Deserialize<Wire>(json, JsonSerializerOptions.Web) switch { { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } } => amount * 100 % 1 == 0 ? new(order, (int)(amount * 100), currency) : null, { Order: { } order, Cents: { } cents } => new(order, cents, \"EUR\"), _ => null }. Wrap it in a try block, and return null on JsonException or OverflowException.")
    {
        Cases = OrderMessage.All(),
        Ask = (answer, one, _) => answer(one.Json),
        Right = one => one.Meaning,
        Describe = one => $"json = {one.Json}",
        Write = order => order is null ? "null" : $"order {order.Order}, {order.Cents} cents, {order.Currency}",
        WhenSolved = "Your reader accepts both versions, ignores unknown fields and rejects incomplete messages, so "
            + "it is safe during a rolling deployment.",
        WhenWrong = "The result does not match the message.",
        // Whoever makes another mistake most often also rounds what is no whole number of cents.
        IsExtra = one => one.IsBeyondCents,
        Mistakes = Mistakes,
    };

    private static Mistake<OrderMessage, OrderPlaced?>[] Mistakes =>
    [
        new("Your function throws on a price that is too large for an int or has a fraction of a cent. Return null, "
            + "because a message that crashes its consumer can be redelivered forever.")
            { OnlyWhere = attempt => attempt.Threw && attempt.Case.IsBeyondCents },
        new("Your function falls back to cents when a complete total isn't a price that Cents can represent. That "
            + "guesses the price, and perhaps the currency. Return null.")
            { OnlyWhere = attempt => attempt.Case.IsBeyondCents && attempt.Is(attempt.Case.FirstVersion) },
        new("Your function treats a price of 0 as missing, but an order can be free. Check for null instead.")
            { OnlyWhere = attempt => attempt is { Error: null, Right.Cents: 0 } },
        new("Your function changes a price that Cents can't represent, such as 19.999. Return null if amount * "
            + "100 is not an integer or is too large for an int.")
            { OnlyWhere = attempt => attempt.Case.IsBeyondCents },
        new("Your function uses a default for a missing field, such as 0 for the price, which silently makes the "
            + "order free. Use nullable properties, and return null if a required field is missing.")
            { When = attempts => attempts.Any(FillsIn) && attempts.All(attempt => attempt.IsRight || FillsIn(attempt) || (attempt.Threw && (!attempt.Case.IsJson || attempt.Case.Unusual is not null))) },
        new("Your function returns null for every message. Check that your names match the JSON. System.Text.Json is "
            + "case-sensitive by default, and needs JsonSerializerOptions.Web to match order to Order.")
            { When = attempts => attempts.All(attempt => attempt is { Error: null, Value: null }) },
        new("Your function reads version 1 only.",
            one => one.FirstVersion),
        new("Your function reads version 2 only. Writers that haven't been upgraded still send version 1.",
            one => one.SecondVersion),
        new("Your function prefers cents when a message has both fields. Prefer total, which is newer and "
            + "includes the currency.",
            one => one.FirstVersion ?? one.SecondVersion),
        new("Your function requires the fields of both versions. With RespectRequiredConstructorParameters, even "
            + "a nullable parameter is required unless it has a default: int? Cents = null.",
            one => one.HasAllFields && !one.HasHalfATotal ? one.Meaning : null),
        new(DroppedCent,
            one => Total(one, amount => (int)((double)amount * 100)),
            one => Total(one, amount => (int)amount * 100),
            one => Total(one, amount => (int)((float)amount * 100))),
        new("Your function treats the amount as cents. Version 2 uses whole currency units, so multiply by 100.",
            one => Total(one, amount => (int)amount), one => Total(one, amount => (int)Math.Round(amount))),
        new("Your function returns null for a message with an incomplete total and valid cents. Fall back to "
            + "cents in that case.",
            one => one.HasHalfATotal ? null : one.Meaning),
        new("Your function mixes the two versions. The cents field is always in EUR, and total.currency applies "
            + "only to total.amount.",
            one => one is { FirstVersion: { } first, SecondVersion: { } second } ? second with { Cents = first.Cents } : one.Meaning),
        new("Your function ignores the currency in version 2 and always returns EUR.",
            one => one.Meaning is { } order ? order with { Currency = "EUR" } : null),
        new("Your function throws on invalid JSON. Catch JsonException and return null.")
            { When = attempts => attempts.Any(attempt => attempt.Threw && !attempt.Case.IsJson)
                && attempts.All(attempt => attempt.IsRight || (attempt.Threw && (!attempt.Case.IsJson || attempt.Case.Unusual is "null" or "[]"))) },
        new("Your function throws on unknown fields. Ignore them, because they may come from a newer writer.")
            { OnlyWhere = attempt => Throws(attempt) && attempt.Case.HasMore },
        new("Your function throws on a null field or on JSON that isn't an object. Treat a null field as missing, "
            + "and return null for anything but an object.")
            { OnlyWhere = attempt => Throws(attempt) && attempt.Case.Unusual is not null },
        new("Your function throws on a message it can't read. Return null, because a message that crashes its "
            + "consumer can be redelivered forever.")
            { OnlyWhere = attempt => Throws(attempt) && attempt.Right is null },
        new("Your function returns the same result for every message.")
            { When = Attempts.AreAlike },
        new(DroppedCent)
            { When = attempts => attempts.First(attempt => !attempt.IsRight) is { Value: { } got, Case: { SecondVersion: { } order, Amount: { } amount } }
                && got == order with { Cents = (int)((double)amount * 100) } },
    ];

    private static bool FillsIn(Attempt<OrderMessage, OrderPlaced?> attempt) => attempt is { IsRight: false, Case: { IsJson: true, Meaning: null } or { HasHalfATotal: true }, Value: not null };

    private static bool Throws(Attempt<OrderMessage, OrderPlaced?> attempt) =>
        attempt.Error is JsonException or InvalidOperationException or NullReferenceException or KeyNotFoundException;

    private static OrderPlaced? Total(OrderMessage one, Func<decimal, int> cents) =>
        one.SecondVersion is { } order ? order with { Cents = cents(one.Amount!.Value) } : one.FirstVersion;
}

/// <summary>What the reader of exercise 1.3 makes of a message.</summary>
/// <param name="Order">The order's number.</param>
/// <param name="Cents">What it costs, in hundredths of the currency.</param>
/// <param name="Currency">Such as <c>EUR</c>.</param>
public sealed record OrderPlaced(int Order, int Cents, string Currency);

/// <summary>A message to read, and what is in it.</summary>
/// <param name="Order">The order's number, if the message has it.</param>
/// <param name="Cents">The field of version 1, if it has it.</param>
/// <param name="Amount">The amount of version 2's total, if it has it.</param>
/// <param name="Currency">The currency of version 2's total, if it has it.</param>
internal sealed record OrderMessage(int? Order, int? Cents = null, decimal? Amount = null, string? Currency = null)
{
    private const string Huge = "99999999999";

    private static readonly string[] Currencies = ["EUR", "USD", "GBP"];
    private static readonly string[] AllFields = ["\"order\":", "\"cents\":", "\"total\":"];

    /// <summary>Gets further fields, as JSON, that no version has yet.</summary>
    public string? More { get; init; }

    /// <summary>Gets a value indicating whether it has further fields.</summary>
    public bool HasMore => More is not null;

    /// <summary>Gets a value indicating whether the fields are in another order than usual.</summary>
    public bool IsTurned { get; init; }

    /// <summary>Gets how many characters of it arrived; null, all.</summary>
    public int? CutOff { get; init; }

    /// <summary>Gets its JSON where that is not what the fields alone would give: with null in them, or no object at all.</summary>
    public string? Unusual { get; init; }

    /// <summary>Gets a value indicating whether it has every field of both versions, whatever is in them.</summary>
    public bool HasAllFields => AllFields.All(name => Json.Contains(name, StringComparison.Ordinal));

    /// <summary>Gets a value indicating whether it has one half of a total.</summary>
    public bool HasHalfATotal => Amount is null != Currency is null;

    /// <summary>Gets a value indicating whether it states a price that is no whole number of cents, or too large for an int.</summary>
    public bool IsBeyondCents => Amount is { } amount && !IsWholeCents(amount) || Unusual?.Contains(Huge, StringComparison.Ordinal) == true;

    /// <summary>Gets a value indicating whether it is JSON at all.</summary>
    public bool IsJson => CutOff is null;

    /// <summary>Gets what it says as version 1.</summary>
    public OrderPlaced? FirstVersion => IsJson && Order is { } order && Cents is { } cents ? new(order, cents, "EUR") : null;

    /// <summary>Gets what it says as version 2.</summary>
    public OrderPlaced? SecondVersion => IsJson && Order is { } order && Amount is { } amount && Currency is { } currency && IsWholeCents(amount) ? new(order, (int)(amount * 100), currency) : null;

    /// <summary>Gets what it says. A complete total decides, even if it can't be represented.</summary>
    public OrderPlaced? Meaning => Amount is not null && Currency is not null ? SecondVersion : FirstVersion;

    public string Json
    {
        get
        {
            if (Unusual is not null)
                return Unusual;
            var total = Join(Amount is { } amount ? $"\"amount\":{amount.ToString(CultureInfo.InvariantCulture)}" : null, Currency is null ? null : $"\"currency\":\"{Currency}\"");
            string?[] fields = [Order is null ? null : $"\"order\":{Order}", Cents is null ? null : $"\"cents\":{Cents}", total.Length > 0 ? $"\"total\":{{{total}}}" : null, More];
            var json = $"{{{Join(IsTurned ? [.. fields.Reverse()] : fields)}}}";
            return CutOff is { } length ? json[..Math.Min(length, json.Length - 1)] : json;
        }
    }

    public static IEnumerable<OrderMessage> All()
    {
        yield return new(7, Cents: 1999);
        yield return new(7, Amount: 19.99m, Currency: "USD");
        yield return new(8, Cents: 500) { More = "\"coupon\":\"MAY\"" };
        yield return new(8, Amount: 5m, Currency: "EUR") { More = "\"gift\":{\"to\":\"Bob\"}", IsTurned = true };
        yield return new(9, Cents: 1100, Amount: 12.50m, Currency: "USD");
        yield return new(9);
        yield return new(null, Cents: 300);
        yield return new(10, Amount: 4.35m);
        yield return new(10, Currency: "USD");
        yield return new(11, Cents: 0);
        yield return new(12, Cents: 250) { CutOff = 14 };
        yield return new(Order: null) { CutOff = 0 };
        yield return new(Order: null);
        yield return new(13, Cents: 300, Amount: 4m);
        yield return new(14, Cents: 1999) { Unusual = "{\"order\":14,\"cents\":1999,\"total\":null}" };
        yield return new(14) { Unusual = "{\"order\":14,\"cents\":null}" };
        yield return new(null, Cents: 5) { Unusual = "{\"order\":null,\"cents\":5}" };
        yield return new(Order: null) { Unusual = "null" };
        yield return new(Order: null) { Unusual = "[]" };
        yield return new(15, Amount: 12.500m, Currency: "EUR");
        yield return new(16, Amount: 19.999m, Currency: "USD");
        yield return new(17, Amount: 99_999_999_999m, Currency: "USD");
        yield return new(18) { Unusual = $"{{\"order\":18,\"cents\":{Huge}}}" };
        yield return new(19, Amount: 0m, Currency: "USD");
        yield return new(20, Cents: 500, Amount: 0m, Currency: "USD");
        yield return new(21, Cents: 1850, Amount: 19.999m, Currency: "USD");
        yield return new(22, Cents: 1850, Amount: 99_999_999_999m, Currency: "USD");
        yield return new(23, Cents: 300, Currency: "USD");

        var random = new RandomStream(103, "orders");
        for (var i = 0; i < 60; i++)
        {
            var isSecond = random.Chance(0.6);
            var amount = (1 + random.Next(20_000)) / 100m;
            yield return new(100 + i, !isSecond || random.Chance(0.3) ? 1 + random.Next(9_999) : null, isSecond ? amount : null, isSecond ? random.Pick(Currencies) : null)
            {
                More = random.Chance(0.3) ? $"\"note{i}\":[{i},null]" : null,
                IsTurned = random.Chance(0.5),
            };
        }
    }

    private static bool IsWholeCents(decimal amount) => amount * 100 <= int.MaxValue && amount * 100 % 1 == 0;

    private static string Join(params string?[] fields) => string.Join(',', fields.OfType<string>());
}
