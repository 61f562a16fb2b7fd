namespace Fundamentals.Playground.Sessions;

/// <summary>A run that can go back in time, by replaying its seed and actions.</summary>
internal sealed class Session
{
    /// <summary>Time advances in steps of this size, so goals are judged at the same times at any speed.</summary>
    public const int TickMs = 2;

    private const int LongestStepMs = 500;

    private readonly Setup _setup;

    // After a rewind, this also has the actions that are still to come. Playing repeats them.
    private readonly List<TimedAction> _script;
    private int _applied;

    // How many of the script's first actions came from a link.
    private int _borrowed;

    /// <exception cref="PlaygroundException">One of the actions isn't possible at its time.</exception>
    public Session(Recording recording)
    {
        (_setup, Mission, _script) = (recording.Setup, recording.Mission, [.. recording.Actions]);
        _borrowed = _script.Count;
        Replay(recording.EndMs);
        if (_applied < _script.Count)
            throw ShareLink.Damaged();
    }

    public World World { get; private set; } = null!;

    public Mission? Mission { get; }

    public MissionProgress? Progress { get; private set; }

    /// <summary>Gets the latest time that the current script has reached.</summary>
    public int EndMs { get; private set; }

    /// <summary>Gets a value indicating whether the player made every action, and none came from a link.</summary>
    public bool IsOwn => _borrowed == 0;

    /// <summary>Gets the run up to now.</summary>
    public Recording Recording => new(_setup, Mission, _script[.._applied], World.NowMs);

    /// <summary>Performs an action now, and discards any actions after it.</summary>
    /// <exception cref="PlaygroundException">The action isn't possible, or the run has reached a limit.</exception>
    public void Act(PlayerAction action)
    {
        if (_applied == Recording.MaxActions)
            throw new PlaygroundException($"A run is limited to {Recording.MaxActions} actions. Rewind or start over.");
        Apply(action);
        var changesDrops = action.Verb == "drop" || _script.Skip(_applied).Any(timed => timed.Action.Verb == "drop");
        DiscardFrom(_applied);
        _script.Add(new TimedAction(World.NowMs, action));
        _applied++;
        EndMs = World.NowMs;
        if (changesDrops)
            Replay(EndMs);
    }

    /// <summary>Runs until a time, or until something happens that the player should look at.</summary>
    /// <returns>Why it stopped early, in words that follow "Paused because", or null.</returns>
    public string? Advance(int untilMs) => RunWhile(() => World.NowMs + TickMs <= untilMs);

    /// <summary>Runs until a message is sent, arrives or is lost.</summary>
    /// <returns>The same as <see cref="Advance"/>.</returns>
    public string? Step()
    {
        var (seen, limitMs) = (World.Traffic.VisibleEvents, World.NowMs + LongestStepMs);
        return RunWhile(() => World.Traffic.VisibleEvents == seen && World.NowMs < limitMs);
    }

    public void Seek(int timeMs)
    {
        timeMs = Math.Min(timeMs, EndMs);
        if (timeMs < World.NowMs)
            Replay(timeMs);
        while (World.NowMs + TickMs <= timeMs)
            Tick();
    }

    /// <summary>Goes back to just before the last action.</summary>
    public void Undo()
    {
        if (_applied == 0)
            throw new PlaygroundException("There's nothing to undo yet.");
        EndMs = _script[_applied - 1].AtMs;
        DiscardFrom(_applied - 1);
        Replay(EndMs);
    }

    private void DiscardFrom(int index)
    {
        _script.RemoveRange(index, _script.Count - index);
        _borrowed = Math.Min(_borrowed, index);
    }

    private string? RunWhile(Func<bool> condition)
    {
        var (wasLinearizable, goals) = (World.Judge.IsLinearizable, Progress?.Goals ?? 0);
        while (World.NowMs < Recording.MaxMs && condition())
        {
            if (!Tick())
                continue;
            if (Progress?.PauseReasonSince(goals) is { } reason)
                return reason;
            if (wasLinearizable && !World.Judge.IsLinearizable)
                return "the checker found a read that contradicts an earlier request.";
        }

        return World.NowMs < Recording.MaxMs
            ? null
            : "the run has reached its time limit. You can still share it, rewind it or start over.";
    }

    private void Replay(int untilMs)
    {
        var drops = _script.Where(timed => timed.Action.Verb == "drop").Select(timed => $"{timed.Action.Target}");
        World = new World(_setup, drops.ToHashSet(StringComparer.Ordinal));
        Progress = Mission is null ? null : new MissionProgress(Mission, World);
        _applied = 0;
        EndMs = Math.Max(EndMs, World.NowMs);
        ApplyScript();
        while (World.NowMs + TickMs <= untilMs)
            Tick();
    }

    private bool Tick()
    {
        var hasChanged = World.RunUntil(World.NowMs + TickMs);
        if (hasChanged)
            Progress?.Update();
        EndMs = Math.Max(EndMs, World.NowMs);
        ApplyScript();
        return hasChanged;
    }

    private void ApplyScript()
    {
        for (; _applied < _script.Count && _script[_applied].AtMs == World.NowMs; _applied++)
            Apply(_script[_applied].Action);
    }

    private void Apply(PlayerAction action)
    {
        var suggested = Progress?.NextAction;
        World.Apply(action);
        if (action == suggested)
            Progress!.CompleteStep();
    }
}
