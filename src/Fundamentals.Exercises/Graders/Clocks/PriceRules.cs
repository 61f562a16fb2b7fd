using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using static Fundamentals.Exercises.PriceForm;

namespace Fundamentals.Exercises;

/// <summary>Judges the prices that each city shows in the end by what the admins' forms showed and saved.</summary>
internal sealed class PriceRules(Shoppers shoppers)
{
    // In the order in which their forms were loaded.
    private readonly List<PriceEdit> _edits = [];
    private PriceView? _frankfurt;
    private PriceView? _tokyo;

    /// <summary>Gets whether the two cities' latest forms keep all the rules.</summary>
    public bool IsSettled { get; private set; }

    public void State()
    {
        shoppers.Eventually("both cities show the same prices", DoCitiesAgree, DescribeDisagreement);
        shoppers.Eventually("no saved price vanishes unseen", () => FindVanished() is null, DescribeVanished);
        shoppers.Eventually("a replaced price is gone", () => FindReplaced() is null, DescribeReplaced);
        shoppers.Outcome = () => (_frankfurt, _tokyo) switch
        {
            (null, _) or (_, null) => shoppers.Simulation.Outcome,
            _ when DoCitiesAgree() => $"both cities show {_tokyo}",
            _ => $"{Frankfurt} shows {_frankfurt}, and {Tokyo} shows {_tokyo}",
        };
    }

    /// <summary>Records a form. Each gets a price of its own, so that a price tells which save it came from.</summary>
    public PriceEdit BeginEdit(int[] shown, int euros)
    {
        while (_edits.Exists(edit => edit.Euros == euros))
            euros++;
        _edits.Add(new PriceEdit(shown, euros));
        return _edits[^1];
    }

    public void See(PriceView view)
    {
        // The other city's admin may have left, and then her view can't be compared with a later one.
        if (IsSettled)
            return;
        if (view.Wait.Client.Home == Frankfurt)
            _frankfurt = view;
        else
            _tokyo = view;
        IsSettled = DoCitiesAgree() && FindVanished() is null && FindReplaced() is null;
    }

    private bool DoCitiesAgree() =>
        _frankfurt is not null && _tokyo is not null && _frankfurt.Prices.SequenceEqual(_tokyo.Prices);

    private bool IsShown(int euros) => _tokyo is not null && _tokyo.Prices.Contains(euros);

    private bool WasSeen(PriceEdit edit) =>
        _edits.Skip(_edits.IndexOf(edit) + 1).Any(later => later.Shown.Contains(edit.Euros));

    // Once an admin has typed the opening price again, a form doesn't tell the old one from the new one.
    private bool IsLeftOver(int euros) =>
        IsShown(euros) && !(euros == OpeningPrice && _edits.Exists(edit => edit.Euros == OpeningPrice));

    private PriceEdit? FindVanished() =>
        _edits.Find(edit => edit.Saved is not null && !IsShown(edit.Euros) && !WasSeen(edit));

    private PriceEdit? FindReplaced() => _edits.Find(edit => edit.Saved is not null && edit.Shown.Any(IsLeftOver));

    private Harm DescribeDisagreement() => Evidence.HarmOf(
        $"The cities had over three minutes to agree, but {shoppers.Outcome()}.", Mark(_frankfurt!), Mark(_tokyo!));

    private Harm DescribeVanished()
    {
        var edit = FindVanished()!;
        return Evidence.HarmOf(
            $"{edit.Saved!.Client.Name} saved {edit.Euros} €, and nobody edited the price after seeing that save. "
                + $"In the end, {shoppers.Outcome()}.",
            Mark(edit),
            Mark(_tokyo!));
    }

    private Harm DescribeReplaced()
    {
        var edit = FindReplaced()!;
        return Evidence.HarmOf(
            $"{edit.Saved!.Client.Name} saw {edit.Shown.First(IsLeftOver)} € and replaced it with {edit.Euros} €. "
                + $"In the end, {shoppers.Outcome()}.",
            Mark(edit),
            Mark(_tokyo!));
    }

    private HarmMark? Mark(PriceEdit edit) => shoppers.Simulation.Trace.LastStepOf(edit.Saved!)
        .Mark($"{edit.Saved!.Client.Name} is told that {edit.Euros} € is saved.");

    private HarmMark? Mark(PriceView view) => shoppers.Simulation.Trace.LastStepOf(view.Wait)
        .Mark($"{view.Wait.Client.Name}'s form in {view.Wait.Client.Home} shows {view}.");
}

/// <summary>A form that an admin submits, with the prices that it showed and the one that she typed.</summary>
internal sealed record PriceEdit(int[] Shown, int Euros)
{
    /// <summary>Gets or sets the wait that ended when she was told “saved”, or null if she wasn't.</summary>
    public ShopperWait? Saved { get; set; }
}

/// <summary>The prices on a form that was loaded after all the edits, in ascending order.</summary>
internal sealed record PriceView(int[] Prices, ShopperWait Wait)
{
    public override string ToString() =>
        string.Join(" and ", Prices.Select(euros => $"{euros} €").DefaultIfEmpty("no price"));
}
