using System.Numerics;

namespace Fundamentals.Histories;

/// <summary>
/// Reads and writes the EDN histories of Jepsen and Knossos: one map per event, either at the top level or inside one
/// vector or list. Nemesis events are skipped.
/// </summary>
internal static class EdnHistory
{
    public static List<HistoryEvent> Read(string text, string source, ParseProgress progress) =>
    [
        .. new EdnReader(text, source, progress).ReadFlattened()
            .Select(item => Read(item as ValueMap ?? throw NotAnEvent(item, source), source))
            .OfType<HistoryEvent>(),
    ];

    public static string Write(HistoryEvent item) => $"{{{string.Join(", ", EventFields.Of(item).Select(Field))}}}";

    /// <summary>Formats a value as EDN.</summary>
    public static string Write(object? value) => value switch
    {
        null => "nil",
        string text => Code.Of(text),
        bool or long or BigInteger => ValueList.Show(value),
        double number when double.IsFinite(number) => ValueList.Show(number),
        decimal number => $"{ValueList.Show(number)}M",
        ValueList list => $"[{string.Join(' ', list.Select(Write))}]",
        ValueMap map => $"{{{string.Join(", ", map.Pairs.Select(pair => $"{Write(pair.Name)} {Write(pair.Value)}"))}}}",
        _ => throw EventFields.CannotWrite(value),
    };

    private static HistoryEvent? Read(ValueMap map, string source)
    {
        var fields = map.Pairs.Where(pair => pair.Name is string and [':', _, ..]).ToDictionary(pair => ((string)pair.Name!)[1..], pair => pair.Value);
        foreach (var field in new[] { "process", "type", "f" })
        {
            if (fields.GetValueOrDefault(field) is string and [':', _, ..] and var name)
                fields[field] = name[1..];
        }

        try
        {
            return fields.GetValueOrDefault("process") is EventPairing.Nemesis ? null : EventFields.Read(fields, map.Place.Line);
        }
        catch (FormatException problem)
        {
            throw new HistoryFormatException(source, map.Place.Line, problem.Message, map.Place.Column);
        }
    }

    private static HistoryFormatException NotAnEvent(object? item, string source) =>
        new(source, 0, $"has {ValueList.Show(item)} among its events; each is a map such as {{:process 0, :type :invoke, :f :read, :value nil}}.");

    private static string Field((string Name, object? Value) field) =>
        field is ("type" or "f", string name) && IsKeyword(name)
            ? $":{field.Name} :{name}"
            : $":{field.Name} {Write(field.Value)}";

    private static bool IsKeyword(string name) =>
        name.All(character => char.IsLetterOrDigit(character) || ".*+!-_?$%&=<>/:#".Contains(character));
}
