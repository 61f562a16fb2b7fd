using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Display updates and clearing never fill a cell's output, but can come faster than a client draws them. Once a cell
/// has sent many outputs, this holds them back and passes on only the latest at each flush. Not thread-safe.
/// </summary>
internal sealed class RedrawThrottle(Action<CellOutput> emit)
{
    // Enough for every step of a progress bar. A large output counts as several messages.
    private const int FreeMessages = 2_000;
    private const int CharactersPerMessage = 1_000;

    private readonly Dictionary<string, DisplayOutput> _updates = new(StringComparer.Ordinal);

    // The latest clearing, and everything since.
    private readonly Queue<CellOutput> _frame = new();
    private long _messages;

    public bool NeedsFlush => _frame.Count > 0 || _updates.Count > 0;

    public void Add(CellOutput output, OutputSize size)
    {
        var isThrottled = _messages > FreeMessages;
        _messages += 1 + ((size.Characters + size.RichCharacters) / CharactersPerMessage);
        if (isThrottled && output is DisplayOutput { IsUpdate: true, DisplayId: { } id } update)
            _updates[id] = update;
        else if (isThrottled && output is ClearOutput)
            StartFrame(output);
        else if (_frame.Count > 0)
            _frame.Enqueue(output);
        else
            emit(output);
    }

    public void Flush()
    {
        while (_frame.TryDequeue(out var output))
            emit(output);
        foreach (var update in _updates.Values)
            emit(update);
        _updates.Clear();
    }

    private void StartFrame(CellOutput clear)
    {
        while (_frame.TryDequeue(out var skipped))
        {
            if (skipped is DisplayOutput { DisplayId: { } id })
                _updates.Remove(id);
        }

        _frame.Enqueue(clear);
    }
}
