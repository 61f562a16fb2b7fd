using Fundamentals.Simulator;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Http.Resilience;
using Polly.Telemetry;

namespace Fundamentals.Integrations;

/// <summary>Connects a dependency injection container to a simulation.</summary>
public static class SimulationServiceCollectionExtensions
{
    /// <summary>
    /// Gives the container a simulated <see cref="TimeProvider"/>, and sends the requests of every client from
    /// <c>AddHttpClient</c> over the simulated network. The standard resilience handler's jitter follows the seed.
    /// </summary>
    /// <param name="services">
    /// The registrations. Call this last, so that it replaces a <see cref="TimeProvider"/> among them.
    /// </param>
    /// <param name="caller">The service or user that the container belongs to. Build it in a service's startup.</param>
    /// <returns>The same collection.</returns>
    public static IServiceCollection AddSimulation(this IServiceCollection services, Caller caller)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(caller);
        var clock = new BackoffClock(caller.Time);
        services.AddSingleton<TimeProvider>(clock);
        services.Configure<TelemetryOptions>(options => options.TelemetryListeners.Add(clock.CreateListener()));
        services.PostConfigureAll<HttpClientFactoryOptions>(options => UseSimulatedNetwork(options, caller));
        services.PostConfigureAll<HttpStandardResilienceOptions>(
            options => options.Retry.Randomizer = caller.Random.NextDouble);
        return services;
    }

    private static void UseSimulatedNetwork(HttpClientFactoryOptions options, Caller caller)
    {
        // A handler's lifetime and HttpClient.Timeout both use real timers.
        options.HandlerLifetime = Timeout.InfiniteTimeSpan;
        var timeout = Timeout.InfiniteTimeSpan;
        options.HttpClientActions.Add(http =>
        {
            timeout = http.Timeout;
            http.Timeout = Timeout.InfiniteTimeSpan;
        });
        options.HttpMessageHandlerBuilderActions.Add(builder =>
        {
            builder.PrimaryHandler = new SimulatedHttpHandler(caller, Timeout.InfiniteTimeSpan);
            builder.AdditionalHandlers.Insert(0, new TimeoutHandler(caller.Time, () => timeout));
        });
    }
}
