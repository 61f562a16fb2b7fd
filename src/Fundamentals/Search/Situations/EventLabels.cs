using System.Collections;

namespace Fundamentals.Faults;

/// <summary>
/// Gives events a positive number, their label. Events that differ only in their times, counters and IDs get the same
/// label in all of a search's runs.
/// </summary>
internal sealed class EventLabels
{
    private const int BucketCount = 1024;

    // Every message of every run is looked up, and a Dictionary with such a key is slow in the browser.
    private readonly Outline?[] _buckets = new Outline?[BucketCount];
    private int _count;

    /// <summary>Labels an event without a message, such as a timer or a crash.</summary>
    public int Of(TraceKind kind, string node) => Of(kind, node, to: "", request: "", response: "");

    /// <summary>Labels an event with a message, which is either the request itself or a response to it.</summary>
    public int Of(TraceKind kind, Message message, Message request)
    {
        var response = request.Id == message.Id ? "" : Summarize(message.Body);
        return Of(kind, message.From, message.To, Fault.NameOf(request.Body), response);
    }

    private int Of(TraceKind kind, string from, string to, string request, string response)
    {
        var linkHash = QuickHash.Mix(QuickHash.Mix((int)kind, from), to);
        var bucket = QuickHash.Mix(QuickHash.Mix(linkHash, request), response) & (BucketCount - 1);
        for (var known = _buckets[bucket]; known is not null; known = known.Next)
        {
            var isSameLink = known.Kind == kind && known.From == from && known.To == to;
            if (isSameLink && known.Request == request && known.Response == response)
                return known.Label;
        }

        _count++;
        _buckets[bucket] = new Outline(kind, from, to, request, response, Label: _count, Next: _buckets[bucket]);
        return _count;
    }

    // Counters and IDs would make every run look new.
    private static string Summarize(object response) => response switch
    {
        Refusal refusal => refusal.ToString(),
        0 or "" or ICollection { Count: 0 } => "nothing",
        string text when text.AsSpan().ContainsAnyInRange('0', '9') => "text",
        _ => Fault.NameOf(response),
    };

    private sealed record Outline(
        TraceKind Kind, string From, string To, string Request, string Response, int Label, Outline? Next);
}
