using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds the calls that each caller made together, and how many responses it had when it went on.</summary>
internal sealed class Waits
{
    private const string Acknowledgment = "OK";

    private readonly List<Wait> _waits = [];
    private readonly Dictionary<long, Wait> _byRequest = [];

    /// <summary>The waits by the ID of each response or timeout that could have ended them.</summary>
    private readonly Dictionary<long, Wait> _byEnding = [];

    private readonly HashSet<long> _unneeded = [];

    public Waits(Trace trace, TimeSpan until)
    {
        foreach (var happened in trace.Events)
        {
            if (happened.At > until)
                break;
            if (_byEnding.TryGetValue(happened.Cause, out var ended))
                ended.EndedAt ??= trace.Events[(int)happened.Cause - 1].At;
            if (happened.Message is { Request: > 0 } message)
                Follow(happened, message);
        }
    }

    /// <summary>Says whether a response arrived after its caller had gone on with those of other calls.</summary>
    public bool IsUnneeded(Hop hop) => hop.Flight.End is { } end && _unneeded.Contains(end.Id);

    /// <summary>Says what a caller has of its latest calls at some time, or null if that tells nothing.</summary>
    public string? Describe(string caller, TimeSpan at, bool isUser)
    {
        if (_waits.FindLast(wait => wait.Caller == caller && wait.First.At <= at) is not { } latest)
            return null;
        var count = latest.Responses.Count(response => response.At <= at);
        var isOver = latest.EndedAt <= at;
        if (latest.Calls == 1)
        {
            var isOpen = isUser && count == 0 && !isOver;
            return isOpen ? $"has called {Words.Name(latest.First.Message!.To)}" : null;
        }

        if (count == 0 && latest.EndedAt == latest.First.At)
            return null;
        var areAcknowledgments = latest.Responses is [_, ..]
            && latest.Responses.TrueForAll(response => response.Message!.Body is Acknowledgment);
        var share = $"{count} of {latest.Calls} {(areAcknowledgments ? "OKs" : "responses")}";
        return isOver ? $"after {share}" : $"has {share}";
    }

    private void Follow(TraceEvent happened, Message message)
    {
        var wait = _byRequest.GetValueOrDefault(message.Request);
        if (happened.Kind is TraceKind.Send)
        {
            // A state machine gives the requests that it sends together the same ID. Any other known ID is that of a
            // response, and a node that responds in the step in which it calls waits for none of those calls.
            if (wait is null || wait.IsMadeWith(happened))
                AddCall(happened);
            else if (_waits is [.., var latest] && latest.IsMadeWith(happened))
                latest.EndedAt = happened.At;
        }
        else if (happened.Kind is TraceKind.Deliver or TraceKind.Timeout && wait?.Caller == happened.Node)
        {
            AddEnding(wait, happened);
        }
    }

    private void AddCall(TraceEvent sent)
    {
        if (_waits is not [.., var wait] || !wait.IsMadeWith(sent))
            _waits.Add(wait = new Wait(sent));
        wait.Calls++;
        _byRequest[sent.Message!.Request] = wait;
    }

    private void AddEnding(Wait wait, TraceEvent ending)
    {
        if (wait.EndedAt is not null)
        {
            _unneeded.Add(ending.Id);
            return;
        }

        _byEnding[ending.Id] = wait;
        if (ending.Kind is TraceKind.Deliver)
            wait.Responses.Add(ending);
    }

    private sealed class Wait(TraceEvent first)
    {
        public TraceEvent First => first;

        public string Caller => first.Node;

        public int Calls { get; set; }

        /// <summary>Gets the responses that came before the caller went on.</summary>
        public List<TraceEvent> Responses { get; } = [];

        public TimeSpan? EndedAt { get; set; }

        public bool IsMadeWith(TraceEvent sent) =>
            sent.Node == first.Node && sent.Cause == first.Cause && sent.At == first.At;
    }
}
