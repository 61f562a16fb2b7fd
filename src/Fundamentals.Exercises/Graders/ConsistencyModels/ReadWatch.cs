using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Has an answer do a read, and judges by the messages it sent how it was done.</summary>
internal sealed class ReadWatch(Trace trace, Func<StoreClient, string, long, Task<string?>> read)
{
    private Finding? _found;
    private int _open;

    public static Finding Right { get; } = new("every read reflects the client's writes, and goes to the primary only "
        + "if the local replica is stale or unavailable");

    /// <summary>Gets what the answer threw that a store does not; it ends the run.</summary>
    public Exception? Error { get; private set; }

    /// <summary>Gets a value indicating whether enough is known.</summary>
    public bool IsOver => Error is not null;

    /// <summary>Gets what was found, of several faults the first.</summary>
    public Finding Result => _open > 0
        ? new Finding(
            "a read that never completed",
            "One of your reads never completes. Try the primary once, and let the exception propagate if it's "
                + "unavailable.")
        : _found ?? Right;

    public async Task Read(StoreClient client, string key, long written)
    {
        var (near, from) = (client.Replica, trace.Events.Count);
        _open++;
        string? value = null;
        Exception? failure = null;
        try
        {
            value = await read(client, key, written);
        }
        catch (Exception error)
        {
            // The answer may throw anything. What the store throws is for the user; the rest is a fault of the answer.
            failure = error;
            if (error is not (UnavailableException or TimeoutException))
                Error ??= error;
        }

        _open--;
        if (Error is null)
            Judge(client, near, written, value, failure, Asked(client.Name, from));
        client.Replica = near;
    }

    /// <summary>What a client has asked since, and been answered; null for no answer.</summary>
    private List<(string Replica, string? Value, bool IsAnswered)> Asked(string client, int from)
    {
        var events = trace.Events.Skip(from).ToList();
        var answers = events.Where(happened => happened is { Kind: TraceKind.Deliver, Message.Body: ReadAnswer } && happened.Message.To == client).ToLookup(happened => happened.Message!.Request);
        return
        [
            .. events.Where(happened => happened is { Kind: TraceKind.Send, Message.Body: ReadRequest } && happened.Message.From == client).Select(happened =>
            {
                var answered = answers[happened.Message!.Request].Select(answer => (ReadAnswer)answer.Message!.Body).ToList();
                return (happened.Message.To, answered.FirstOrDefault()?.Value, answered.Count > 0);
            }),
        ];
    }

    private void Judge(StoreClient client, string near, long written, string? value, Exception? failure, List<(string Replica, string? Value, bool IsAnswered)> asked)
    {
        var trail = asked.Select(ask => $"{ask.Replica} {(ask.IsAnswered ? $"returned {ask.Value ?? "null"}" : "was unavailable")}");
        var text = $"{client.Name} (local replica {near}) had written version {written}: {string.Join(", ", trail)}; your function {(failure is null ? $"returned {value ?? "null"}" : $"threw {failure.GetType().Name}")} and left client.Replica set to {client.Replica}";
        if (FaultOf(near, written, value, failure, asked) is { } fault)
            _found ??= new Finding(text, fault);
        if (client.Replica != near)
            _found ??= new Finding(text, "Your function doesn't restore client.Replica, so later reads go to the wrong "
                + "replica. Save it before you change it, and restore it in a finally block in case the read throws.");
    }

    /// <summary>What is wrong with whom it asked, or with what it made of the answers; null if nothing is.</summary>
    private static string? FaultOf(string near, long written, string? value, Exception? failure, List<(string Replica, string? Value, bool IsAnswered)> asked)
    {
        if (asked.Count == 0 || asked[0].Replica != near)
            return "Your function doesn't try the local replica first. It can serve most reads and keep that load off "
                + "the primary, and client.Replica already points to it.";
        var primary = asked.Where(ask => ask.Replica == "primary").ToList();
        var isNearEnough = asked[0].IsAnswered && VersionOf(asked[0].Value) >= written;
        if (isNearEnough && primary.Count > 0 && written > 0 && VersionOf(asked[0].Value) > written)
            return "Your function calls the primary even though the local replica is ahead of the client's last "
                + "write. Someone else may have written since, so accept any version that is at least writtenVersion.";
        if (isNearEnough && primary.Count > 0)
            return "Your function calls the primary even though the local replica has the client's last write. An "
                + "equal version is fresh enough, and a client that hasn't written can accept any value."
                + AdviseOnTextOrder(asked[0].Value, written);
        if (failure is not null && asked.TrueForAll(ask => ask.IsAnswered))
            return "Your function throws even though every request it made succeeded.";
        if (value is not null && !asked.Exists(ask => ask.Value == value))
            return "Your function returns a value that no replica returned.";
        if (failure is null && primary.Count > 0 && asked.TrueForAll(ask => !ask.IsAnswered))
            return "Your function returns null when neither server responds, which says that there is no profile. Let "
                + "the exception propagate.";
        if (failure is null && VersionOf(value) < written && (asked[0].IsAnswered || primary.Count > 0))
        {
            if (primary.Exists(ask => ask.IsAnswered))
                return "Your function reads from the primary but ignores the result. Return the primary's response.";
            return primary.Exists(ask => !ask.IsAnswered)
                ? "Your function returns a stale version when the primary is unavailable. The user would think that "
                    + "their change was lost, so let the exception propagate."
                : "Your function returns a version older than what the client has written. Fall back to the primary "
                    + "when the local replica is stale." + AdviseOnTextOrder(value, written);
        }

        if (!isNearEnough && primary.Count == 0)
            return "Your function doesn't fall back to the primary when the local replica is unavailable or stale. "
                + "Catch UnavailableException and TimeoutException from the local read, and treat them like a stale "
                + "result.";
        return failure is null && !asked.Exists(ask => ask.IsAnswered && ask.Value == value)
            ? "Your function returns a value that no replica returned."
            : null;
    }

    private static string AdviseOnTextOrder(string? value, long written) =>
        value is not null && (string.CompareOrdinal(value, $"{written}") < 0) != (VersionOf(value) < written)
            ? " Compare with long.Parse(value ?? \"0\"), because as a string \"10\" comes before \"9\"."
            : "";

    private static long VersionOf(string? value) => long.TryParse(value, out var version) ? version : 0;
}
