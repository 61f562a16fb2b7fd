using Fundamentals.Checkers;
using Fundamentals.Faults;
using Fundamentals.Histories;

namespace Fundamentals.Labs;

/// <summary>Somebody who looks at one value of a store, and perhaps changes it, again and again.</summary>
/// <param name="Name">Who.</param>
/// <param name="Read">Reads the value, null if there is none; throws if no answer comes.</param>
/// <param name="Write">Writes a value; throws if no confirmation comes. Null for somebody who only looks.</param>
public sealed record LabUser(string Name, Func<Task<string?>> Read, Func<string, Task>? Write = null);

/// <summary>What users asked and were told, and what was cut meanwhile.</summary>
/// <param name="History">What they did. Each value was written once; whatever ended in an exception has an unknown outcome.</param>
/// <param name="Faults">The lab's partitions and isolations, in the time of the history.</param>
public sealed record LabRecording(History History, FaultSchedule Faults)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Gets what users began while something was cut off.</summary>
    public IEnumerable<Operation> WhileCut => History.Operations.Where(operation =>
        Faults.Faults.Any(fault => operation.InvokedAt >= fault.At && operation.InvokedAt < (fault.At + fault.For ?? TimeSpan.MaxValue)));

    /// <summary>Asks the checker whether what users saw keeps a promise.</summary>
    /// <param name="model">The promise, as <see cref="ConsistencyModel.Named"/> knows it, such as <c>linearizable</c>.</param>
    /// <returns>A word for a table: <c>yes</c>, <c>no</c>, or <c>undecided</c> where the history does not tell.</returns>
    /// <exception cref="ArgumentException">There is no such model.</exception>
    public string Keeps(string model) => Check(model) switch
    {
        Satisfied => "yes",
        Violated => "no",
        _ => "undecided",
    };

    /// <inheritdoc cref="Keeps"/>
    /// <returns>The verdict, with the operations that contradict each other if there are any.</returns>
    public Verdict Check(string model)
    {
        // A write in doubt that nobody has read may as well never have happened. A cut leaves dozens, and each doubles the search.
        var read = History.Operations.Where(asked => asked.Action == "read").Select(asked => asked.Output).ToHashSet();
        return ConsistencyModel.Named(model).Check(History.Where(asked => asked is not { Action: "write", Outcome: Outcome.Unknown } || read.Contains(asked.Input)));
    }

    /// <summary>Gets how long a user waits for an answer, in the middle: half of the answers take longer.</summary>
    /// <param name="user">The user's name.</param>
    /// <param name="action"><c>read</c> or <c>write</c>.</param>
    /// <returns>The median, in milliseconds with one decimal.</returns>
    /// <exception cref="ArgumentException">The user got no answer to any such request.</exception>
    public double MedianMs(string user, string action)
    {
        double[] times = [.. History.Operations.Where(asked => asked.Process == user && asked.Action == action && asked.Outcome == Outcome.Ok)
            .Select(asked => (asked.ReturnedAt!.Value - asked.InvokedAt).TotalMilliseconds).Order()];
        return times.Length > 0 ? Math.Round(times[times.Length / 2], 1) : throw new ArgumentException($"'{user}' got no answer to a {action}.", nameof(user));
    }

    /// <summary>Lets users read and write for a while, each one thing at a time with 20 ms between.</summary>
    /// <param name="lab">The lab whose faults are noted.</param>
    /// <param name="time">How long; each user has one turn at least, and what has begun by then is waited for.</param>
    /// <param name="users">The users.</param>
    /// <param name="meanwhile">What happens to the system while they work.</param>
    /// <exception cref="LabException">No request was answered. Such a history keeps every promise, and tests nothing.</exception>
    public static async Task<LabRecording> MakeAsync(Lab lab, TimeSpan time, IEnumerable<LabUser> users, Func<Task>? meanwhile = null)
    {
        ArgumentNullException.ThrowIfNull(lab);
        ArgumentNullException.ThrowIfNull(users);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        var (clock, written) = (TimeProvider.System, 0);
        var (recorder, start) = (new HistoryRecorder(clock), clock.GetTimestamp());
        Exception? firstError = null;
        await Task.WhenAll([.. users.Select(UseAsync), meanwhile?.Invoke() ?? Task.CompletedTask]);
        var history = recorder.History;
        if (!history.Operations.Any(asked => asked.HasAnswer))
            throw new LabException($"No request was answered, so there is nothing to judge. The first error: {firstError?.Message ?? "none, since nobody asked."}");
        return new LabRecording(history, lab.Network.ScheduleSince(start));

        async Task UseAsync(LabUser user)
        {
            do
            {
                await TryAsync(() => recorder.Record(user.Name, "read", null, null, user.Read));
                if (user.Write is { } write)
                {
                    var value = $"{Interlocked.Increment(ref written)}";
                    await TryAsync(() => recorder.Record(user.Name, "write", null, value, () => write(value)));
                }

                await Task.Delay(Pause);
            }
            while (clock.GetElapsedTime(start) < time);
        }

        async Task TryAsync(Func<Task> operation)
        {
            try
            {
                await operation();
            }
#pragma warning disable CA1031 // Whatever it is, the recorder has noted that nobody knows what became of the operation.
            catch (Exception e)
#pragma warning restore CA1031
            {
                firstError ??= e;
            }
        }
    }
}
