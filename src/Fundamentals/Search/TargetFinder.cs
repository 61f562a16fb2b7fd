using System.Collections;
using System.Runtime.InteropServices;

namespace Fundamentals.Faults;

/// <summary>Reads the targets from a run's trace, and leaves out idle polls and heartbeats.</summary>
internal sealed class TargetFinder(Trace trace, TimeSpan from, int maxRepeats)
{
    // A message or timer that has been repeated this often without anything new in between is idle.
    private const int MaxRepeats = 2;

    private readonly List<Target> _targets = [];
    private readonly HashSet<long> _targetedSends = [];
    private readonly Dictionary<Series, int> _counts = [];
    private readonly Dictionary<Series, Dictionary<object, int>> _repeats = [];
    private readonly Dictionary<string, long> _latestStepTicks = trace.Nodes.ToDictionary(node => node, _ => -1L);
    private long _newestRequest;

    /// <summary>Lists the targets in a period of a run.</summary>
    public static List<Target> Find(Simulation sim, TimeSpan from, TimeSpan to) => Find(sim, from, to, MaxRepeats);

    /// <summary>Lists all of a run's messages, including its idle polls.</summary>
    public static List<Target> FindAllMessages(Simulation sim) =>
        Find(sim, TimeSpan.Zero, TimeSpan.MaxValue, maxRepeats: int.MaxValue).FindAll(target => target.IsMessage);

    private static List<Target> Find(Simulation sim, TimeSpan from, TimeSpan to, int maxRepeats)
    {
        var finder = new TargetFinder(sim.Trace, from, maxRepeats);
        foreach (var happened in sim.Trace.Events)
        {
            if (happened.At > to)
                break;
            finder.Read(happened);
        }

        return finder._targets;
    }

    private void Read(TraceEvent happened)
    {
        if (happened.Kind is TraceKind.Send)
            ReadSend(happened, happened.Message!);
        else if (happened.Kind is TraceKind.Timer)
            ReadTimer(happened);
        else if (happened.Kind is TraceKind.Deliver or TraceKind.Timeout && _targetedSends.Contains(happened.Cause))
            AddStep(happened);
    }

    private void ReadSend(TraceEvent sent, Message message)
    {
        // No fault strikes another fault's error, but the step that handles it is a target.
        if (message.Body is Refusal { InjectedBy: not null })
        {
            var dropped = trace.Events[(int)sent.Id - 2];
            if (_targetedSends.Contains(dropped.Cause))
                _targetedSends.Add(sent.Id);
            return;
        }

        var series = Series.Of(message);
        var number = CountActivity(series);
        var isResponse = message.Request > 0 && message.Request <= _newestRequest;
        _newestRequest = Math.Max(_newestRequest, message.Request);
        if (sent.At < from || message.From == message.To)
            return;

        // An idle poll often returns a new empty list, which doesn't equal the previous one.
        var repeats = CountRepeat(series, message.Body is ICollection { Count: 0 } ? "" : message.Body);
        if (repeats > maxRepeats)
            return;
        if (sent.Cause > 0)
            AddStep(trace.Events[(int)sent.Cause - 1]);
        _targetedSends.Add(sent.Id);
        _targets.Add(new Target(sent, series, number, isResponse) { IsRepeat = repeats > 1 });
    }

    private void ReadTimer(TraceEvent fired)
    {
        var series = new Series(TraceKind.Timer, fired.Node, Receiver: "", fired.Detail!.ToString() ?? "");
        CountActivity(series);
        if (fired.At < from)
            return;
        var repeats = CountRepeat(series, series.Name);
        if (repeats <= maxRepeats)
            AddStep(fired);
    }

    // Faults on a node are scheduled by time, so its steps at one instant count as one. A client has no steps.
    private void AddStep(TraceEvent step)
    {
        if (step.At < from || step.At.Ticks <= _latestStepTicks.GetValueOrDefault(step.Node, long.MaxValue))
            return;
        _latestStepTicks[step.Node] = step.At.Ticks;
        var name = step.Message is { } message ? Fault.NameOf(message.Body) : "";
        var series = new Series(step.Kind, step.Node, Receiver: "", name);
        _targets.Add(new Target(step, series, Increment(_counts, series), IsResponse: false));
    }

    // The first of a series is something new, after which every poll may find work again.
    private int CountActivity(Series series)
    {
        var number = Increment(_counts, series);
        if (number == 1)
            _repeats.Clear();
        return number;
    }

    private int CountRepeat(Series series, object body)
    {
        if (!_repeats.TryGetValue(series, out var bodies))
        {
            bodies = [];
            _repeats.Add(series, bodies);
        }

        return Increment(bodies, body);
    }

    private static int Increment<T>(Dictionary<T, int> counts, T key)
        where T : notnull =>
        ++CollectionsMarshal.GetValueRefOrAddDefault(counts, key, out _);
}
