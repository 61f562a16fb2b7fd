using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Runs a payment service in a world, and judges it by what it charged and what clients were told.</summary>
internal sealed class PaymentRun(PaymentWorld world)
{
    /// <summary>What should be seen in every world.</summary>
    public const string Expected = "each purchase is charged once, and every request for it gets the same receipt";

    private const string Service = "payment";

    /// <summary>So many that no client gives up by bad luck: at half of all messages lost, one in 10^12.</summary>
    private const int MaxTries = 100;

    private const long MaxEvents = 10_000;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromMilliseconds(100);

    private readonly List<(Charge Charge, string Receipt)> _charged = [];
    private readonly List<(Charge Charge, object? Answer)> _told = [];
    private readonly HashSet<Charge> _asked = [];
    private readonly HashSet<string> _askedAgain = [];
    private Charge? _unanswered;

    public Finding? Of(Func<Func<Charge, string>, IStateMachine> answer)
    {
        if (answer(Pay) is not { } machine)
            return null;
        var simulation = new Simulation(world.Seed, new SimulationOptions { Link = world.Link, EventBudget = MaxEvents, Trace = false });
        simulation.AddNode(Service, new ReturningMachine(machine));
        for (var i = 0; i < world.Purchases.Count; i++)
        {
            var purchases = world.Purchases[i];
            simulation.AddClient($"client{i + 1}", client => Buy(client, purchases));
        }

        if (world.Crashes)
        {
            simulation.At(TimeSpan.FromMilliseconds(30), () => simulation.Faults.Crash(Service));
            simulation.At(TimeSpan.FromMilliseconds(530), simulation.Faults.EndAll);
        }

        var failure = ReturningMachine.Failure(simulation.Run);
        if (SimulatorLimits.AdviceIn(failure) is { } advice)
            return new("the run was stopped", advice) { CannotSimulate = true };
        if (failure is not null)
            return failure.InnerException is { } thrown ? throw thrown : new($"the run was stopped after {MaxEvents} events",
                "Your service never goes idle. Look for a timer that keeps resetting itself, or a message that the "
                + "service sends to itself.");

        return Unasked() ?? Twice() ?? Waits() ?? Told() ?? new Finding(Expected);
    }

    private string Pay(Charge charge)
    {
        ArgumentNullException.ThrowIfNull(charge);
        _charged.Add((charge, $"receipt {1000 + _charged.Count}"));
        return _charged[^1].Receipt;
    }

    private async Task Buy(Client client, IReadOnlyList<Charge> purchases)
    {
        foreach (var charge in purchases)
        {
            await Ask(client, charge);
            if (_unanswered is not null)
                return;
            if (world.AsksAgain)
            {
                _askedAgain.Add(charge.Key);
                await Ask(client, world.ChangesItsMind ? charge with { Card = $"{charge.Card}'s other card", Cents = charge.Cents + 100 } : charge);
            }
        }

        if (world.AsksLate)
        {
            _askedAgain.Add(purchases[0].Key);
            await client.Delay(TimeSpan.FromMinutes(5));
            await Ask(client, purchases[0]);
        }
    }

    private async Task Ask(Client client, Charge charge)
    {
        _asked.Add(charge);
        for (var tries = 0; tries < MaxTries; tries++)
        {
            try
            {
                _told.Add((charge, await client.Call(Service, charge, CallTimeout)));
                return;
            }
            catch (TimeoutException)
            {
                _askedAgain.Add(charge.Key);
            }
        }

        _unanswered ??= charge;
    }

    private Finding? Unasked() => _charged.Find(charged => !_asked.Contains(charged.Charge)) is { Charge: { } charge }
        ? new($"{charge} was charged, but no client requested it", "Your service made a charge that no client "
            + "requested. Pass the incoming Charge to pay unchanged.")
        : null;

    private Finding? Twice()
    {
        var again = _charged.FindIndex(charged => _charged.Find(first => first.Charge.Key == charged.Charge.Key) != charged);
        if (again < 0)
            return null;
        var (key, times) = (_charged[again].Charge.Key, _charged.Count(charged => charged.Charge.Key == _charged[again].Charge.Key));
        return new($"the purchase with the key {key} was charged {times} times", WhyTwice(key, again));
    }

    private string WhyTwice(string key, int again)
    {
        var first = _charged.FindIndex(charged => charged.Charge.Key == key);
        if (_charged[first].Charge != _charged[again].Charge)
            return "Your service charged one key twice because the second request had a different card and amount. "
                + "Deduplicate on charge.Key alone, even if the other fields differ.";
        if (world.IsShared)
            return "Your service charged one key twice, once per client. Deduplicate on charge.Key alone, regardless "
                + "of the sender.";
        if (again > first + 1 && !_charged.Zip(_charged.Skip(1)).Any(pair => pair.First.Charge.Key == pair.Second.Charge.Key))
            return "Your service forgot a key and charged it again. A retry can come minutes later, after many other "
                + "purchases, so keep every key, not just the most recent ones.";
        return _askedAgain.Contains(key)
            ? "Your service charged the card again when the client retried. A retry is a new message with a new Id, "
                + "so deduplicate on charge.Key."
            : "Your service charged the card again when the network duplicated a message. Record the keys you have "
                + "processed, and check charge.Key before you call pay.";
    }

    private Finding? Waits()
    {
        if (_unanswered is not { } charge)
            return null;
        var isCharged = _charged.Exists(charged => charged.Charge.Key == charge.Key);
        return new(
            $"the client sent {MaxTries} requests for {charge}{(isCharged ? ", which was charged," : "")} and got no response",
            isCharged && _told.Count > 0
                ? "Your service does not respond to retries. The client may never have received the first response, "
                    + "so reply with the stored receipt."
                : "Your service did not respond. Call node.Reply(message, receipt) for every request. A message sent "
                    + "with node.Send doesn't complete the client's call.");
    }

    private Finding? Told()
    {
        foreach (var (charge, answer) in _told)
        {
            var receipt = _charged.Find(charged => charged.Charge.Key == charge.Key).Receipt;
            if (receipt is null || answer as string != receipt)
                return new($"the request for {charge} returned '{answer}', but {(receipt is null ? "the card was not charged" : $"the receipt is '{receipt}'")}", WhyTold(charge, answer, receipt));
        }

        return null;
    }

    private string WhyTold(Charge charge, object? answer, string? receipt)
    {
        if (receipt is not null)
        {
            return _charged.Exists(charged => charged.Receipt == answer as string)
                ? "Your service returned the receipt of another purchase. Requests from different clients interleave, "
                    + "so store one receipt per key."
                : "Your service responded with something other than the receipt. A retry must get the same response "
                    + "as the original request, so store the receipt with the key.";
        }

        return _charged.Exists(charged => charged.Charge with { Key = charge.Key } == charge)
            ? "Your service skipped a second purchase with the same card and amount. A customer can buy the same item "
                + "twice, so only the key identifies a purchase."
            : "Your service responded without charging the card. Call pay(charge) once per key.";
    }
}
