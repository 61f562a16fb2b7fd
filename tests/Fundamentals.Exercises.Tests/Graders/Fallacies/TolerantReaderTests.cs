using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Fundamentals.Exercises.Tests.Fallacies;

public sealed class TolerantReaderTests() : AnswerTests<Func<string, OrderPlaced?>>(Chapter01.TolerantReader, cases: 88)
{
    protected override Answers RightAnswers =>
    [
        Right,
        json => Safely(() => ByElements(json, amount => WholeCents(amount.GetDecimal()))),
        json => Safely(() =>
            JsonSerializer.Deserialize<DoubleWire>(json, JsonSerializerOptions.Web) switch
            {
                { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } } =>
                    Math.Abs((amount * 100) - Math.Round(amount * 100)) < 1e-6 && amount < 20_000_000 ? new(order, (int)Math.Round(amount * 100), currency) : null,
                { Order: { } order, Cents: { } cents } => new(order, cents, "EUR"),
                _ => null,
            }),
        json =>
        {
            try
            {
                if (JsonNode.Parse(json) is not JsonObject message || message["order"] is not { } order)
                    return null;
                if (message["total"] is { } total && total["amount"] is { } amount && total["currency"] is { } currency)
                {
                    var cents = amount.GetValue<decimal>() * 100;
                    return cents == decimal.Truncate(cents) && cents <= int.MaxValue ? new((int)order, (int)cents, (string)currency!) : null;
                }

                return message["cents"] is JsonValue plain && plain.TryGetValue(out int price) ? new((int)order, price, "EUR") : null;
            }
            catch (JsonException)
            {
                return null;
            }
        },
        json =>
        {
            OrderPlaced? second = null;
            try
            {
                var wire = JsonSerializer.Deserialize<SecondWire>(json, JsonSerializerOptions.Web);
                second = wire is { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } }
                    ? new(order, checked((int)decimal.Round(amount * 100, 0)), currency)
                    : null;
                if (second is not null && second.Cents != wire!.Total!.Amount * 100)
                    return null;
            }
            catch (Exception error) when (error is JsonException or OverflowException)
            {
                return null;
            }

            return second ?? Safely(() => JsonSerializer.Deserialize<FirstWire>(json, JsonSerializerOptions.Web) is { Order: { } order, Cents: { } cents } ? new(order, cents, "EUR") : null);
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("uses a default for a missing field", json => Read(json) is { } wire ? new(wire.Order ?? 0, Cents(wire) ?? 0, wire.Total?.Currency ?? "EUR") : null),
        ("uses a default for a missing field", json => Read(json) is { Order: { } order } wire ? new(order, Cents(wire) ?? 0, wire.Total?.Currency ?? "EUR") : null),
        ("uses a default for a missing field", json => Read(json) is { Order: { } order, Total: { } total } ? new(order, (int)(100 * (total.Amount ?? 0)), total.Currency ?? "EUR") : Right(json)),
        ("uses a default for a missing field", json => NotNullable(JsonSerializer.Deserialize<Careless>(json, JsonSerializerOptions.Web)!)),
        ("case-sensitive", json =>
        {
            try
            {
                return FromWire(JsonSerializer.Deserialize<Wire>(json)!);
            }
            catch (JsonException)
            {
                return null;
            }
        }),
        ("version 1 only", json => Read(json) is { Order: { } order, Cents: { } cents } ? new(order, cents, "EUR") : null),
        ("version 2 only", json => Read(json)?.Total is null ? null : Right(json) is { } order && Whole(Read(json)!) ? order : null),
        ("prefers cents", json => Read(json) is { Order: { } order, Cents: { } cents } ? new(order, cents, "EUR") : Right(json)),
        ("Read the amount as a decimal", json => With(json, amount => (int)((double)amount * 100))),
        ("Read the amount as a decimal", json => With(json, amount => (int)amount * 100)),
        ("Read the amount as a decimal", json => Safely(() => JsonSerializer.Deserialize<DoubleWire>(json, JsonSerializerOptions.Web) switch
        {
            { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } } => new(order, (int)(amount * 100), currency),
            { Order: { } order, Cents: { } cents } => new(order, cents, "EUR"),
            _ => null,
        })),
        ("Read the amount as a decimal", json => Safely(() => ByElements(json, total => (int)(total.GetDouble() * 100)))),
        ("Read the amount as a decimal", json => JsonNode.Parse(json) is { } message && message["total"] is { } total
            ? new((int)message["order"]!, (int)((double)total["amount"]! * 100), (string)total["currency"]!)
            : FromWire(JsonSerializer.Deserialize<Wire>(json, JsonSerializerOptions.Web)!)),
        ("19.999", json => Safely(() => Truncating(json))),
        ("19.999", json => Safely(() => ByElements(json, total => (int)Math.Min(int.MaxValue, Math.Round(total.GetDecimal() * 100))))),
        ("too large for an int", json =>
            Read(json) is { Total: { Amount: { } amount, Currency: not null } } && amount * 100 % 1 != 0 ? null : Truncating(json)),
        ("falls back to cents … 19.999", json =>
            Right(json) ?? (Read(json) is { } wire ? FromWire(wire with { Total = null }) : null)),
        ("an order can be free", json => Right(json) is { Cents: > 0 } order ? order : null),
        ("an order can be free", json => Read(json) is { Total.Amount: 0 } ? null : Right(json)),
        ("an order can be free", json =>
            Read(json) is { Total.Amount: 0, Cents: not null } wire ? FromWire(wire with { Total = null }) : Right(json)),
        ("an incomplete total", json =>
            Read(json) is { Total: { } total } && (total.Amount is null || total.Currency is null) ? null : Right(json)),
        ("mixes the two versions", json =>
            Right(json) is { } order && Read(json) is { Cents: { } cents, Total: { Amount: not null, Currency: not null } } ? order with { Cents = cents } : Right(json)),
        ("treats the amount as cents", json => With(json, amount => (int)amount)),
        ("ignores the currency", json => Right(json) is { } order ? order with { Currency = "EUR" } : null),
        ("throws on invalid JSON", json => FromWire(JsonSerializer.Deserialize<Wire>(json, JsonSerializerOptions.Web)!)),
        ("throws on a message it can't read", json => Right(json) ?? throw new InvalidOperationException("no order")),
        ("throws on unknown fields", json =>
        {
            if (Read(json) is null)
                return null;
            return FromWire(JsonSerializer.Deserialize<Wire>(json, Strict)!);
        }),
        ("Treat a null field as missing", json =>
        {
            try
            {
                var root = JsonElement.Parse(json);
                if (!root.TryGetProperty("order", out var order))
                    return null;
                if (root.TryGetProperty("total", out var total) && total.TryGetProperty("amount", out var amount) && total.TryGetProperty("currency", out var currency))
                    return new(order.GetInt32(), (int)(amount.GetDecimal() * 100), currency.GetString()!);
                return root.TryGetProperty("cents", out var cents) ? new(order.GetInt32(), cents.GetInt32(), "EUR") : null;
            }
            catch (JsonException)
            {
                return null;
            }
        }),
        ("requires the fields of both versions", json =>
        {
            try
            {
                return FromWire(JsonSerializer.Deserialize<Wire>(json, Demanding)!);
            }
            catch (JsonException)
            {
                return null;
            }
        }),
        ("the same result for every message", _ => new(7, 1999, "EUR")),
        ("returns null for every message", _ => null),
        ("The result does not match the message.\n  tried:    json = {\"order\":7,\"cents\":1999}\n  expected: order 7, 1999 cents, EUR\n  got:      order 8, 1999 cents, EUR", json => Right(json) is { } order ? order with { Order = order.Order + 1 } : null),
    ];

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerDefaults.Web) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow };

    private static readonly JsonSerializerOptions Demanding = new(JsonSerializerDefaults.Web) { RespectRequiredConstructorParameters = true };

    private static OrderPlaced? Safely(Func<OrderPlaced?> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is JsonException or OverflowException or FormatException)
        {
            return null;
        }
    }

    private static OrderPlaced? Truncating(string json) => Read(json) switch
    {
        { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } } => new(order, (int)(amount * 100), currency),
        { Order: { } order, Cents: { } cents } => new(order, cents, "EUR"),
        _ => null,
    };

    private static OrderPlaced? ByElements(string json, Func<JsonElement, int?> centsOf)
    {
        var root = JsonElement.Parse(json);
        if (Field(root, "order") is not { } order)
            return null;
        if (Field(root, "total") is { } total && Field(total, "amount") is { } amount && Field(total, "currency") is { } currency)
            return centsOf(amount) is { } price ? new(order.GetInt32(), price, currency.GetString()!) : null;
        return Field(root, "cents") is { } cents ? new(order.GetInt32(), cents.GetInt32(), "EUR") : null;
    }

    private static JsonElement? Field(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    private static OrderPlaced? Right(string json) => Read(json) is { } wire ? FromWire(wire) : null;

    private static OrderPlaced? FromWire(Wire wire) => wire switch
    {
        { Order: { } order, Total: { Amount: { } amount, Currency: { } currency } } => WholeCents(amount) is { } cents ? new(order, cents, currency) : null,
        { Order: { } order, Cents: { } cents } => new(order, cents, "EUR"),
        _ => null,
    };

    private static int? WholeCents(decimal amount) => amount * 100 % 1 == 0 && amount * 100 <= int.MaxValue ? (int)(amount * 100) : null;

    private static OrderPlaced NotNullable(Careless wire) =>
        wire.Total is { } total ? new(wire.Order, (int)(total.Amount * 100), total.Currency) : new(wire.Order, wire.Cents, "EUR");

    private static bool Whole(Wire wire) => wire.Total is { Amount: not null, Currency: not null };

    private static int? Cents(Wire wire) => wire.Total?.Amount is { } amount ? (int)(amount * 100) : wire.Cents;

    private static OrderPlaced? With(string json, Func<decimal, int> cents) =>
        Right(json) is not { } order ? null : Read(json) is { } wire && Whole(wire) ? order with { Cents = cents(wire.Total!.Amount!.Value) } : order;

    private static Wire? Read(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<Wire>(json, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record Total(decimal? Amount, string? Currency);

    private sealed record Wire(int? Order, int? Cents, Total? Total);

    private sealed record FirstWire(int? Order, int? Cents);

    private sealed record SecondWire(int? Order, Total? Total);

    private sealed record DoubleTotal(double? Amount, string? Currency);

    private sealed record DoubleWire(int? Order, int? Cents, DoubleTotal? Total);

    private sealed record CarelessTotal(decimal Amount, string Currency);

    private sealed record Careless(int Order, int Cents, CarelessTotal? Total);
}
