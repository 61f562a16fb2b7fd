using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Markup;
using static System.FormattableString;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Passes on a cell's output up to a limit. After that it keeps only the latest output, the tail, and shows a note
/// that counts the rest. Not thread-safe.
/// </summary>
/// <param name="emit">Receives what is to be shown, and its size.</param>
/// <param name="limit">How much to pass on. The output that crosses the limit is still included.</param>
internal sealed class OutputLimiter(Action<CellOutput, OutputSize> emit, OutputSize limit)
{
    private static int Notes;

    private readonly OutputSize _tailLimit = limit with { Characters = 4_000, Lines = 20, Blocks = 10 };
    private readonly Queue<Piece> _tail = new();
    private OutputSize _shown;
    private OutputSize _tailSize;
    private (long Characters, long Lines, long Values) _leftOut;
    private StreamName? _lastStream;
    private string? _noteId;

    /// <summary>Gets a value indicating whether the note is out of date.</summary>
    public bool NeedsFlush { get; private set; }

    public void Add(CellOutput output)
    {
        switch (output)
        {
            case StreamOutput stream:
                var blocks = stream.Name == _lastStream ? 0 : 1;
                _lastStream = stream.Name;
                Add(new Piece(stream, new(stream.Text.Length, stream.Text.AsSpan().Count('\n'), blocks, 0)));
                break;
            case DisplayOutput display:
                AddDisplay(display);
                break;
            case ClearOutput:
                ForgetTail();
                (_shown, _lastStream) = (default, null);
                emit(output, default);
                break;
            default:
                // A cell has one result or error, which always appears.
                End();
                emit(output is ResultOutput { Data: var data }
                    ? new ResultOutput(Shortening.Shorten(data, limit).Value)
                    : output, default);
                break;
        }
    }

    /// <summary>Updates the note. It quotes the tail, because a cell that the book stops never gets to end.</summary>
    public void Flush()
    {
        if (!NeedsFlush)
            return;
        NeedsFlush = false;
        var latest = string.Concat(_tail.Select(piece => Shortening.Shorten(piece.Text, _tailLimit.Characters)));
        UpdateNote($"… Output limit reached: {LeftOut()} left out so far. The latest output:\n{latest}");
    }

    /// <summary>Completes the note and shows the tail.</summary>
    public void End()
    {
        if (_noteId is null)
            return;
        UpdateNote($"… Output limit reached: {LeftOut()} left out …");
        Piece[] tail = [.. _tail];
        ForgetTail();
        foreach (var piece in tail)
            Show(piece);
        // Leaves a little room for what follows the result, such as the output of a task that outlives the cell.
        _shown = (limit - _tailLimit) with { Lines = 0 };
    }

    private void AddDisplay(DisplayOutput display)
    {
        var (value, size) = Shortening.Shorten(display.Data, limit);
        display = display with { Data = value };
        if (!display.IsUpdate)
        {
            _lastStream = null;
            Add(new Piece(display, size));
        }
        else if (_tail.FirstOrDefault(piece => piece.DisplayId == display.DisplayId) is { } held)
        {
            held.Output = display with { IsUpdate = false };
            NeedsFlush = true;
        }
        else
        {
            emit(display, size);
        }
    }

    private void Add(Piece piece)
    {
        if (_noteId is null && !_shown.Exceeds(limit))
        {
            _shown += Show(piece);
            return;
        }

        if (_noteId is null)
        {
            _noteId = Invariant($"output-limit-{Interlocked.Increment(ref Notes)}");
            emit(new DisplayOutput(MimeBundle.FromText("… Output limit reached …"), _noteId), default);
        }

        NeedsFlush = true;
        _tail.Enqueue(piece);
        _tailSize += piece.Size;
        while (_tail.Count > 1 && _tailSize.Exceeds(_tailLimit))
            LeaveOut(_tail.Dequeue());
    }

    private OutputSize Show(Piece piece)
    {
        var (output, size) = (piece.Output, piece.Size);
        if (output is StreamOutput stream && size.Characters > limit.Characters)
        {
            var text = Shortening.Shorten(stream.Text, limit.Characters);
            (output, size) = (stream with { Text = text }, size with { Characters = text.Length });
        }

        emit(output, size);
        return size;
    }

    private void LeaveOut(Piece piece)
    {
        _tailSize -= piece.Size;
        if (piece.Output is StreamOutput)
        {
            _leftOut.Characters += piece.Size.Characters;
            _leftOut.Lines += piece.Size.Lines;
        }
        else
        {
            _leftOut.Values++;
        }
    }

    private void ForgetTail()
    {
        _tail.Clear();
        (_tailSize, _leftOut, _noteId, NeedsFlush) = (default, default, null, false);
    }

    private void UpdateNote(string text) =>
        emit(new DisplayOutput(MimeBundle.FromText(text), _noteId, IsUpdate: true), default);

    private string LeftOut()
    {
        var (characters, lines, values) = _leftOut;
        var text = Plural.Count(characters, "character");
        if (lines > 0)
            text = $"{Plural.Count(lines, "line")} ({text})";
        return (characters, values) switch
        {
            (0, 0) => "nothing",
            (_, 0) => text,
            (0, _) => Plural.Count(values, "displayed value"),
            _ => $"{text} and {Plural.Count(values, "displayed value")}",
        };
    }

    private sealed class Piece(CellOutput output, OutputSize size)
    {
        public CellOutput Output { get; set; } = output;

        public OutputSize Size => size;

        public string? DisplayId => (Output as DisplayOutput)?.DisplayId;

        public string Text => Output is DisplayOutput display ? $"{display.Data.Text}\n" : ((StreamOutput)Output).Text;
    }
}
