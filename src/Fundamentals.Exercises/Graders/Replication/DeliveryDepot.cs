using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The nodes of <see cref="DeliveryJob"/>, the request that customers send, and the list's rules.</summary>
internal sealed class DeliveryDepot
{
    public const string LockName = "lock", DatabaseName = "database";

    public static readonly string[] Workers = ["worker 1", "worker 2"];

    // Long enough for a worker to wait for the lock, or to confirm an order after a pause.
    private static readonly TimeSpan OrderTimeout = 10.Seconds;
    private static readonly TimeSpan RetryAfter = 3.Seconds;

    private readonly List<string> _deliveries = [];
    private readonly List<string> _ordered = [];
    private readonly List<string> _confirmed = [];
    private readonly List<string> _everListed = [];
    private readonly Shoppers _shoppers;

    public DeliveryDepot(
        Shoppers shoppers, Action<Service> lockServer, Action<Service> worker, Action<Service, List<string>> database)
    {
        _shoppers = shoppers;
        var sim = shoppers.Simulation;
        sim.AddService(Workers[0], worker);
        sim.AddDurableService(LockName, lockServer);
        sim.AddDurableService(DatabaseName, db =>
        {
            shoppers.Changes.Show(db, () => _deliveries);
            database(db, _deliveries);
        });
        sim.AddService(Workers[1], worker);
        AddRules(new DeliveryHarm(shoppers, _deliveries));
    }

    /// <summary>Sends an order to the workers in turn, until one confirms it.</summary>
    /// <param name="customer">The sender.</param>
    /// <param name="order">The entry that belongs on the list.</param>
    /// <param name="firstWorker">The index of the worker to try first.</param>
    /// <param name="waitFor">Replaces both the usual timeout and the usual wait before a retry.</param>
    public async Task<string> Order(Client customer, string order, int firstWorker, TimeSpan? waitFor = null)
    {
        _ordered.Add(order);
        var turn = firstWorker;
        await _shoppers.Insist(customer, $"{customer.Name}'s order", CallUntilConfirmed);
        _confirmed.Add(order);
        return "sees “Confirmed”";

        async Task<string> CallUntilConfirmed()
        {
            while (true)
            {
                if (turn > firstWorker)
                    await customer.Delay(waitFor ?? RetryAfter);
                if (await customer.Call<bool>(Workers[turn++ % Workers.Length], order, waitFor ?? OrderTimeout))
                    return order;
            }
        }
    }

    // The rules run after every event of a search, so their loops don't allocate.
    private static bool IsSubset(List<string> some, List<string> all)
    {
        foreach (var order in some)
        {
            if (!all.Contains(order))
                return false;
        }

        return true;
    }

    private void AddRules(DeliveryHarm harm)
    {
        _shoppers.FindUnserved = harm.FindRefusedOrder;
        _shoppers.Never(
            "the list has an entry that no customer ordered",
            () => !IsSubset(_deliveries, _ordered),
            () => harm.FindInvention(_deliveries.Except(_ordered).First()));
        _shoppers.Never(
            "an order disappears from the list",
            HasLostAnOrder,
            () => harm.FindLoss(_everListed.Except(_deliveries).First()));
        _shoppers.Never("an order is on the list twice", HasDuplicate, harm.FindDuplicate);
        _shoppers.Never(
            "an order is confirmed without being on the list",
            () => !IsSubset(_confirmed, _deliveries),
            () => harm.FindFalseConfirmation(_confirmed.Except(_deliveries).First()));
    }

    private bool HasLostAnOrder()
    {
        foreach (var order in _deliveries)
        {
            if (!_everListed.Contains(order))
                _everListed.Add(order);
        }

        return !IsSubset(_everListed, _deliveries);
    }

    private bool HasDuplicate()
    {
        for (var i = 1; i < _deliveries.Count; i++)
        {
            if (_deliveries.IndexOf(_deliveries[i]) < i)
                return true;
        }

        return false;
    }
}
