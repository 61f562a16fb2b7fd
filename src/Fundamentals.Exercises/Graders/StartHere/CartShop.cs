using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.CartReplication;
using Design = (
    System.Action<Fundamentals.Simulator.Service> Primary,
    System.Action<Fundamentals.Simulator.Service> Replica,
    System.Func<string, object> CreateWrite);

namespace Fundamentals.Exercises;

/// <summary>The two replicas of Ann's cart, the request that her devices send, and the rules for both.</summary>
internal sealed class CartShop
{
    public const string Saved = "saves her cart";

    public static readonly TimeSpan MessageTime = 1.Milliseconds;

    /// <summary>Long enough for the retry of an older write to arrive after a newer one.</summary>
    private static readonly TimeSpan Aftermath = 3.Seconds;

    private readonly Shoppers _shoppers;
    private readonly Design _design;
    private readonly CartWatcher _left;
    private readonly CartWatcher _right;
    private readonly List<CartSave> _unacknowledged = [];
    private CartSave? _ignored;

    /// <param name="shoppers">The run.</param>
    /// <param name="design">The design to run.</param>
    /// <param name="carts">The carts that Ann will save, oldest first.</param>
    public CartShop(Shoppers shoppers, Design design, string[] carts)
    {
        var sim = shoppers.Simulation;
        _shoppers = shoppers;
        _design = design;
        _left = new CartWatcher(sim, Left, carts);
        _right = new CartWatcher(sim, Right, carts);
        shoppers.SetLatency(MessageTime);
        sim.AddDurableService(Left, design.Primary);
        sim.AddDurableService(Right, design.Replica);
    }

    /// <summary>Saves one cart after another, and gives up at the first failure.</summary>
    public async Task<string> SaveEach(Client device, string[] carts, TimeSpan pause)
    {
        foreach (var cart in carts)
        {
            if (cart != carts[0])
                await device.Delay(pause);
            var save = new CartSave(device.Name, cart);
            _unacknowledged.Add(save);
            await device.Call(Left, _design.CreateWrite(cart));
            _unacknowledged.Remove(save);
            if (!_left.HasHeld(cart))
                _ignored ??= save;
        }

        return Saved;
    }

    public void Run()
    {
        var harm = new CartHarm(_shoppers, _left, _right);
        _shoppers.Never("right goes back to an older cart", HasRightGoneBack, harm.FindRollback);
        _shoppers.Never(
            "left acknowledges a cart that it hasn't stored",
            () => _ignored is not null,
            () => harm.FindIgnoredWrite(_ignored!));
        _shoppers.Eventually(
            "Ann can save when nothing fails",
            () => _shoppers.HasFaults || _unacknowledged is [],
            () => harm.FindFailedSave(_unacknowledged[0]));
        _shoppers.Eventually("the replicas agree", Agree, harm.FindDisagreement);
        _shoppers.Outcome = () =>
            $"left holds {_left.Cart ?? "no books"}, and right holds {_right.Cart ?? "no books"}";
        _shoppers.FindUnreadableShow = () =>
            _left.AskForCart(_shoppers.HasFaults) ?? _right.AskForCart(_shoppers.HasFaults);
        _shoppers.Run(Aftermath, isSettled: Agree);
    }

    private bool Agree() => _left.Cart == _right.Cart;

    private bool HasRightGoneBack()
    {
        _left.Observe();
        _right.Observe();

        // A late request from Ann takes left back, and then right has to follow.
        return _right.HasGoneBack && !_left.HasGoneBack;
    }
}

/// <summary>A request from one of Ann's devices.</summary>
internal sealed record CartSave(string Device, string Cart);
