using Fundamentals.Exercises.Repairs;
using Fundamentals.Partitioning;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A customer saves a phone number and corrects it. Then her key moves, and she loads the number.</summary>
internal sealed class PhoneVisit(Shoppers shoppers, PhoneDesign design)
{
    private static readonly Plan Story =
        new(PhoneNumbers.AnnsKey, HasSecondWriter: false, Correction: "555-0199", SavesAfterMove: false);

    private readonly Plan _plan = shoppers.IsStory ? Story : DrawPlan(shoppers.Random);
    private ConsistentHashRing _ring = PhoneNumbers.OldRing;
    private TimeSpan _movedAt = TimeSpan.MaxValue;
    private string _saved = "";
    private bool _isStale;

    public void Run()
    {
        var sim = shoppers.Simulation;
        sim.AddUser("api", Visit);
        shoppers.Never(
            "a load misses the saved number",
            () => _isStale,
            () => PhoneNumberHarm.FindStaleLoad(shoppers, _saved));

        // Another key may stay on its old servers, and a fault may keep a load from a new one.
        if (shoppers is { IsStory: true, HasFaults: false })
        {
            shoppers.Eventually(
                "the new servers take their share of the loads",
                () => sim.Trace.Events.Any(IsLoadAtNewServer),
                () => PhoneNumberHarm.FindIdleServers(shoppers));
        }

        shoppers.Run();
    }

    private static Plan DrawPlan(RandomStream random) => new(
        Key: $"user {random.Next(100)}",
        HasSecondWriter: random.Chance(0.5),
        Correction: $"555-01{random.Next(10, 99)}",
        SavesAfterMove: random.Chance(0.3));

    private async Task<string> Visit(Client api)
    {
        // A second writer races with the first save, and can leave the replicas with different histories.
        var otherSave = _plan.HasSecondWriter ? Save(api, "555-0102") : Task.CompletedTask;
        await Save(api, "555-0100");
        await otherSave;
        await Save(api, _plan.Correction);
        await MoveKey(api);
        if (_plan.SavesAfterMove)
            await Save(api, "555-0101");
        var shown = await shoppers.Insist(api, "loading", () => design.Load(api, _ring, _plan.Key));
        _isStale = shown != _saved;
        return $"loads “{shown}” after saving “{_saved}”";
    }

    private async Task Save(Client api, string phone)
    {
        await shoppers.Insist(api, $"saving {phone}", () =>
        {
            _saved = phone;
            return design.Save(api, _ring, _plan.Key, phone);
        });
        await api.Delay(shoppers.ThinkTime);
    }

    private async Task MoveKey(Client api)
    {
        var newRing = PhoneNumbers.NewRing;
        api.Note($"moves the key to {string.Join(", ", newRing.PreferenceList(_plan.Key, 3))}");
        await shoppers.Insist(api, "rebalancing", () => design.Move(api, PhoneNumbers.OldRing, newRing, _plan.Key));
        _ring = newRing;
        _movedAt = shoppers.Simulation.Now;
        await api.Delay(shoppers.ThinkTime);
    }

    private bool IsLoadAtNewServer(TraceEvent happened) =>
        happened is { Kind: TraceKind.Send, Node: "api", Message.To: "db 4" or "db 5" } && happened.At > _movedAt;

    private sealed record Plan(string Key, bool HasSecondWriter, string Correction, bool SavesAfterMove);
}
