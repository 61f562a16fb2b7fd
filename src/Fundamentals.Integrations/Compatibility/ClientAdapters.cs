using System.ComponentModel;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

// These took only a client before they took any caller.
public static partial class HttpExtensions
{
    /// <summary>Makes an HttpClient whose requests cross the simulated network.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static HttpClient Http(this Client client, TimeSpan? timeout = null) => Http(caller: client, timeout);
}

public static partial class ResilienceExtensions
{
    /// <summary>Starts a Polly pipeline on virtual time.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static SimulatedPipelineBuilder Resilience(this Client client, string name = "resilience") =>
        Resilience(caller: client, name);

    /// <summary>Starts a Polly pipeline on virtual time that also checks results, and can hedge and fall back.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static SimulatedPipelineBuilder<T> Resilience<T>(this Client client, string name = "resilience") =>
        Resilience<T>(caller: client, name);
}

public sealed partial class SimulatedHttpHandler
{
    /// <summary>Makes a handler for a client's requests.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public SimulatedHttpHandler(Client client, TimeSpan? timeout = null)
        : this(caller: client, timeout)
    {
    }
}
