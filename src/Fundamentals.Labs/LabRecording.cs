using System.Collections.Concurrent;
using Fundamentals.Checkers;
using Fundamentals.Faults;
using Fundamentals.Histories;

namespace Fundamentals.Labs;

/// <summary>A client that reads one value in a loop, and optionally writes it too.</summary>
/// <param name="Name">The client's name in the history.</param>
/// <param name="Read">Returns the value, or null if it has never been written. Must throw if the request fails.</param>
/// <param name="Write">Writes a value, and must throw unless it is acknowledged. Null for a read-only client.</param>
public sealed record LabUser(string Name, Func<Task<string?>> Read, Func<string, Task>? Write = null);

/// <summary>The requests and responses of one run, and the network faults injected during it.</summary>
/// <param name="History">Every operation. Written values are unique, and an exception counts as an unknown outcome.</param>
/// <param name="Faults">The network partitions, on the same time axis as the history.</param>
public sealed record LabRecording(History History, FaultSchedule Faults)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Gets the operations that started while a partition, hold or external fault was active.</summary>
    public IEnumerable<Operation> DuringPartition => History.Operations.Where(operation =>
        Faults.Faults.Any(fault => operation.InvokedAt >= fault.At && operation.InvokedAt < (fault.At + fault.For ?? TimeSpan.MaxValue)));

    // Not an error when recording: a service that serves stale data from its cache sends nothing either.
    private bool PartitionsBlockedNothing { get; init; }

    /// <summary>Checks the history against a consistency model.</summary>
    /// <param name="model">A name that <see cref="ConsistencyModel.Named"/> accepts, such as <c>linearizable</c>.</param>
    /// <returns><c>yes</c>, <c>no</c> or <c>undecided</c>, for display. In tests, use <see cref="Check"/>.</returns>
    /// <exception cref="ArgumentException">The model name is unknown.</exception>
    public string Satisfies(string model) => Check(model) switch
    {
        Satisfied => "yes",
        Violated => "no",
        Undecided => "undecided",
    };

    /// <inheritdoc cref="Satisfies"/>
    /// <returns>
    /// The verdict, with the operations that contradict each other if there are any. It is <see cref="Undecided"/>
    /// instead of <see cref="Satisfied"/> if the run had partitions and none of them blocked any traffic.
    /// </returns>
    public Verdict Check(string model)
    {
        // A write in doubt that nobody has read may as well never have happened. A cut leaves dozens, and each doubles the search.
        var read = History.Operations.Where(asked => asked.Action == "read").Select(asked => asked.Output).ToHashSet();
        var verdict = ConsistencyModel.Named(model).Check(History.Where(asked => asked is not { Action: "write", Outcome: Outcome.Unknown } || read.Contains(asked.Input)));
        return verdict.IsSatisfied && PartitionsBlockedNothing
            ? new Undecided(verdict.Model, LabNetwork.NothingBlocked)
            : verdict;
    }

    /// <summary>Computes the median latency of a client's successful reads or writes.</summary>
    /// <param name="user">The client's name.</param>
    /// <param name="action"><c>read</c> or <c>write</c>.</param>
    /// <returns>The median in milliseconds, rounded to one decimal place.</returns>
    /// <exception cref="ArgumentException">The client has no successful operation of that kind.</exception>
    public double MedianLatencyMs(string user, string action)
    {
        double[] times = [.. History.Operations.Where(asked => asked.Process == user && asked.Action == action && asked.Outcome == Outcome.Ok)
            .Select(asked => (asked.ReturnedAt!.Value - asked.InvokedAt).TotalMilliseconds).Order()];
        return times.Length > 0 ? Math.Round(times[times.Length / 2], 1) : throw new ArgumentException($"'{user}' has no successful {action} in this recording.", nameof(user));
    }

    /// <summary>Runs the clients concurrently and records their history. Each loops: read, write, pause 20 ms.</summary>
    /// <param name="lab">The lab whose network faults are recorded.</param>
    /// <param name="time">How long to run. Every client runs at least once, and finishes its last iteration.</param>
    /// <param name="users">The clients.</param>
    /// <param name="meanwhile">Runs alongside the clients, typically to inject faults.</param>
    /// <exception cref="LabException">
    /// The run tested nothing: every read or every write failed, a client targeted by a fault bypassed its proxy, or
    /// the faults targeted unused links or began after the last request. A run without faults is valid.
    /// </exception>
    public static async Task<LabRecording> RecordAsync(Lab lab, TimeSpan time, IEnumerable<LabUser> users, Func<Task>? meanwhile = null)
    {
        ArgumentNullException.ThrowIfNull(lab);
        ArgumentNullException.ThrowIfNull(users);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(time, TimeSpan.Zero);
        var (clock, written) = (TimeProvider.System, 0);
        var (recorder, start) = (new HistoryRecorder(clock), clock.GetTimestamp());
        var firstErrors = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        await Task.WhenAll([.. users.Select(UseAsync), meanwhile?.Invoke() ?? Task.CompletedTask]);
        var history = recorder.History;
        var faults = lab.Network.ScheduleSince(start);
        RecordingValidation.RequireReadsAndWrites(history, firstErrors);
        lab.Network.RequireUsedLinksSince(start);
        RecordingValidation.RequireFaultBeforeEnd(history, faults);
        return new LabRecording(history, faults) { PartitionsBlockedNothing = lab.Network.BlockedNothingSince(start) };

        async Task UseAsync(LabUser user)
        {
            do
            {
                await TryAsync("read", () => recorder.Record(user.Name, "read", null, null, user.Read));
                if (user.Write is { } write)
                {
                    var value = $"{Interlocked.Increment(ref written)}";
                    await TryAsync("write", () => recorder.Record(user.Name, "write", null, value, () => write(value)));
                }

                await Task.Delay(Pause);
            }
            while (clock.GetElapsedTime(start) < time);
        }

        async Task TryAsync(string action, Func<Task> operation)
        {
            try
            {
                await operation();
            }
#pragma warning disable CA1031 // Whatever it is, the recorder has noted that nobody knows what became of the operation.
            catch (Exception e)
#pragma warning restore CA1031
            {
                firstErrors.TryAdd(action, e.Message);
            }
        }
    }
}
