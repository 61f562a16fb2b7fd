using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Clocks;

/// <summary>Converts vectors and timestamps to JSON and back. Their attributes name it, so it needs no setup.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ClockJsonConverter : JsonConverterFactory
{
    /// <inheritdoc/>
    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.GetCustomAttribute<JsonConverterAttribute>()?.ConverterType == typeof(ClockJsonConverter);

    /// <inheritdoc/>
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Converter<>).MakeGenericType(typeToConvert))!;

    private static JsonObject ToJson(object? value, JsonNamingPolicy? naming)
    {
        return value switch
        {
            VectorClock clock => Of(clock.Nodes.Select(node => (node, (JsonNode?)clock[node]))),
            VersionVector vector => Of(vector.Nodes.Select(node => (node, (JsonNode?)vector[node]))),
            LamportTimestamp stamp => Fields(("Counter", stamp.Counter), ("Node", stamp.Node)),
            HybridTimestamp stamp =>
                Fields(("Physical", stamp.Physical), ("Logical", stamp.Logical), ("Node", stamp.Node)),
            _ => throw new NotSupportedException($"{value} is neither a vector nor a timestamp."),
        };

        JsonObject Fields(params (string Name, JsonNode? Value)[] fields) =>
            Of(fields.Select(field => (naming?.ConvertName(field.Name) ?? field.Name, field.Value)));
    }

    private static object FromJson(List<JsonProperty> json, Type type)
    {
        var counts = json.Select(entry => (entry.Name, entry.Value.GetInt64()));
        if (type == typeof(VectorClock))
            return VectorClock.Of(counts);
        if (type == typeof(VersionVector))
            return VersionVector.Of(counts);

        var fields = json.ToDictionary(field => field.Name, field => field.Value, StringComparer.OrdinalIgnoreCase);
        var node = Field("Node").GetString();
        if (type == typeof(LamportTimestamp))
            return Lamport(Field("Counter").GetInt64(), node);
        return Hybrid(Field("Physical").GetDateTimeOffset(), Field("Logical").GetInt64(), node);

        JsonElement Field(string name) =>
            fields.TryGetValue(name, out var value) ? value : throw new FormatException($"It has no {name}.");
    }

    // The default timestamp has no node, so its constructor would reject it.
    private static LamportTimestamp Lamport(long counter, string? node) =>
        (counter, node) is (0, null) ? default : new(counter, node!);

    private static HybridTimestamp Hybrid(DateTimeOffset physical, long logical, string? node) =>
        (physical.UtcTicks, logical, node) is (0, 0, null) ? default : new(physical, logical, node!);

    private static JsonObject Of(IEnumerable<(string Name, JsonNode? Value)> entries) =>
        new(entries.Select(entry => KeyValuePair.Create(entry.Name, entry.Value)));

    private sealed class Converter<T> : JsonConverter<T>
    {
        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            ToJson(value, options.PropertyNamingPolicy).WriteTo(writer);

        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            try
            {
                return (T)FromJson([.. JsonElement.ParseValue(ref reader).EnumerateObject()], typeof(T));
            }
            catch (Exception error) when (error is ArgumentException or InvalidOperationException or FormatException)
            {
                throw new JsonException($"The JSON isn't a valid {typeof(T).Name}. {error.Message}", error);
            }
        }
    }
}
