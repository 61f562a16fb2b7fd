using Fundamentals.Charts;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Tells the story of a few requests as a storyboard of what each replica and the provider held.</summary>
/// <param name="shop">A replay of the run, with a <see cref="MomentWatch"/> on those requests.</param>
/// <param name="moment">The anomaly, or a request that is only slow.</param>
internal sealed class MomentStory(Deployment shop, ShopAnomaly moment)
{
    private const int MaxPanels = 6;
    private const int Amber = 0;
    private const int Blue = 1;
    private const int Green = 2;
    private const int Purple = 3;

    private IReadOnlyList<StateChange> States => shop.Simulation.Trace.States;

    private string Winner => shop.Design.HasLeader ? "the new leader" : "another replica";

    private string Write => shop.Service switch
    {
        ShopService.Payments => "the payment",
        ShopService.Stock => $"reservation {shop.Watch!.Item}",
        _ => $"item {shop.Watch!.Item}",
    };

    /// <summary>Says what a replica holds for the watched key, and whether that includes the watched write.</summary>
    public static string? Describe(Deployment shop, IReadOnlyDictionary<string, string> contents)
    {
        var set = contents.GetValueOrDefault(shop.Watch!.Key);
        if (shop.Service == ShopService.Payments)
            return set is null ? null : AddItem.Contains(set, AddItem.Paid) ? AddItem.Paid : AddItem.Pending;
        var count = $"{AddItem.ItemsOf(set).Length} {(shop.Service == ShopService.Stock ? "sold" : "stored")}";
        return shop.Watch.Item is { } item ? $"{count}, {(AddItem.Contains(set, item) ? "including" : "without")} {item}" : count;
    }

    public Diagram Draw(string title)
    {
        List<CaptionedMoment> panels = [.. moment.Requests.Select(DescribeResponse), .. FindDiscards()];
        if (moment.Kind == Never.LoseWriteInDisaster)
        {
            panels.Add(new(
                ShopModel.IncidentEnds, "Frankfurt is destroyed", $"All that it held is gone, and no other region has {Write}."));
        }

        if (moment.Kind == Never.ChargeWithoutRecord)
            panels.Add(new(shop.Simulation.Now, "The run ends", "The provider has the money, and no ledger says so."));
        panels.AddRange(FindTakeovers(moment.Requests.Min(request => request.Start), panels.Max(panel => panel.At)));

        panels = [.. panels.OrderBy(panel => panel.At)];
        panels = [.. panels.SkipLast(1).Take(MaxPanels - 1), panels[^1] with { IsFault = moment.Kind != Never.None }];
        return Storyboard.WithCaptions(shop.Simulation.Trace, title, panels.ConvertAll(MarkReplicas), ColorOf);
    }

    private static int ColorOf(string value) => value switch
    {
        "1 charge" => Green,
        _ when value.EndsWith(" charges", StringComparison.Ordinal) => Purple,
        _ => HasWrite(value) ? Blue : Amber,
    };

    private static bool HasWrite(string? value) =>
        value is not null && (value == AddItem.Paid || value.Contains("including", StringComparison.Ordinal));

    /// <summary>Adds what a replica can't report itself: that it has been destroyed, or replaced as the leader.</summary>
    private CaptionedMoment MarkReplicas(CaptionedMoment panel)
    {
        var leaders = States.Where(change => change.At <= panel.At).GroupBy(change => change.Node)
            .Select(node => node.Reverse().TakeWhile(change => change.State.Role == "leader").LastOrDefault())
            .OfType<StateChange>().OrderBy(promotion => promotion.At);
        var replaced = shop.Design.HasMonitor ? "lease expired" : "old leader";
        return panel with
        {
            Destroyed = panel.At < ShopModel.IncidentEnds ? [] : [.. shop.Databases.Except(shop.Survivors).Select(db => db.Name)],
            Roles = leaders.SkipLast(1).ToDictionary(promotion => promotion.Node, _ => replaced),
        };
    }

    private CaptionedMoment DescribeResponse(CustomerRequest request)
    {
        var (heading, outcome) = request switch
        {
            { IsInterrupted: true } => ("The app server crashes", "gets no response"),
            { Response: null } => ("A request fails", "gets an error"),
            { Response: SoldOut } => ("A request is refused", "is told “sold out”"),
            { Response: ReadAnswer } => ("A read returns", "gets an answer"),
            _ => ("The shop confirms", "is told “OK”"),
        };
        var asks = request.IsRepeat ? "clicks again" : $"asks to {request}";
        var caption = $"A customer in {ShopModel.Cities[request.Region]} {asks}, and {outcome}.";
        if (ReferenceEquals(request, moment.Requests[0]) && request.IsAcknowledged)
        {
            var holders = shop.Databases.Count(db =>
                HasWrite(States.LastOrDefault(change => change.Node == db.Name && change.At <= request.End)?.State.Value));

            // A replica shows only what it has applied, and a Raft leader applies only what a majority has logged.
            caption += holders == 1 && shop.Design.Replication is ReplicationMode.Raft or ReplicationMode.MultiZone
                ? " A majority has the write in its log, and the followers apply it next."
                : $" The write is on {holders} of {shop.Databases.Count} replicas.";
        }

        return moment.Kind == Never.Oversell && ReferenceEquals(request, moment.Requests[^1])
            ? new(request.End, "One sale too many", $"{caption} But counting {DescribeUnseenSales(request)}, the book was already sold out.")
            : new(request.End, heading, caption);
    }

    private string DescribeUnseenSales(CustomerRequest sale)
    {
        if (shop.Watch!.FirstHolder is not var (seller, known))
            return "the earlier confirmations";
        var unseen = shop.Requests.FindAll(other =>
            other.Key == sale.Key && other.IsAcknowledged && other.End <= sale.End && !AddItem.Contains(known, other.Item!));
        return unseen switch
        {
            [] => "the earlier confirmations",
            [var only] => $"reservation {only.Item}",
            _ => $"the {unseen.Count} sales that {seller} hasn't seen",
        };
    }

    private IEnumerable<CaptionedMoment> FindDiscards() =>
        from change in FindChanges((before, after) => HasWrite(before.Value) && !HasWrite(after.Value))
        select new CaptionedMoment(
            change.At,
            "The write is discarded",
            $"{change.Node} adopts {Winner}'s data, which lacks {Write}.");

    private IEnumerable<CaptionedMoment> FindTakeovers(TimeSpan from, TimeSpan to) =>
        FindChanges((before, after) => before.Role != "leader" && after.Role == "leader")
            .Where(change => change.At > from && change.At < to)
            .Select(change => new CaptionedMoment(
                change.At,
                $"{change.Node} takes over",
                (shop.Design.HasMonitor ? "The old leader's lease has run out, so it no longer serves. " : "")
                    + DescribeNewLeader(change)));

    private string DescribeNewLeader(StateChange change) => change.State.Value switch
    {
        AddItem.Pending => "The new leader has the order, which is still pending.",
        _ when shop.Watch!.Item is null || moment.Kind == Never.None => $"{change.Node} is the new leader.",
        var value => $"The new leader {(HasWrite(value) ? "has" : "has never heard of")} {Write}.",
    };

    private IEnumerable<StateChange> FindChanges(Func<NodeState, NodeState, bool> matches) =>
        from node in States.GroupBy(change => change.Node)
        from pair in node.Zip(node.Skip(1))
        where matches(pair.First.State, pair.Second.State)
        select pair.Second;
}
