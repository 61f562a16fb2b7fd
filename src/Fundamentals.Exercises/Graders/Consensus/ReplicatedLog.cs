using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One server's view of the log on which Raft agrees, in <see cref="Chapter07.ExpireTheLock"/>.</summary>
public sealed class ReplicatedLog
{
    private readonly Service _server;
    private readonly LockCluster _cluster;
    private readonly List<int> _results = [];
    private Func<object, int>? _apply;

    internal ReplicatedLog(Service server, LockCluster cluster)
    {
        _server = server;
        _cluster = cluster;
    }

    /// <summary>Sets what this server runs on each entry, in order. A restart replays them all.</summary>
    /// <param name="apply">Changes the server's state, and returns the command's result.</param>
    public void OnCommit(Func<object, int> apply)
    {
        ArgumentNullException.ThrowIfNull(apply);
        _apply = apply;
    }

    /// <summary>
    /// Appends a command, and applies every entry up to it that this server hasn't applied yet. It fails like any
    /// call, and the command may then still be appended.
    /// </summary>
    /// <param name="command">An immutable message, such as a record.</param>
    /// <returns>The result of applying the command.</returns>
    public async Task<int> Commit(object command)
    {
        ArgumentNullException.ThrowIfNull(command);
        if (_apply is null)
            throw new InvalidOperationException("Call OnCommit in the server's startup, before the first Commit.");
        var request = new LockCluster.Append(command, NextEntry: _results.Count + 1);
        var (first, commands) = await _server.Call<LockCluster.Entries>(LockCluster.Raft, request);

        // Another request on this server may have applied some of them in the meantime.
        var skipped = first - 1;
        var length = skipped + commands.Length;
        while (_results.Count < length)
        {
            _results.Add(_apply(commands[_results.Count - skipped]));
            _cluster.Compare(_server.Name, entry: _results.Count, _results[^1]);
        }

        return _results[length - 1];
    }
}
