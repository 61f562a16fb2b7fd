using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Runs a payment service in a world, and judges it by what it charged and what clients were told.</summary>
internal sealed class PaymentRun(PaymentWorld world)
{
    /// <summary>What should be seen in every world.</summary>
    public const string Expected = "each purchase is charged once, and all who ask for it get its receipt";

    private const string Service = "payment";

    /// <summary>So many that no client gives up by bad luck: at half of all messages lost, one in 10^12.</summary>
    private const int MaxTries = 100;

    private const long MaxEvents = 10_000;

    private static readonly TimeSpan CallDeadline = TimeSpan.FromMilliseconds(100);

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

        if (ReturningMachine.Failure(simulation.Run) is { } failure)
            return failure.InnerException is { } thrown ? throw thrown : new($"the run was stopped after {MaxEvents} events", "Your service keeps the simulation busy for ever. Is there a timer that sets itself again and again, or a message to itself?");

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
                _told.Add((charge, await client.Call(Service, charge, CallDeadline)));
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
        ? new($"{charge} was charged, and nobody had asked for it", "Your service charged something that nobody asked for. Give pay the very charge that you got.")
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
            return "Your service charged one key twice, since the second message named another card and amount. Messages with the same key are one purchase, whatever else they say: recognise it by charge.Key alone.";
        if (world.IsShared)
            return "Your service charged one key twice, once for each of two clients. Messages with the same key are one purchase, whoever sends it: recognise it by charge.Key alone.";
        if (again > first + 1 && !_charged.Zip(_charged.Skip(1)).Any(pair => pair.First.Charge.Key == pair.Second.Charge.Key))
            return "Your service forgot a key after it had served others, and charged it again. Keep all keys, not just the last: a Dictionary<string, string> or a HashSet<string>.";
        return _askedAgain.Contains(key)
            ? "Your service charged a card again when the client asked again. A retry is a new message with another Id, and only its Key is the same: recognise it by charge.Key."
            : "Your service charged a card again for a copy that the network made of one message. Keep the keys that you have served, and look whether charge.Key is among them before you pay.";
    }

    private Finding? Waits()
    {
        if (_unanswered is not { } charge)
            return null;
        var isCharged = _charged.Exists(charged => charged.Charge.Key == charge.Key);
        return new(
            $"the client asked {MaxTries} times for {charge}{(isCharged ? ", which was charged," : "")} and got no answer",
            isCharged && _told.Count > 0
                ? "Your service does not answer when it is asked again. Whoever asks again has not got the first answer, and goes on asking: answer with the receipt that you kept."
                : "Your service did not answer. Call node.Reply(message, receipt) for every message; a message of its own, as node.Send makes it, is no answer to anybody's call.");
    }

    private Finding? Told()
    {
        foreach (var (charge, answer) in _told)
        {
            var receipt = _charged.Find(charged => charged.Charge.Key == charge.Key).Receipt;
            if (receipt is null || answer as string != receipt)
                return new($"who asked for {charge} was told '{answer}', and {(receipt is null ? "was not charged" : $"the receipt is '{receipt}'")}", WhyTold(charge, answer, receipt));
        }

        return null;
    }

    private string WhyTold(Charge charge, object? answer, string? receipt)
    {
        if (receipt is not null)
        {
            return _charged.Exists(charged => charged.Receipt == answer as string)
                ? "Your service answered with the receipt of another purchase. Keep one receipt for each key, and mind that purchases of several clients come in between each other."
                : "Your service answered somebody who asked again with something else than the receipt. They are to hear what the first answer said: keep the receipt with the key.";
        }

        return _charged.Exists(charged => charged.Charge with { Key = charge.Key } == charge)
            ? "Your service charged one of two purchases of the same card and amount. Somebody may buy a thing twice: only the key tells a purchase from another."
            : "Your service answered, and never paid. Call pay(charge) once for each key. (If the keys are in a static field, they are still there from an earlier run: make it an instance's.)";
    }
}
