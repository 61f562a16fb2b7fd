using System.Buffers;
using System.Text.RegularExpressions;

namespace Fundamentals.Histories;

/// <summary>
/// Parses extensible data notation (github.com/edn-format/edn), plus the ratios, hexadecimal numbers and symbolic
/// values such as <c>##Inf</c> that Clojure also prints.
/// </summary>
/// <remarks>
/// Keywords (with their colon), symbols and characters become strings. Vectors, lists and sets become a
/// <see cref="ValueList"/>, sorted in the case of a set, and maps become a <see cref="ValueMap"/>. Tags are ignored.
/// </remarks>
internal sealed partial class EdnReader(string text, string source, ParseProgress progress, int firstLine = 1)
{
    public const int DeepestNesting = 100;

    private static readonly SearchValues<char> Delimiters = SearchValues.Create(" \t\r\n\f\v,;\"\\()[]{}\u00a0\u2028\u2029");

    private int _position;
    private int _nesting;
    private (int End, int Breaks, int Start) _counted;

    /// <summary>Reads all elements of a text.</summary>
    public static List<object?> ReadAll(string text, string source)
    {
        var reader = new EdnReader(text, source, new ParseProgress(_ => { }));
        var elements = new List<object?>();
        while (reader.SkipBlank())
            elements.Add(reader.ReadElement());
        return elements;
    }

    /// <summary>
    /// Reads the element that starts at an offset in a line, and returns it with the offset of its end.
    /// </summary>
    public static (object? Value, int End) ReadOne(string text, int at, string source, int line, ParseProgress progress)
    {
        var reader = new EdnReader(text, source, progress, line) { _position = at };
        return (reader.ReadElement(), reader._position);
    }

    /// <summary>Streams the elements, unwrapping top-level collections, so a long file is never one big tree.</summary>
    public IEnumerable<object?> ReadFlattened()
    {
        while (SkipBlank())
        {
            var items = text[_position] switch
            {
                '[' => ReadItems(_position++, ']'),
                '(' => ReadItems(_position++, ')'),
                _ => Unwrap(ReadElement()),
            };
            foreach (var item in items)
                yield return item;
        }

        static IEnumerable<object?> Unwrap(object? element) => element as IEnumerable<object?> ?? [element];
    }

    private object? ReadElement()
    {
        progress.Step();
        var start = _position;
        if (++_nesting > DeepestNesting)
            throw SyntaxError(start, $"is nested deeper than {DeepestNesting} levels.");
        var value = !SkipBlank() ? throw SyntaxError(start, "ends where a value is missing.") : text[_position] switch
        {
            '{' => ReadMap(),
            '[' => new ValueList(ReadItems(_position++, ']')),
            '(' => new ValueList(ReadItems(_position++, ')')),
            '"' => ReadString(),
            '\\' => ReadCharacter(),
            '#' => ReadDispatch(),
            _ => ReadAtom(),
        };
        _nesting--;
        return value;
    }

    private ValueMap ReadMap()
    {
        var (open, place) = (_position++, Place(_position - 1));
        var items = ReadItems(open, '}').ToList();
        if (items.Count % 2 != 0)
            throw SyntaxError(open, $"has a map whose last name, {ValueList.Show(items[^1])}, has no value.");
        var pairs = progress.Track(items.Chunk(2)).Select(pair => (Name: pair[0], Value: pair[1])).ToList();
        var names = new HashSet<object?>(); // order-free: only tested for membership
        return pairs.FindIndex(pair => !names.Add(pair.Name)) is >= 0 and var repeated
            ? throw SyntaxError(open, $"has a map with {pairs[repeated].Name ?? "nil"} twice.")
            : new ValueMap(pairs) { Place = place };
    }

    private IEnumerable<object?> ReadItems(int open, char close)
    {
        while (true)
        {
            if (!SkipBlank())
                throw SyntaxError(open, $"has a {text[open]} that is never closed.");
            if (text[_position] == close)
                break;
            yield return ReadElement();
        }

        _position++;
    }

    private string ReadString()
    {
        var (open, content) = (_position++, new StringBuilder());
        while (_position < text.Length && text[_position] != '"')
        {
            progress.Step();
            if (text[_position] != '\\')
                content.Append(text[_position++]);
            else if (_position + 1 < text.Length)
                content.Append(ReadEscape());
            else
                break;
        }

        progress.ReserveText(content.Length);
        return _position++ < text.Length && text[_position - 1] == '"' ? content.ToString() : throw SyntaxError(open, "has a \" that is never closed.");
    }

    private char ReadEscape()
    {
        var start = _position;
        _position += 2;
        if (text[start + 1] == 'u')
            return CodeUnit(start, ReadToken(4));
        return "tbnrf\\\"".IndexOf(text[start + 1], StringComparison.Ordinal) is >= 0 and var index
            ? "\t\b\n\r\f\\\""[index]
            : throw SyntaxError(start, $"has a string with \\{text[start + 1]}; a backslash is written \\\\.");
    }

    private string ReadCharacter()
    {
        var start = _position;
        var name = (text.Length > ++_position ? text[_position++] : ' ') + ReadToken(int.MaxValue);
        return name switch
        {
            "newline" => "\n",
            "space" => " ",
            "tab" => "\t",
            "return" => "\r",
            "formfeed" => "\f",
            "backspace" => "\b",
            ['u', _, ..] => CodeUnit(start, name[1..]).ToString(),
            [var one] when !char.IsWhiteSpace(one) => name,
            [var high, var low] when char.IsSurrogatePair(high, low) => name,
            _ => throw SyntaxError(start, $"has \\{name}, which is not a valid character."),
        };
    }

    private char CodeUnit(int start, string digits) => digits.Length == 4 && ushort.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit)
        ? (char)unit
        : throw SyntaxError(start, "has a \\u that is not followed by four hexadecimal digits.");

    private object? ReadDispatch()
    {
        var start = _position++;
        if (_position < text.Length && text[_position] == '{')
            return new ValueList(ReadItems(_position++, '}').Select(ValueList.Normalize).OrderBy(SortKey, StringComparer.Ordinal));
        var tag = ReadToken(int.MaxValue);
        return tag switch
        {
            "#Inf" => double.PositiveInfinity,
            "#-Inf" => double.NegativeInfinity,
            "#NaN" => double.NaN,
            [var first, ..] when char.IsLetter(first) || first == ':' => ReadElement(),
            _ => throw SyntaxError(start, $"has #{tag}, which is neither a tag nor a set."),
        };
    }

    private string SortKey(object? element)
    {
        progress.Step();
        return ValueList.Show(element);
    }

    private object? ReadAtom()
    {
        var start = _position;
        var atom = ReadToken(int.MaxValue);
        return atom switch
        {
            "nil" => null,
            "true" => true,
            "false" => false,
            "" => throw SyntaxError(start, $"has an unmatched {text[start]}."),
            [>= '0' and <= '9', ..] or ['+' or '-', >= '0' and <= '9', ..] => ParseNumber(atom, start),
            [':', _, ..] or ['/'] => atom,
            [var first, ..] when char.IsLetter(first) || ".*+!-_?$%&=<>".Contains(first) => atom,
            _ => throw SyntaxError(start, $"has {atom}, which is not a valid value; expected nil, true, false, a number, a \"string\", a :keyword, a [vector] or a {{:map 1}}."),
        };
    }

    private object ParseNumber(string atom, int start)
    {
        if (atom[0] is >= '1' and <= '9' && long.TryParse(atom, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            return number;
        if (!Numbers().IsMatch(atom))
            return ClojureNumbers().IsMatch(atom) ? atom : throw SyntaxError(start, $"has {atom}, which is not a valid number.");
        return ExactNumber.Parse(atom.TrimEnd('N', 'M')) ?? throw SyntaxError(start, ExactNumber.Explain(atom));
    }

    /// <summary>Reads up to the next delimiter, or up to a maximum length.</summary>
    private string ReadToken(int max)
    {
        var rest = text.AsSpan(_position);
        var length = rest.IndexOfAny(Delimiters) is >= 0 and var end ? end : rest.Length;
        var token = progress.Copy(rest[..Math.Min(length, max)]);
        _position += token.Length;
        return token;
    }

    /// <summary>Skips white space, commas, comments and discarded elements.</summary>
    /// <returns>False at the end of the text.</returns>
    private bool SkipBlank()
    {
        while (_position < text.Length)
        {
            if (char.IsWhiteSpace(text[_position]) || text[_position] == ',')
            {
                _position++;
            }
            else if (text[_position] == ';')
            {
                _position = text.IndexOf('\n', _position) is >= 0 and var end ? end : text.Length;
            }
            else if (text[_position] == '#' && _position + 1 < text.Length && text[_position + 1] == '_')
            {
                _position += 2;
                ReadElement();
            }
            else
            {
                return true;
            }
        }

        return false;
    }

    private HistoryFormatException SyntaxError(int at, string problem)
    {
        _counted = default;
        var (line, column) = Place(at);
        return new HistoryFormatException(source, line, problem, column);
    }

    /// <summary>Returns the line and column of an offset, counting on from the previous call.</summary>
    private (int Line, int Column) Place(int at)
    {
        var passed = text.AsSpan(_counted.End, at - _counted.End);
        _counted = (at, _counted.Breaks + passed.Count('\n'), passed.LastIndexOf('\n') is >= 0 and var last ? _counted.End + last + 1 : _counted.Start);
        return (firstLine + _counted.Breaks, at - _counted.Start + 1);
    }

    [GeneratedRegex(@"^[+-]?(0|[1-9][0-9]*)(N|(\.[0-9]*)?([eE][+-]?[0-9]+)?M?)$", RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, 1000)]
    private static partial Regex Numbers();

    [GeneratedRegex("^[+-]?([0-9]+/[0-9]+|0x[0-9a-fA-F]+)$", RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, 1000)]
    private static partial Regex ClojureNumbers();
}
