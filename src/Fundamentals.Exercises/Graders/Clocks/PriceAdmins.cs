using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.PriceForm;
using Design = (
    System.Func<Fundamentals.Simulator.Client, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<int[]>> Load,
    System.Func<Fundamentals.Simulator.Client, int, System.Collections.Generic.Dictionary<string, object>,
        System.Threading.Tasks.Task<bool>> Save,
    System.Action<Fundamentals.Simulator.Service> Server);

namespace Fundamentals.Exercises;

/// <summary>The admins, who each edit the price. Afterward, one in each city looks at the result.</summary>
internal sealed class PriceAdmins
{
    private static readonly TimeSpan TimeBetweenCities = 40.Milliseconds;
    private static readonly TimeSpan TimeWithinACity = 2.Milliseconds;
    private static readonly TimeSpan Aftermath = 5.Seconds;
    private static readonly TimeSpan FirstPause = 6.Seconds;
    private static readonly TimeSpan LaterPause = 1.Minutes;

    private readonly Shoppers _shoppers;
    private readonly Design _design;
    private readonly PriceRules _rules;
    private int _unsavedEdits;
    private bool _isTimeToLook;

    public PriceAdmins(Shoppers shoppers, Design design)
    {
        _shoppers = shoppers;
        _design = design;
        _rules = new PriceRules(shoppers);
        shoppers.SetLatency(TimeBetweenCities);
        foreach (var city in Cities)
            shoppers.Simulation.AddDurableService(city, design.Server);
    }

    public void Add(
        string name, string city, int startMs, int euros, bool looksAgain, TimeSpan firstFormOpenFor = default)
    {
        _unsavedEdits++;
        var thinkTimes = new Queue<TimeSpan>([TimeScale.Max(firstFormOpenFor, _shoppers.ThinkTime)]);
        _shoppers.Simulation.AddUser(name, at: city, after: startMs.Milliseconds, async admin =>
        {
            var what = $"{name}'s edit in {city}";
            var edit = await _shoppers.Insist(admin, what, () => TryEdit(admin, euros, thinkTimes));
            edit.Saved = _shoppers.Waits.Find(wait => wait.Client == admin);
            _unsavedEdits--;
            if (!looksAgain)
                return $"saves {edit.Euros} €";
            await _shoppers.Until(admin, () => _isTimeToLook);
            return await ReloadUntilSettled(admin);
        });
        _shoppers.Simulation.Network.Connect(name, city, new() { Latency = TimeWithinACity });
    }

    public void Run()
    {
        _rules.State();
        _shoppers.Run(Aftermath, areServed: () => _unsavedEdits == 0);
        if (_unsavedEdits > 0)
            return;

        // The admins look only now, so that they also see what a late message or an expiry has done.
        _isTimeToLook = true;
        _shoppers.Run();
    }

    private static int[] Tidy(int[]? prices) => [.. (prices ?? []).Distinct().Order()];

    private async Task<PriceEdit> TryEdit(Client admin, int euros, Queue<TimeSpan> thinkTimes)
    {
        var hiddenFields = new Dictionary<string, object>();
        var edit = _rules.BeginEdit(Tidy(await _design.Load(admin, hiddenFields)), euros);
        await admin.Delay(thinkTimes.Count > 0 ? thinkTimes.Dequeue() : _shoppers.ThinkTime);
        var isSaved = await _design.Save(admin, edit.Euros, hiddenFields);
        return isSaved ? edit : throw new UnavailableException("The save returned false.");
    }

    private async Task<string> ReloadUntilSettled(Client admin)
    {
        var sim = _shoppers.Simulation;
        var startedAt = sim.Now;
        for (var pause = FirstPause; ; pause = LaterPause)
        {
            var isLastChance = sim.Now >= GetDeadline();
            var view = await Reload(admin);
            _rules.See(view);
            if (_rules.IsSettled || isLastChance)
                return $"sees {view}";

            // The other admin's reload may settle it first, and then the run needn't go on.
            var reloadAt = TimeScale.Max(sim.Now, TimeScale.Min(sim.Now + pause, GetDeadline()));
            sim.At(reloadAt, static () => { });
            await _shoppers.Until(admin, () => _rules.IsSettled || sim.Now >= reloadAt);
        }

        TimeSpan GetDeadline() => TimeScale.Max(startedAt, sim.Effects.CalmSince) + Shoppers.RecoveryTime;
    }

    private async Task<PriceView> Reload(Client admin)
    {
        var prices = await _shoppers.Insist(admin, $"{admin.Name}'s reload", () => _design.Load(admin, []));

        // The table of costs is about the edits.
        var wait = _shoppers.Waits.FindLast(each => each.Client == admin)!;
        _shoppers.Waits.Remove(wait);
        return new PriceView(Tidy(prices), wait);
    }
}
