namespace Fundamentals.Transactions;

/// <summary>
/// Splits EDN or JSON into tokens as it streams by. The two differ only in punctuation, as far as histories use them.
/// Unlike <see cref="EdnReader"/> it builds no tree, because a transaction history can be hundreds of megabytes long.
/// </summary>
internal sealed class ElleScanner(TextReader reader, string source, Action<long> checkpoint)
{
    private const int EndOfText = -1;

    private readonly char[] _buffer = new char[16 * 1024];
    private char[] _text = new char[64];
    private int _textLength;
    private int _at;
    private int _length;
    private long _bufferOffset;
    private long _lineOffset;
    private int _line = 1;

    public enum Token : byte
    {
        End,
        OpenList,
        OpenMap,
        OpenSet,
        Close,
        Nil,
        Integer,
        String,
        Keyword,

        /// <summary>Any other atom, such as a fraction, a boolean or a symbol.</summary>
        Other,
    }

    /// <summary>Gets the last token's line and column, both from 1.</summary>
    public (int Line, int Column) Place { get; private set; }

    public long Integer { get; private set; }

    /// <summary>Gets the last atom's text, without a string's quotes or a keyword's colon.</summary>
    public ReadOnlySpan<char> Text => _text.AsSpan(0, _textLength);

    public Token Next()
    {
        while (true)
        {
            var first = SkipBlanks();
            Place = (_line, (int)Math.Min(_bufferOffset + _at - _lineOffset + 1, int.MaxValue));
            _textLength = 0;
            switch (first)
            {
                case EndOfText:
                    return Token.End;
                case '[' or '(':
                    return Take(Token.OpenList);
                case '{':
                    return Take(Token.OpenMap);
                case ']' or ')' or '}':
                    return Take(Token.Close);
                case '"':
                    return ReadString();
                case ':':
                    _at++;
                    ReadWord();
                    return Token.Keyword;
                case '\\':
                    _at++;
                    Keep(Peek() == EndOfText ? '\\' : _buffer[_at++]);
                    ReadWord();
                    return Token.Other;
                case >= '0' and <= '9' when TryReadDigits():
                    return Token.Integer;
                case < ' ':
                    throw Error("contains a control character; expected EDN or JSON text in UTF-8 or UTF-16.");
                default:
                    if (ReadAtom() is { } token)
                        return token;
                    break;
            }
        }
    }

    /// <summary>Consumes the colon after the name of a JSON property.</summary>
    public void SkipColon()
    {
        if (SkipBlanks() != ':')
            throw Error($"has no colon after \"{Text}\".");
        _at++;
    }

    public HistoryFormatException Error(string problem) => new(source, Place.Line, problem, Place.Column);

    /// <returns>Null for a tag such as <c>#jepsen.history.Op</c> or a comment, which are ignored.</returns>
    private Token? ReadAtom()
    {
        ReadWord();
        switch (Text)
        {
            case [(>= '0' and <= '9') or '-' or '+', ..]:
                return ParseNumber();
            case "nil" or "null":
                return Token.Nil;
            case "#" when Peek() == '{':
                return Take(Token.OpenSet);
            case ['#', '_', ..]:
                throw Error("has a #_, which is not supported here; delete the discarded element.");
            case ['#', not '#', ..]:
                return null;
            case ['/', '/', ..]:
                SkipLine();
                return null;
            default:
                return Token.Other;
        }
    }

    // The fast path for most of a history's tokens: a short run of digits that ends within the buffer.
    private bool TryReadDigits()
    {
        const int MaxDigits = 18;
        var rest = _buffer.AsSpan(_at, Math.Min(_length - _at, MaxDigits + 1));
        var (count, integer) = (0, 0L);
        for (; count < rest.Length && char.IsAsciiDigit(rest[count]); count++)
        {
            integer = (10 * integer) + (rest[count] - '0');
            _text[count] = rest[count];
        }

        if (count == rest.Length || rest[count] is not (' ' or ',' or ']' or '}'))
            return false;
        (Integer, _textLength, _at) = (integer, count, _at + count);
        return true;
    }

    private Token ParseNumber()
    {
        if (long.TryParse(Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var integer))
        {
            Integer = integer;
            return Token.Integer;
        }

        // 1.0, 1e3 and Clojure's 1N are integers too.
        if (ExactNumber.Parse(Text.TrimEnd("NM").ToString()) is not long number)
            return Token.Other;
        Integer = number;
        return Token.Integer;
    }

    private void ReadWord()
    {
        while (Peek() is (>= 'a' and <= 'z')
            or (> ' ' and not (',' or '[' or ']' or '{' or '}' or '(' or ')' or '"' or ';' or '\u00a0')))
            Keep(_buffer[_at++]);
    }

    private Token ReadString()
    {
        _at++;
        for (var next = ReadInString(); next != '"'; next = ReadInString())
            Keep(next == '\\' ? ReadEscape() : next);
        return Token.String;
    }

    private char ReadEscape()
    {
        var escaped = ReadInString();
        if (escaped != 'u')
        {
            return "tbnrf\\\"/".IndexOf(escaped, StringComparison.Ordinal) is >= 0 and var index
                ? "\t\b\n\r\f\\\"/"[index]
                : throw Error($"has a string with \\{escaped}; a backslash is written \\\\.");
        }

        ReadOnlySpan<char> digits = [ReadInString(), ReadInString(), ReadInString(), ReadInString()];
        return ushort.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit)
            ? (char)unit
            : throw Error("has a \\u that is not followed by four hexadecimal digits.");
    }

    private char ReadInString()
    {
        if (Peek() == EndOfText)
            throw Error("has a \" that is never closed.");
        var next = _buffer[_at++];
        if (next is '\n' or '\r')
            CountLine(next);
        return next;
    }

    private int SkipBlanks()
    {
        while (true)
        {
            var next = Peek();
            if (next is ' ' or ',' or '\t' or '\f' or '\u00a0' or '\ufeff')
                _at++;
            else if (next is '\n' or '\r')
                CountLine(_buffer[_at++]);
            else if (next == ';')
                SkipLine();
            else
                return next;
        }
    }

    private void SkipLine()
    {
        while (Peek() is not (EndOfText or '\n' or '\r'))
            _at++;
    }

    private void CountLine(char lineBreak)
    {
        if (lineBreak == '\n' || Peek() != '\n')
            (_line, _lineOffset) = (_line + 1, _bufferOffset + _at);
    }

    private Token Take(Token bracket)
    {
        Keep(_buffer[_at++]);
        return bracket;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Keep(char next)
    {
        if (_textLength == _text.Length)
            GrowText();
        _text[_textLength++] = next;
    }

    private void GrowText()
    {
        if (_text.Length > Array.MaxLength / 4)
            throw Error("has a value of more than 500 million characters.");
        checkpoint(2L * _text.Length * sizeof(char));
        Array.Resize(ref _text, 2 * _text.Length);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int Peek() => _at < _length ? _buffer[_at] : Refill();

    private int Refill()
    {
        checkpoint(0);
        _bufferOffset += _length;
        (_at, _length) = (0, reader.Read(_buffer));
        return _length > 0 ? _buffer[0] : EndOfText;
    }
}
