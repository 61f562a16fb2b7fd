using System.Net;
using System.Text.Json.Nodes;

namespace Shop.StandIns;

public sealed record Charge(int Id, string? Reference, string Card, int AmountCents, bool IsRefunded = false);

public sealed record Parcel(string OrderId, string? Address);

/// <summary>A stand-in's response, and a few words about what it did.</summary>
public sealed record Reply(int Status, string Summary, object? Body = null)
{
    public HttpResponseMessage ToResponse() => new((HttpStatusCode)Status) { Content = JsonContent.Create(Body) };
}

/// <summary>In-memory versions of the payment provider, the warehouse and the recommendations service.</summary>
public sealed class OutsideServices(TimeProvider? clock = null)
{
    private static readonly TimeSpan KeyLifetime = TimeSpan.FromHours(24);
    private static readonly string[] Recommended = ["Solaris", "Middlemarch"];
    private static readonly Reply NoSuchCharge = new(404, "finds no charge", new { Error = "no_such_charge" });

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (string Body, Reply Reply, DateTimeOffset Expires)> _repliesByKey = [];

    public static Reply ReusedKey { get; } = new(400, "refuses a key that was used for a different request");

    public IReadOnlyList<Charge> Charges { get; private set; } = [];

    public IReadOnlyList<Parcel> Parcels { get; private set; } = [];

    public static string? IdempotencyKeyOf(HttpRequestMessage request) =>
        request.Headers.TryGetValues("Idempotency-Key", out var keys) ? string.Join(',', keys) : null;

    public Reply Handle(HttpRequestMessage request, string body)
    {
        var url = request.RequestUri!;
        lock (_lock)
        {
            return (url.Host, request.Method.Method, url.AbsolutePath.Trim('/').Split('/')) switch
            {
                ("payments.example", "POST", ["charges"]) => ChargeOnce(IdempotencyKeyOf(request), body),
                ("payments.example", "GET", ["charges", var reference]) => Find(reference),
                ("payments.example", "POST", ["charges", var reference, "refund"]) => Refund(reference),
                ("warehouse.example", "PUT", ["parcels", var orderId]) => Ship(orderId, body),
                ("recommendations.example", "GET", ["products", _]) => new(200, "returns two titles", Recommended),
                _ => new(404, "has no such endpoint"),
            };
        }
    }

    private static JsonNode? Parse(string body) =>
        body is "" ? null : JsonNode.Parse(body, new() { PropertyNameCaseInsensitive = true });

    private Reply ChargeOnce(string? key, string body)
    {
        if (key is null)
            return ChargeCard(body);
        var now = (clock ?? TimeProvider.System).GetUtcNow();
        if (_repliesByKey.TryGetValue(key, out var first) && now < first.Expires)
        {
            return first.Body == body
                ? first.Reply with { Summary = "recognizes the key and repeats its first response" }
                : ReusedKey;
        }

        var reply = ChargeCard(body);
        _repliesByKey[key] = (body, reply, now + KeyLifetime);
        return first.Reply is null ? reply : reply with { Summary = $"has forgotten the key, and {reply.Summary}" };
    }

    private Reply ChargeCard(string body)
    {
        var json = Parse(body);
        if ((string?)json?["card"] is not { } card || (int?)json["amountCents"] is not { } amountCents)
            return new(400, "needs a card and an amount");
        if (card == "declined")
            return new(402, "declines the card");
        if (card == "invalid")
            return new(400, "doesn't know this card's token");

        var charge = new Charge(Charges.Count + 1, (string?)json["reference"], card, amountCents);
        Charges = [.. Charges, charge];
        return new(201, $"charges {amountCents / 100} EUR", charge);
    }

    private Reply Find(string reference) => Charges.LastOrDefault(c => c.Reference == reference) is { } charge
        ? new(200, "finds the charge", charge)
        : NoSuchCharge;

    private Reply Refund(string reference)
    {
        if (!Charges.Any(c => c.Reference == reference))
            return NoSuchCharge;
        Charges = [.. Charges.Select(c => c.Reference == reference ? c with { IsRefunded = true } : c)];
        return new(200, "refunds the order");
    }

    private Reply Ship(string orderId, string body)
    {
        var address = (string?)Parse(body)?["address"];
        if (address is null || address.Contains("PO Box"))
            return new(422, $"rejects the address {address}");
        if (Parcels.Any(parcel => parcel.OrderId == orderId))
            return new(200, "has already sent this parcel");
        Parcels = [.. Parcels, new(orderId, address)];
        return new(201, "sends the parcel");
    }
}
