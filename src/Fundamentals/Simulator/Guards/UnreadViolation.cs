namespace Fundamentals.Simulator;

/// <summary>Warns about a staged run's broken rule, unless the program reads it or draws the run.</summary>
/// <remarks>
/// The program can do that only after the run, so the warning waits for the end of the cell, or else of the process.
/// This doesn't refer to its simulation, so waiting doesn't keep a trace in memory.
/// </remarks>
internal sealed class UnreadViolation
{
    private string? _violation;
    private string? _lastRead;
    private bool _isPending;

    public string? Warning => _violation is null || _violation == _lastRead
        ? null
        : $"Invariant broken: {_violation}. Draw the run with Lifelines.Of(sim), or check sim.Violation.";

    /// <summary>Call this whenever a run stops, because it may be the last one.</summary>
    public void Update(string? violation)
    {
        _violation = violation;
        if (Warning is null)
        {
            StopWaiting();
        }
        else if (!_isPending)
        {
            _isPending = true;
            if (!NotebookHost.TryWarnAtCellEnd(TakeWarning))
                ProcessEnd.Add(this);
        }
    }

    public void OnRead(string? violation)
    {
        _lastRead = violation ?? _lastRead;
        if (_isPending && Warning is null)
            StopWaiting();
    }

    private void StopWaiting()
    {
        if (_isPending)
            ProcessEnd.Remove(this);
        _isPending = false;
    }

    private string? TakeWarning()
    {
        var warning = Warning;
        OnRead(_violation);
        return warning;
    }

    private static class ProcessEnd
    {
        private static readonly Lock Gate = new();
        private static readonly HashSet<UnreadViolation> Pending = [];
        private static bool IsSubscribed;

        public static void Add(UnreadViolation unread)
        {
            lock (Gate)
            {
                if (!IsSubscribed)
                    AppDomain.CurrentDomain.ProcessExit += static (_, _) => Print();
                IsSubscribed = true;
                Pending.Add(unread);
            }
        }

        public static void Remove(UnreadViolation unread)
        {
            lock (Gate)
                Pending.Remove(unread);
        }

        private static void Print()
        {
            lock (Gate)
            {
                foreach (var warning in Pending.Select(unread => unread.Warning).OfType<string>().Distinct())
                    Console.Error.WriteLine($"Warning: {warning}");
            }
        }
    }
}
