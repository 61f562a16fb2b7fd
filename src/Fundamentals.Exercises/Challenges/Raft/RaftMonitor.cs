using Fundamentals.Simulator;
using static Fundamentals.Exercises.RaftServer;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Reads a server's status after each of its handlers, and checks what has changed.</summary>
internal sealed class RaftMonitor
{
    private const int ChangesInDiagram = 8;

    private readonly TestRun _run;
    private readonly Dictionary<string, ObservedServer> _servers;
    private readonly RaftInvariants _invariants;
    private readonly List<long> _sentByHandler = [];
    private readonly Dictionary<long, int> _senderTerms = [];

    // Reports prefer the messages that led to or came from a change of status, which hides idle heartbeats.
    private readonly HashSet<long> _notable = [];
    private readonly List<TimeSpan> _changeTimes = [];

    public RaftMonitor(TestRun run)
    {
        _run = run;
        _servers = run.Nodes.ToDictionary(name => name, name => new ObservedServer(name));
        _invariants = new RaftInvariants([.. _servers.Values], Fail);
        run.AfterHandler = name => Observe(_servers[name]);
        run.DescribeNodes = () => ClusterReport.Describe(run, _servers.Values);
        run.OnSend = (_, to, _) =>
        {
            if (IsServer(to))
                _sentByHandler.Add(run.Simulation.Network.MessageCount);
        };
    }

    public ObservedServer this[string name] => _servers[name];

    public bool IsServer(string name) => _servers.ContainsKey(name);

    private void Fail(RaftProperty property, string evidence, int? logIndex = null)
    {
        var origin = _run.Limits.Cause is Message cause && _senderTerms.TryGetValue(cause.Id, out var term)
            ? $" (sent in term {term})"
            : "";
        var moment = $"It happened on {_run.Limits.Node} {_run.Limits.Activity}{origin}.";
        _run.Fail(property.ViolatedBy($"{evidence}\n{moment}") with
        {
            Involved = _run.Nodes,
            LogIndex = logIndex,
            Relevant = message => _notable.Contains(message.Id),
            From = _changeTimes.Count > ChangesInDiagram ? _changeTimes[^ChangesInDiagram] : TimeSpan.Zero,
        });
    }

    private void Observe(ObservedServer server)
    {
        var instance = (RaftServer)_run.InstanceOf(server.Name)!;
        var isNew = server.Instance != instance;
        if (isNew)
        {
            // A server may forget a term that it has never revealed to another.
            (server.Instance, server.Term, server.IsLeader) = (instance, server.LastSentTerm, false);
            (server.LastApplied, server.LastAppliedSequenceNum) = (0, 0);
        }

        var before = new Summary(server.Term, server.IsLeader, server.Log.Count, server.LastApplied);
        var kept = ReadStatus(server);
        var after = new Summary(server.Term, server.IsLeader, server.Log.Count, server.LastApplied);
        var hasChanged = before != after || kept < before.LogLength;
        if ((hasChanged || isNew) && _run.Recorder is { RecordsState: true } recorder)
            recorder.Record(server.Describe(kept));
        TrackMessages(server, hasChanged);
        if (!hasChanged)
            return;
        if (_changeTimes.Count == 0 || _changeTimes[^1] != _run.Now)
            _changeTimes.Add(_run.Now);
        NoteChange(server, before, kept);
        CheckRole(server, before, kept);
        CheckLog(server, before, kept);
    }

    // The getter is the learner's code, but runs outside the sandbox.
    private int ReadStatus(ObservedServer server)
    {
        var kept = 0;
        Exception? failure = null;
        IReadOnlyList<Entry>? log = null;
        _run.Limits.EnterGetter(nameof(RaftServer.Status));
        try
        {
            (server.Term, server.IsLeader, log, server.LastApplied) = server.Instance!.Status;
            kept = log is null ? 0 : server.CopyLog(log);
        }
        catch (Exception error) when (error is not (ViolationException or ThreadInterruptedException))
        {
            failure = error;
        }

        if (failure is NotSolvedException or NotImplementedException)
            _run.ReachStub(failure);
        if (failure is InsufficientExecutionStackException)
            _run.Fail(_run.Limits.EndlessLoop());
        _run.Limits.ExitHandler();
        if (failure is not null)
        {
            var place = SandboxedNode.Locate(failure) is { } method ? $" in {method}" : "";
            FailToRead(server, $"It threw {failure.GetType().Name}{place}: {failure.Message}");
        }

        if (log is null)
            FailToRead(server, "Log is null.");
        if (server.Log.FindIndex(kept, entry => entry is null) is >= 0 and var position)
            FailToRead(server, $"Log[{position}] is null.");
        return kept;
    }

    private void FailToRead(ObservedServer server, string reason)
    {
        server.IsUnreadable = true;
        _run.Fail(RaftProperty.ValidStatus.ViolatedBy($"{server.Name}'s Status can't be read\n{reason}"));
    }

    private void TrackMessages(ObservedServer server, bool hasChanged)
    {
        if (_run.Limits.Cause is Message cause && _senderTerms.TryGetValue(cause.Id, out var term))
        {
            server.Heard.Add((cause.From, term));
            if (hasChanged)
                _notable.Add(cause.Id);
        }

        foreach (var id in _sentByHandler)
        {
            _senderTerms[id] = server.LastSentTerm = server.Term;
            server.HasSent = true;
            if (hasChanged)
                _notable.Add(id);
        }

        _sentByHandler.Clear();
    }

    private void NoteChange(ObservedServer server, Summary before, int kept)
    {
        if (!_run.Simulation.Trace.IsOn)
            return;
        if (server.IsLeader && !before.Leads(server.Term))
            server.Instance!.NoteInTrace($"leader of term {server.Term}");
        else if (server.LastApplied > before.LastApplied)
            server.Instance!.NoteInTrace($"applied {server.LastApplied}");
        else if (kept < before.LogLength)
            server.Instance!.NoteInTrace($"log cut to {kept}");
    }

    private void CheckRole(ObservedServer server, Summary before, int kept)
    {
        if (server.Term < before.Term)
            Fail(RaftProperty.MonotonicTerms, $"{server.Name} went from term {before.Term} back to {server.Term}");
        if (server.IsLeader && !before.Leads(server.Term))
            _invariants.OnElected(server);
        else if (server.IsLeader && kept < before.LogLength)
        {
            var evidence = $"{server.Name} removed its entry {kept + 1} while it was leader";
            Fail(RaftProperty.LeaderAppendOnly, evidence, kept + 1);
        }
    }

    private void CheckLog(ObservedServer server, Summary before, int kept)
    {
        var (name, lastApplied) = (server.Name, server.LastApplied);
        if (kept < before.LastApplied)
            Fail(RaftProperty.StateMachineSafety, $"{name} removed entry {kept + 1} after applying it", kept + 1);
        if (lastApplied > server.Log.Count)
            Fail(RaftProperty.StateMachineSafety, $"{name} applied entry {lastApplied}, which isn't in its log");
        if (lastApplied < before.LastApplied)
            Fail(RaftProperty.ValidStatus, $"{name}'s LastApplied went from {before.LastApplied} to {lastApplied}");

        for (var index = kept + 1; index <= server.Log.Count; index++)
            _invariants.OnStored(server, index);
        if (kept < before.LogLength)
            _invariants.CheckLastCommit();
        for (var index = before.LastApplied + 1; index <= lastApplied; index++)
        {
            _invariants.OnApplied(server, index);
            if (server.Log[index - 1].Command is ClientRequest request)
                server.LastAppliedSequenceNum = Math.Max(server.LastAppliedSequenceNum, request.SequenceNum);
        }
    }

    private readonly record struct Summary(int Term, bool IsLeader, int LogLength, int LastApplied)
    {
        public bool Leads(int term) => IsLeader && Term == term;
    }
}
