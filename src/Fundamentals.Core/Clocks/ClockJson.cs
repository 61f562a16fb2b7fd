using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Clocks;

/// <summary>The JSON of each type that <see cref="ClockJsonConverter"/> converts.</summary>
internal sealed class ClockJson(JsonSerializerOptions options)
{
    /// <summary>Says whether an exception from <see cref="Read"/> means that the JSON is wrong.</summary>
    public static bool IsInvalidValue(Exception error) =>
        error is ArgumentException or InvalidOperationException or FormatException or OverflowException;

    public JsonObject Write(object? value) => value switch
    {
        VectorClock clock => Of(clock.Nodes.Select(node => (node, Number(clock[node])))),
        VersionVector vector => Of(vector.Nodes.Select(node => (node, Number(vector[node])))),
        LamportTimestamp stamp => Fields(("Counter", Number(stamp.Counter)), ("Node", stamp.Node)),
        HybridTimestamp stamp =>
            Fields(("Physical", stamp.Physical), ("Logical", Number(stamp.Logical)), ("Node", stamp.Node)),
        LamportClock clock => Fields(("Timestamp", Write(clock.Timestamp))),
        HybridLogicalClock clock =>
            Fields(("MaxOffset", clock.MaxOffset?.ToString()), ("Timestamp", Write(clock.Timestamp))),
        Dot dot => Fields(("Node", dot.Node), ("Counter", Number(dot.Counter))),
        DottedVersionVector version => Fields(("Dot", Write(version.Dot)), ("Context", Write(version.Context))),
        _ => throw new NotSupportedException($"{value} is neither a clock nor a timestamp."),
    };

    public T Read<T>(JsonElement json)
    {
        var counts = json.EnumerateObject().Select(entry => (entry.Name, Number(entry.Value)));
        object value = typeof(T).Name switch
        {
            nameof(VectorClock) => VectorClock.Of(counts),
            nameof(VersionVector) => VersionVector.Of(counts),
            nameof(LamportTimestamp) => Lamport(Number(Field("Counter")), Field("Node").GetString()),
            nameof(HybridTimestamp) =>
                Hybrid(Field("Physical").GetDateTimeOffset(), Number(Field("Logical")), Field("Node").GetString()),
            nameof(LamportClock) => new LamportClock(Read<LamportTimestamp>(Field("Timestamp"))),
            nameof(HybridLogicalClock) =>
                new HybridLogicalClock(Read<HybridTimestamp>(Field("Timestamp")), Duration(Find(json, "MaxOffset"))),
            nameof(Dot) => new Dot(Field("Node").GetString()!, Number(Field("Counter"))),
            nameof(DottedVersionVector) =>
                new DottedVersionVector(Read<Dot>(Field("Dot")), Read<VersionVector>(Field("Context"))),
            _ => throw new NotSupportedException($"{typeof(T).Name} is neither a clock nor a timestamp."),
        };
        return (T)value;

        JsonElement Field(string name) => Find(json, name) ?? throw new FormatException($"It has no {name}.");
    }

    // The default timestamp has no node, so its constructor would reject it.
    private static LamportTimestamp Lamport(long counter, string? node) =>
        (counter, node) is (0, null) ? default : new(counter, node!);

    private static HybridTimestamp Hybrid(DateTimeOffset physical, long logical, string? node) =>
        (physical.UtcTicks, logical, node) is (0, 0, null) ? default : new(physical, logical, node!);

    private static TimeSpan? Duration(JsonElement? json) =>
        json?.GetString() is { } text ? TimeSpan.ParseExact(text, "c", CultureInfo.InvariantCulture) : null;

    private static JsonObject Of(IEnumerable<(string Name, JsonNode? Value)> entries) =>
        new(entries.Select(entry => KeyValuePair.Create(entry.Name, entry.Value)));

    private JsonObject Fields(params (string Name, JsonNode? Value)[] fields) =>
        Of(fields.Select(field => (NameOf(field.Name), field.Value)));

    private string NameOf(string field) => options.PropertyNamingPolicy?.ConvertName(field) ?? field;

    private JsonElement? Find(JsonElement json, string field)
    {
        string[] names = [field, NameOf(field)];
        var found = json.EnumerateObject().Where(each => names.Contains(each.Name, StringComparer.OrdinalIgnoreCase));
        return found.ToList() switch
        {
            [] => null,
            [var only] => only.Value,
            _ => throw new FormatException($"It has {field} more than once."),
        };
    }

    private JsonNode? Number(long number) =>
        options.NumberHandling.HasFlag(JsonNumberHandling.WriteAsString) ? Invariant($"{number}") : (JsonNode)number;

    private long Number(JsonElement json)
    {
        var mayBeQuoted = options.NumberHandling.HasFlag(JsonNumberHandling.AllowReadingFromString);
        return mayBeQuoted && json.ValueKind == JsonValueKind.String
            ? long.Parse(json.GetString()!, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture)
            : json.GetInt64();
    }
}
