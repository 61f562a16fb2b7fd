using System.ComponentModel;
using Fundamentals.Charts;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises;

public sealed partial class Scorecard
{
    /// <summary>Draws the same requests as <see cref="DrawWorstMoment"/>, but with messages instead of state.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Picture WorstMoment() => WorstRun.WorstMoment();
}

public sealed partial class ServiceRun
{
    /// <summary>Draws the same requests as <see cref="DrawWorstMoment"/>, but with messages instead of state.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Picture WorstMoment()
    {
        var moment = FindWorstMoment();
        var watch = new MomentWatch(moment);
        var replay = Deployment.Run(Service, Design, Incident, _seed, watch);
        return watch.Draw(replay.Simulation.Trace, $"{Incident}: {moment.Description}");
    }
}

internal sealed partial class MomentWatch
{
    public Picture Draw(Trace trace, string title)
    {
        var events = trace.Events;
        var calls = events.Where(e => e.Message is { } sent && _calls.Contains(sent.Body))
            .Select(e => e.Message!.Request).ToHashSet();
        bool IsCall(TraceEvent e) => e.Message is { } message && calls.Contains(message.Request);
        bool IsChange(TraceEvent e) => e.Detail is string note && note.Split(' ')[0] is "stores" or "loses";

        // Of the replication traffic, only the messages that gave a replica the item or took it away are drawn.
        var replication = events.Where(e => IsChange(e) && e.Cause > 0)
            .Select(e => events[(int)e.Cause - 1].Message?.Id).OfType<long>().ToHashSet();
        var end = moment.Requests.Select(request => request.End)
            .Concat(events.Where(e => IsChange(e) || (IsCall(e) && e.Kind == TraceKind.Send)).Select(e => e.At)).Max();
        var shown = trace.Between(moment.Requests.Min(request => request.Start), end + 60.Milliseconds).Where(e =>
            e.Kind == TraceKind.Note || IsCall(e) || (e.Message is { } message && replication.Contains(message.Id)));
        var picture = SpaceTimeChart.Of(shown, title, new() { Label = LabelOf, MaxMessages = 60 });

        // The text alternative would otherwise spell out whole replication logs.
        var altText = shown.Only(TraceKind.Send).Events.Select(e => e.Message!)
            .Aggregate(picture.AltText, (text, m) => text.Replace($"{m}", $"{m.From} → {m.To}: {LabelOf(m.Body)}"));
        return Picture.Of(picture.Chart, title, altText);
    }

    private static string LabelOf(object body) => body switch
    {
        ReadRequest => "read",
        ReadAnswer read => AddItem.ItemsOf(read.Value) is { Length: > 2 } items ? $"{items.Length} items" : $"{read}",
        AddItem or SoldOut or WriteAnswer or CardProvider.Charge or Histories.Refusal => $"{body}",
        _ => "replicate",
    };
}
