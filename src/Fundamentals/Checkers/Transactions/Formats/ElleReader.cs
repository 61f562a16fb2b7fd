using Token = Fundamentals.Transactions.ElleScanner.Token;

namespace Fundamentals.Transactions;

/// <summary>Reads the events of a list-append history, in EDN or JSON, one after another or in a vector.</summary>
internal sealed class ElleReader(TextReader reader, string source, Action<long> checkpoint)
{
    private const int MaxQuotedLength = 40;
    private const string Example =
        "{:process 0, :type :invoke, :value [[:append :x 1] [:r :y nil]]}, or the same in JSON";

    private readonly ElleScanner _scanner = new(reader, source, checkpoint);
    private readonly TransactionHistoryBuilder _builder = new(source, checkpoint);
    private readonly EventTimes _times = new(source);
    private readonly HashSet<string> _strings = new(StringComparer.Ordinal);
    private readonly HashSet<string> _otherFields = new(StringComparer.Ordinal);
    private readonly Stack<char> _closers = [];
    private readonly StepList _steps = new();

    // The value may precede the fields that say whether it is a transaction, so its tokens wait here.
    private readonly List<Item> _value = [];
    private int _next;
    private (int Line, int Column) _event;

    [Flags]
    private enum Fields
    {
        None = 0,
        Process = 1,
        Type = 2,
        Value = 4,
        Name = 8,
        Time = 16,
    }

    public static bool IsNemesis(string? process) => process is EventPairing.Nemesis or $":{EventPairing.Nemesis}";

    public TransactionHistory Read()
    {
        var token = _scanner.Next();
        if (token == Token.End)
            throw new HistoryFormatException(source, 0, $"is empty. Each event is a map such as {Example}.");
        for (; token != Token.End; token = _scanner.Next())
        {
            if (token == Token.OpenList)
                ReadEventList();
            else
                ReadEvent(token);
        }

        _times.RequireChronologicalOrder();
        return _builder.History;
    }

    private void ReadEventList()
    {
        var (open, (line, column)) = (_scanner.Text[0], _scanner.Place);
        for (var token = _scanner.Next(); token != Token.Close; token = _scanner.Next())
        {
            if (token == Token.End)
                throw new HistoryFormatException(source, line, $"has a {open} that is never closed.", column);
            ReadEvent(token);
        }

        RequireCloser(CloserOf(open));
    }

    private void ReadEvent(Token first)
    {
        if (first != Token.OpenMap)
            throw _scanner.Error($"has '{Shorten(_scanner.Text)}' where an event should begin; expected {Example}.");
        _event = _scanner.Place;
        _value.Clear();
        _otherFields.Clear();
        var seen = Fields.None;
        Item process = default, type = default, name = default, time = default;
        for (var token = NextInEvent(); token != Token.Close; token = NextInEvent())
        {
            var field = ReadFieldName(token);
            var isRepeated = field == Fields.None
                ? !_otherFields.Add(Intern(_scanner.Text.TrimStart(':')))
                : seen.HasFlag(field);
            if (isRepeated)
                throw _scanner.Error($"has the field '{_scanner.Text}' twice.");
            seen |= field;
            var item = ReadFieldValue(field);
            process = field == Fields.Process ? item : process;
            type = field == Fields.Type ? item : type;
            name = field == Fields.Name ? item : name;
            time = field == Fields.Time ? item : time;
        }

        RequireCloser('}');
        if (!seen.HasFlag(Fields.Process | Fields.Type))
            throw Error($"has no '{(seen.HasFlag(Fields.Process) ? "type" : "process")}'; expected {Example}.");
        if (IsNemesis(process.Value.Text))
            return;
        var outcome = OutcomeOf(type);
        if (time is { Token: Token.Integer, Value.Number: >= 0 })
            _times.Add(time.Value.Number, isInvoke: outcome is null, _event.Line);
        AddEvent(ToValue(process, "process"), outcome, name.IsScalar ? name.Value.Bare : null);
    }

    private Fields ReadFieldName(Token token)
    {
        if (token == Token.String)
            _scanner.SkipColon();
        else if (token != Token.Keyword)
            throw _scanner.Error($"has '{Shorten(_scanner.Text)}' where a field name should be; expected {Example}.");
        return _scanner.Text.TrimStart(':') switch
        {
            "process" => Fields.Process,
            "type" => Fields.Type,
            "value" => Fields.Value,
            "name" => Fields.Name,
            "time" => Fields.Time,
            _ => Fields.None,
        };
    }

    /// <summary>Reads a field's value, however deeply nested, and returns its first token.</summary>
    private Item ReadFieldValue(Fields field)
    {
        var token = NextInValue();
        var first = field == Fields.None ? default : ToItem(token);
        if (field == Fields.Value)
            _value.Add(first);
        while (_closers.Count > 0)
        {
            token = NextInValue();
            if (field != Fields.Value)
                continue;
            if (_value.Count == _value.Capacity)
                checkpoint(4L * _value.Count * Unsafe.SizeOf<Item>());
            _value.Add(ToItem(token));
        }

        return first;
    }

    private Token NextInValue()
    {
        var token = NextInEvent();
        if (token is Token.OpenList or Token.OpenMap or Token.OpenSet)
            Open();
        else if (token == Token.Close)
            RequireCloser(_closers.Count > 0 ? _closers.Pop() : throw _scanner.Error("has a field with no value."));
        return token;
    }

    private void Open()
    {
        _closers.Push(CloserOf(_scanner.Text[^1]));
        if (_closers.Count > EdnReader.DeepestNesting)
            throw _scanner.Error($"is nested deeper than {EdnReader.DeepestNesting} levels.");
    }

    private void RequireCloser(char expected)
    {
        if (_scanner.Text[0] != expected)
            throw _scanner.Error($"has a {_scanner.Text} where a {expected} should be.");
    }

    private Token NextInEvent() => _scanner.Next() is not Token.End and var token
        ? token
        : throw Error("has a { that is never closed; the file may be truncated.");

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Item ToItem(Token token) => token is Token.String or Token.Keyword or Token.Other
        ? new Item(token, ListValue.Of(Intern(_scanner.Text)))
        : new Item(token, new ListValue(_scanner.Integer));

    private string Intern(ReadOnlySpan<char> characters)
    {
        if (!_strings.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(characters, out var text))
            _strings.Add(text = characters.ToString());
        return text;
    }

    private Outcome? OutcomeOf(Item type) => type.Value.Bare.TrimStart(':').ToLowerInvariant() switch
    {
        "invoke" => null,
        "ok" => Outcome.Ok,
        "fail" => Outcome.Failed,
        "info" => Outcome.Unknown,
        _ => throw Error($"the type is {type}; expected invoke, ok, fail or info."),
    };

    private void AddEvent(ListValue process, Outcome? outcome, string? name)
    {
        _steps.Steps.Clear();
        _steps.Values.Clear();
        if (_value is [{ Token: Token.OpenList }, ..])
        {
            for (_next = 1; _value[_next].Token != Token.Close;)
                ReadStep();
        }
        else if (outcome == Outcome.Ok || (outcome is null && _value is [{ Token: not Token.Nil }, ..]))
        {
            throw NotATransaction();
        }

        if (outcome is null)
            _builder.Invoke(process, name, _steps, _event.Line);
        else
            _builder.Complete(process, outcome.Value, _steps, _event.Line);
    }

    private void ReadStep()
    {
        if (_value[_next++].Token != Token.OpenList)
            throw NotATransaction();
        var isAppend = _value[_next++].Value.Text switch
        {
            "append" or ":append" => true,
            "r" or ":r" or "read" or ":read" => false,
            "w" or ":w" => throw RegisterWorkload("writes a register"),
            _ => throw Error($"has a step that begins with {_value[_next - 1]}; expected append or r."),
        };
        var (key, first) = (ToExactValue(_value[_next++], "key"), _steps.Values.Count);
        if (isAppend)
            _steps.Values.Add(ToValue(_value[_next++], "appended value"));
        else
            ReadResult();
        if (_value[_next++].Token != Token.Close)
            throw Error("has a step with more than three parts; expected [append key value] or [r key list].");
        _steps.Steps.Add((isAppend, key, first, _steps.Values.Count - first));
    }

    private void ReadResult()
    {
        var result = _value[_next++];
        if (result.Token == Token.Nil)
            return;
        if (result.IsScalar)
            throw RegisterWorkload($"reads the single value {result} instead of a list");
        if (result.Token != Token.OpenList)
            throw Error($"the result of a read is {result}; expected a list in order, or nil.");
        for (var item = _value[_next++]; item.Token != Token.Close; item = _value[_next++])
            _steps.Values.Add(ToValue(item, "list element"));
    }

    private ListValue ToValue(Item item, string role) => ToExactValue(item, role).AsNumberIfPossible();

    private ListValue ToExactValue(Item item, string role)
    {
        if (!item.IsScalar)
            throw Error($"the {role} is {item}; expected a 64-bit integer, a string or a keyword.");

        // A decoder turns every invalid byte into this character, so different values would look the same.
        if (item.Value.Text?.Contains('\ufffd', StringComparison.Ordinal) == true)
            throw Error("is not valid UTF-8; save the file as UTF-8.");
        return item.Value;
    }

    private static char CloserOf(char open) => open switch
    {
        '[' => ']',
        '(' => ')',
        _ => '}',
    };

    private static string Shorten(ReadOnlySpan<char> text) =>
        text.Length > MaxQuotedLength ? $"{text[..MaxQuotedLength]}…" : text.ToString();

    private HistoryFormatException NotATransaction() => Error(
        $"{(_value.Count == 0 ? "has no 'value'" : "the value is not a list of steps")}; expected {Example}.");

    private HistoryFormatException RegisterWorkload(string sign) => Error(
        $"{sign}, as in Elle's rw-register workload, which is not supported. Record appends to lists instead.");

    private HistoryFormatException Error(string problem) => new(source, _event.Line, problem, _event.Column);

    private readonly record struct Item(Token Token, ListValue Value)
    {
        public bool IsScalar => Token is Token.Integer or Token.String or Token.Keyword;

        public override string ToString() => Token switch
        {
            Token.OpenList => "a list",
            Token.OpenMap => "a map",
            Token.OpenSet => "a set",
            Token.Close => "missing",
            Token.Nil => "nil",
            _ => $"'{Shorten(Value.Bare)}'",
        };
    }
}
