using System.Text.Json;

namespace Fundamentals.Clocks;

/// <summary>Converts clocks and timestamps to JSON and back. Their attributes name it, so it needs no setup.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ClockJsonConverter : JsonConverterFactory
{
    /// <inheritdoc/>
    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.GetCustomAttribute<JsonConverterAttribute>()?.ConverterType == typeof(ClockJsonConverter);

    /// <inheritdoc/>
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Converter<>).MakeGenericType(typeToConvert))!;

    private sealed class Converter<T> : JsonConverter<T>
    {
        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            new ClockJson(options).Write(value).WriteTo(writer);

        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            try
            {
                return new ClockJson(options).Read<T>(JsonElement.ParseValue(ref reader));
            }
            catch (Exception error) when (ClockJson.IsInvalidValue(error))
            {
                throw new JsonException($"The JSON isn't a valid {typeof(T).Name}. {error.Message}", error);
            }
        }
    }
}
