using System.ComponentModel;

namespace Fundamentals.Networking;

/// <summary>The former name of <see cref="MessageFaults"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Injector : IDeliveryRule
{
    private readonly MessageFaults _faults = new();

    /// <inheritdoc cref="MessageFaults.From"/>
    public string? From { get => _faults.From; init => _faults = _faults with { From = value }; }

    /// <inheritdoc cref="MessageFaults.To"/>
    public string? To { get => _faults.To; init => _faults = _faults with { To = value }; }

    /// <inheritdoc cref="MessageFaults.Where"/>
    public Predicate<Message>? Where { get => _faults.Where; init => _faults = _faults with { Where = value }; }

    /// <inheritdoc cref="MessageFaults.Loss"/>
    public double Loss { get => _faults.Loss; init => _faults = _faults with { Loss = value }; }

    /// <inheritdoc cref="MessageFaults.Corruption"/>
    public double Corruption { get => _faults.Corruption; init => _faults = _faults with { Corruption = value }; }

    /// <inheritdoc cref="MessageFaults.Duplication"/>
    public double Duplication { get => _faults.Duplication; init => _faults = _faults with { Duplication = value }; }

    /// <inheritdoc cref="MessageFaults.Delay"/>
    public double Delay { get => _faults.Delay; init => _faults = _faults with { Delay = value }; }

    /// <inheritdoc cref="MessageFaults.Extra"/>
    public Latency Extra { get => _faults.Extra; init => _faults = _faults with { Extra = value }; }

    /// <inheritdoc/>
    public Ruling? Judge(Message message, RandomStream random) => _faults.Judge(message, random);
}
