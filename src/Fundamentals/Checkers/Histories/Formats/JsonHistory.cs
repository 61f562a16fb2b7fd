using System.Numerics;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Histories;

/// <summary>Reads and writes JSON histories: one object per event, either at the top level or inside one array.</summary>
internal static class JsonHistory
{
    private static readonly JsonSerializerOptions RelaxedEscaping = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,

        // The reader's limit applies, and explains itself.
        MaxDepth = int.MaxValue,
    };

    private static readonly JsonReaderOptions Lenient = new()
    {
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = EdnReader.DeepestNesting + 1,
    };

    public static List<HistoryEvent> Read(string text, string source, JsonDialect dialect, ParseProgress progress)
    {
        progress.Reserve(Encoding.UTF8.GetByteCount(text));
        var bytes = Encoding.UTF8.GetBytes(text);
        var reader = new Utf8JsonReader(bytes, Lenient);
        var events = new List<HistoryEvent>();
        var (line, counted) = (1, 0);
        try
        {
            while (reader.Read())
            {
                line += bytes.AsSpan(counted, (int)reader.TokenStartIndex - counted).Count((byte)'\n');
                counted = (int)reader.TokenStartIndex;
                if (reader.TokenType is JsonTokenType.StartArray or JsonTokenType.EndArray && reader.CurrentDepth == 0)
                    continue;
                if (reader.TokenType != JsonTokenType.StartObject)
                    throw new FormatException("is not a JSON object; each event must be an object.");
                if (dialect.ReadEvent(ReadObject(ref reader, progress), line) is { } item)
                    events.Add(item);
            }

            dialect.RemoveNemesis(events);
            return events;
        }
        catch (JsonException e)
        {
            var problem = e.Message.Split(" LineNumber:")[0];
            throw new HistoryFormatException(source, (int)(e.LineNumber ?? 0) + 1, $"is not JSON: {problem}", (int)(e.BytePositionInLine ?? 0) + 1);
        }
        catch (FormatException problem)
        {
            throw new HistoryFormatException(source, line, problem.Message);
        }
        catch (InvalidOperationException)
        {
            // An unpaired surrogate is valid JSON but can't be decoded as a string.
            throw new HistoryFormatException(source, line, "contains invalid Unicode: an unpaired surrogate.");
        }
    }

    public static string Write(HistoryEvent item, bool numbersProcesses)
    {
        var json = new JsonObject();
        foreach (var (name, value) in EventFields.Of(item, numbersProcesses))
            json[name] = Write(value);
        return json.ToJsonString(RelaxedEscaping);
    }

    private static object? ReadValue(ref Utf8JsonReader reader, ParseProgress progress)
    {
        progress.ReserveText(reader.ValueSpan.Length);
        return reader.TokenType switch
        {
            JsonTokenType.Null => null,
            JsonTokenType.True => true,
            JsonTokenType.False => false,
            JsonTokenType.String or JsonTokenType.PropertyName => reader.GetString(),
            JsonTokenType.Number when reader.TryGetInt64(out var number) => number,
            JsonTokenType.Number => ReadNumber(Encoding.UTF8.GetString(reader.ValueSpan)),
            JsonTokenType.StartArray => ReadArray(ref reader, progress),
            _ => new ValueMap(ReadObject(ref reader, progress)),
        };
    }

    private static object ReadNumber(string text) =>
        ExactNumber.Parse(text) ?? throw new FormatException(ExactNumber.Explain(text));

    private static ValueList ReadArray(ref Utf8JsonReader reader, ParseProgress progress)
    {
        var items = new List<object?>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            items.Add(ReadValue(ref reader, progress));
        return new ValueList(items);
    }

    private static List<(object? Name, object? Value)> ReadObject(ref Utf8JsonReader reader, ParseProgress progress)
    {
        var properties = new List<(object?, object?)>();
        var names = new HashSet<object?>(); // order-free: only tested for membership
        while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
        {
            var name = ReadValue(ref reader, progress);
            if (!names.Add(name))
                throw new FormatException($"has the field '{name}' twice.");
            reader.Read();
            properties.Add((name, ReadValue(ref reader, progress)));
        }

        return properties;
    }

    private static JsonNode? Write(object? value) => value switch
    {
        null => null,
        string text => JsonValue.Create(text),
        bool flag => JsonValue.Create(flag),
        long number => JsonValue.Create(number),
        BigInteger or decimal => JsonNode.Parse(ValueList.Show(value)),
        double number when double.IsFinite(number) => JsonValue.Create(number),
        ValueList list => new JsonArray([.. list.Select(Write)]),
        ValueMap map =>
            new JsonObject(map.Pairs.Select(pair => KeyValuePair.Create(NameOf(pair.Name), Write(pair.Value)))),
        _ => throw EventFields.CannotWrite(value),
    };

    private static string NameOf(object? key) => key as string ?? throw new ArgumentException(
        ErrorText.Shorten($"A dictionary has the key {ValueList.Show(key)}, but JSON keys are strings. Write EDN."),
        nameof(key));
}
