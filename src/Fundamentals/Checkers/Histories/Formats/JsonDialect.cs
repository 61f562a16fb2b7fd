namespace Fundamentals.Histories;

/// <summary>
/// Turns the objects of one JSON file into events. Jepsen's JSON follows the conventions of its EDN: extra fields, a
/// nemesis, and completions that echo the argument. In JSON from a user's own recorder, the same things may be a
/// misnamed field or a lost update, so they are accepted only where they can't hide one.
/// </summary>
internal sealed class JsonDialect
{
    private static readonly string[] KeywordFields = ["process", "type", "f"];

    private static readonly HashSet<string> KnownFields = new(
        [.. KeywordFields, "key", "value", "time", "index", "error", "node", "exception"],
        StringComparer.OrdinalIgnoreCase);

    private readonly Dictionary<string, object?> _fields = new(StringComparer.OrdinalIgnoreCase);
    private bool _hasNumberedClients;
    private bool _hasNamedClients;
    private bool _hasJepsenMarkers;
    private bool _hasNemesisInvoked;

    /// <summary>Returns whether a history would be misread as Jepsen's if its processes were numbers.</summary>
    public static bool NeedsNamedClients(History history) =>
        history.Processes.Contains(EventPairing.Nemesis) || RepeatedInputs.WouldForgetResults(history);

    /// <summary>Returns the event, or null for one that only reports a fault.</summary>
    /// <exception cref="FormatException">A field is missing, invalid or possibly misnamed.</exception>
    public HistoryEvent? ReadEvent(List<(object? Name, object? Value)> properties, int line)
    {
        _fields.Clear();
        foreach (var (name, value) in properties)
        {
            // Case and colons don't matter in a known field's name, so "value" and ":Value" are one field.
            var field = ((string)name!).TrimStart(':');
            if (!_fields.TryAdd(field, value) && KnownFields.Contains(field))
                throw new FormatException($"has the field '{field}' twice.");
        }

        if (Field("type") is string and [':', ..])
            StripKeywordColons();
        _hasJepsenMarkers |= _fields.ContainsKey("index") || _fields.ContainsKey("node");
        if (Field("process") is EventPairing.Nemesis)
            return ReadNemesis(line);

        _hasNumberedClients |= Field("process") is long;
        _hasNamedClients |= Field("process") is not long;
        if (MayHaveMisnamedField() && _fields.Keys.FirstOrDefault(IsUnknown) is { } unknown)
        {
            throw new FormatException($"has the field '{unknown}', which is not recognized. "
                + "An event has process, type, f, key, value and time; prefix your own fields with _.");
        }

        return EventFields.Read(_fields, line);
    }

    /// <summary>Jepsen numbers its clients. Among named ones, "nemesis" may be just another client.</summary>
    public void RemoveNemesis(List<HistoryEvent> events)
    {
        if (!_hasNamedClients && (_hasNumberedClients || _hasJepsenMarkers))
            events.RemoveAll(item => item.Process == EventPairing.Nemesis);
    }

    /// <summary>Returns whether adds that all return their argument can safely be read as echoes.</summary>
    public bool MayEchoArguments(History history) =>
        !_hasNamedClients && (_hasJepsenMarkers || WouldReadsExposeLostUpdates(history));

    // If the results were totals, the second add already lost an update, and any read after it would show that.
    private static bool WouldReadsExposeLostUpdates(History history) => history.Operations
        .Where(operation => operation.Outcome == Outcome.Ok)
        .GroupBy(operation => operation.Key, StringComparer.Ordinal)
        .All(key => key.Where(add => add.Action == "add").OrderBy(add => add.Ended).Take(2).LastOrDefault()
            is not { } second || key.Any(read => read.Action == "read" && second.Precedes(read)));

    // Clojure's flags, such as final?, end in a question mark.
    private static bool IsUnknown(string name) => !KnownFields.Contains(name) && name is not (['_', ..] or [.., '?']);

    private HistoryEvent? ReadNemesis(int line)
    {
        _hasNemesisInvoked |= HasType("invoke");
        if (_hasNemesisInvoked)
            return EventFields.Read(_fields, line);
        _hasJepsenMarkers = true;
        return null;
    }

    /// <summary>A key called "id" or a value called "result" would silently change the verdict.</summary>
    private bool MayHaveMisnamedField()
    {
        if (Field("process") is not long)
            return true;
        if (_fields.ContainsKey("index"))
            return HasType("ok") && !_fields.ContainsKey("value");
        return HasType("invoke")
            ? Field("key") is null || !_fields.ContainsKey("value")
            : HasType("ok") && Field("value") is null;
    }

    private void StripKeywordColons()
    {
        _hasJepsenMarkers = true;
        foreach (var name in KeywordFields)
        {
            if (Field(name) is string keyword)
                _fields[name] = keyword.TrimStart(':');
        }
    }

    private bool HasType(string type) => type.Equals(Field("type") as string, StringComparison.OrdinalIgnoreCase);

    private object? Field(string name) => _fields.GetValueOrDefault(name);
}
