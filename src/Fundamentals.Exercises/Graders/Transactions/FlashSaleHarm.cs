using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>Matches the copies taken with what the customers heard, in a failed run of <see cref="FlashSale"/>.</summary>
internal sealed class FlashSaleHarm(Shoppers shoppers, int copies, Func<int> readStock)
{
    private readonly Trace _trace = shoppers.Simulation.Trace;
    private readonly List<Change<int>> _stock = shoppers.Changes.Of(readStock);

    private string StockSummary =>
        readStock() == copies ? $"the stock was still {copies}" : $"the stock went from {copies} to {readStock()}";

    // Once a design has put a copy back, a save no longer shows who has one.
    private List<Change<int>> Takes => _stock.TrueForAll(save => save.After < save.Before) ? _stock : [];

    public Harm FindOversale() => FindRepeatedTake()
        ?? HarmOf($"The stock went from {copies} to {readStock()}.", _stock.TakeLast(2).Select(MarkSave));

    public Harm FindWastedCopy() => FindRepeatedTake() ?? FindTakeWithoutSale() ?? HarmOf(
        $"{DescribeResponses()}, but {StockSummary}.",
        MarkSave(_stock.Find(save => save.Before - save.After > 1)));

    public Harm FindUnbackedSale()
    {
        var unbacked = WhoHeard(FlashSaleShop.Bought).Where(order => !TakeOf(order).Step.Exists()).ToList();
        var sentence = $"{DescribeResponses()}, but {StockSummary}.";
        return unbacked is [var only] ? HarmOf(sentence, MarkResponse(only), MarkLastSave()) : HarmOf(sentence);
    }

    public Harm FindFalseSoldOut()
    {
        var order = WhoHeard(FlashSaleShop.SoldOut).First();
        var isRestocked = _stock is [.., { Before: <= 0 }];
        return HarmOf(
            $"{order.Client.Name} heard “sold out”, but the store has {readStock()} left.",
            MarkResponse(order),
            isRestocked ? MarkLastSave() : null);
    }

    public Harm FindUnknownResponse()
    {
        var order = shoppers.Served.First(wait => wait.Result is not (FlashSaleShop.Bought or FlashSaleShop.SoldOut));
        return HarmOf($"{order.What} got the response “{order.Result ?? "null"}”.", MarkResponse(order));
    }

    private Harm? FindRepeatedTake()
    {
        var saves = Takes.GroupBy(CustomerOf).FirstOrDefault(group => group.Key is not null && group.Count() > 1);
        return saves is null ? null : HarmOf(
            $"{saves.Key}'s order took {saves.Sum(save => save.Before - save.After)} copies, and {StockSummary}.",
            saves.TakeLast(2).Select(MarkSave));
    }

    private Harm? FindTakeWithoutSale()
    {
        var order = WhoHeard(FlashSaleShop.SoldOut).FirstOrDefault(each => TakeOf(each).Step.Exists());
        return order is null ? null : HarmOf(
            $"{order.What} took a copy, but {order.Client.Name} heard “sold out”.",
            MarkSave(TakeOf(order)),
            MarkResponse(order));
    }

    private IEnumerable<ShopperWait> WhoHeard(string response) =>
        shoppers.Served.Where(order => response.Equals(order.Result));

    private Change<int> TakeOf(ShopperWait order) => Takes.Find(save => CustomerOf(save) == order.Client.Name);

    private string DescribeResponses() => string.Join(" and ", shoppers.Waits.Select(order =>
        order.End is null ? $"{order.Client.Name} ordered one copy" : $"{order.Client.Name} heard “{order.Result}”"));

    private HarmMark? MarkLastSave() => MarkSave(_stock.LastOrDefault());

    private HarmMark? MarkSave(Change<int> save)
    {
        var sent = _trace.SendOf(save.Step);
        var purpose = CustomerOf(save) is { } customer ? $" for {customer}" : "";
        return sent.Mark($"{sent.Node}'s save{purpose} takes the stock from {save.Before} to {save.After}.");
    }

    private HarmMark? MarkResponse(ShopperWait order)
    {
        var response = _trace.ResponseTo(order);
        var step = _trace.CausesOf(response).FirstOrDefault();
        var occasion = step switch
        {
            { Kind: TraceKind.Deliver, Message.Body: BookDocument } => $" after loading “{step.Label()}”",
            { Message: { From: FlashSaleShop.StoreName, Body: false } } => " after a conflict",
            _ => "",
        };
        return response.Mark($"{response.Node} tells {order.Client.Name} “{order.Result}”{occasion}.");
    }

    /// <summary>Finds the customer whose request made a save, or null if that isn't certain.</summary>
    private string? CustomerOf(Change<int> save)
    {
        var sent = _trace.SendOf(save.Step);
        var request = _trace.CausesOf(sent).FirstOrDefault(cause => IsRequestAt(sent.Node, cause));
        if (request.Message is not { From: var customer } || _trace.Nodes.Contains(customer))
            return null;

        // With a lock or a batch, one request's step can continue another request's work.
        var others = _trace.Events.Within(0, sent.Id)
            .Where(each => IsRequestAt(sent.Node, each) && each.Message!.From != customer);
        var answered = _trace.SendsFrom(sent.Node).Within(0, sent.Id).Select(each => each.Message!.Request).ToHashSet();
        return others.All(other => answered.Contains(other.Message!.Request)) ? customer : null;
    }

    private static bool IsRequestAt(string server, TraceEvent happened) =>
        happened is { Kind: TraceKind.Deliver, Message.From: not FlashSaleShop.StoreName } && happened.Node == server;
}
