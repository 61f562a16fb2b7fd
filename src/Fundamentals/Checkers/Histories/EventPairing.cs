namespace Fundamentals.Histories;

/// <summary>Pairs invocations with their completions to form operations.</summary>
internal sealed class EventPairing(string source, Action? onStep = null)
{
    /// <summary>
    /// The process that injects faults in a Jepsen test. It isn't a client, and logs <c>info</c> at both the start and
    /// end of a fault, so its events are left out of the history.
    /// </summary>
    public const string Nemesis = "nemesis";

    private readonly List<Operation> _operations = [];
    private readonly Dictionary<string, int> _running = new(StringComparer.Ordinal);

    public History Pair(IEnumerable<HistoryEvent> events)
    {
        var inOrder = events.ToList();
        var hasTimes = inOrder.Count > 0 && inOrder.TrueForAll(item => item.At is not null);
        for (var position = 0; position < inOrder.Count; position++)
        {
            onStep?.Invoke();
            var item = inOrder[position];
            var at = hasTimes ? item.At!.Value : TimeSpan.FromMilliseconds(position);
            if (item.Type == HistoryEventType.Invoke)
                Begin(item, position, at);
            else
                End(item, position, at);
        }

        return new History(_operations, hasTimes);
    }

    private void Begin(HistoryEvent item, int position, TimeSpan at)
    {
        if (_running.TryGetValue(item.Process, out var running))
            throw new HistoryFormatException(source, item.Line, $"process {item.Process} begins {item.Action} while its {_operations[running].Action}{LineOf(running)} is still running; a process runs one operation at a time.");
        _running.Add(item.Process, _operations.Count);
        _operations.Add(new Operation
        {
            Process = item.Process,
            Action = item.Action,
            Key = item.Key,
            Input = item.Value,
            Outcome = Outcome.Unknown,
            Invoke = position,
            InvokedAt = at,
            Index = _operations.Count,
            Line = item.Line,
        });
    }

    private void End(HistoryEvent item, int position, TimeSpan at)
    {
        if (!_running.Remove(item.Process, out var index))
        {
            if (item is { Process: Nemesis, Type: HistoryEventType.Info })
                return;
            throw new HistoryFormatException(source, item.Line, $"process {item.Process} ends {item.Action} without a matching invoke.");
        }

        var begun = _operations[index];
        if (begun.Action != item.Action)
            throw new HistoryFormatException(source, item.Line, $"process {item.Process} ends {item.Action}, but its pending operation{LineOf(index)} is {begun.Action}.");
        if (item.Key is not null && item.Key != begun.Key)
            throw new HistoryFormatException(source, item.Line, $"process {item.Process} ends {item.Action} on key {item.Key}, but its pending operation{LineOf(index)} is on {begun.Key ?? "none"}.");
        if (at < begun.InvokedAt)
            throw new HistoryFormatException(source, item.Line, $"process {item.Process} ends {item.Action} at {at.TotalMilliseconds} ms, before it began at {begun.InvokedAt.TotalMilliseconds} ms.");
        _operations[index] = item.Type switch
        {
            HistoryEventType.Ok => begun with { Outcome = Outcome.Ok, Output = item.Value, Ended = position, ReturnedAt = at },
            HistoryEventType.Fail => begun with { Outcome = Outcome.Failed, Ended = position, ReturnedAt = at },
            _ => begun with { Ended = position, ReturnedAt = at },
        };
    }

    private string LineOf(int index) => _operations[index].Line > 0 ? $" (line {_operations[index].Line})" : string.Empty;
}
