using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Internal;
using Polly.Telemetry;

namespace Fundamentals.Integrations;

/// <summary>Connects a dependency injection container to a simulation.</summary>
public static class SimulationServiceCollectionExtensions
{
    /// <summary>
    /// Gives the container a simulated <see cref="TimeProvider"/>, and sends the requests of every client from
    /// <c>AddHttpClient</c> over the simulated network. The standard resilience handler's jitter follows the seed,
    /// a memory cache expires in virtual time, and the console logger is removed.
    /// </summary>
    /// <param name="services">
    /// The registrations. Call this last, so that it replaces a <see cref="TimeProvider"/> among them.
    /// </param>
    /// <param name="app">The service whose startup builds the container.</param>
    /// <returns>The same collection.</returns>
    public static IServiceCollection AddSimulation(this IServiceCollection services, Service app)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(app);
        var clock = new BackoffClock(app);
        services.AddSingleton<TimeProvider>(clock);
        services.Configure<TelemetryOptions>(options => options.TelemetryListeners.Add(clock.CreateListener()));
        services.PostConfigureAll<HttpClientFactoryOptions>(options => UseSimulatedNetwork(options, app));
        services.PostConfigureAll<HttpStandardResilienceOptions>(
            options => options.Retry.Randomizer = app.Random.NextDouble);
        services.PostConfigureAll<MemoryCacheOptions>(options =>
        {
            options.Clock = new CacheClock(app);
            options.ExpirationScanFrequency = TimeSpan.MaxValue; // A scan would run on the thread pool.
        });

        // A crashed process disposes nothing, so this logger would leave a thread behind in every run.
        var consoleLogger = services.FirstOrDefault(service => service.ImplementationType?.Name == "ConsoleLoggerProvider");
        if (consoleLogger is not null)
            services.Remove(consoleLogger);
        return services;
    }

    private static void UseSimulatedNetwork(HttpClientFactoryOptions options, Service app)
    {
        // A handler's lifetime and HttpClient.Timeout both use real timers.
        options.HandlerLifetime = Timeout.InfiniteTimeSpan;
        var timeout = Timeout.InfiniteTimeSpan;
        HttpClient? latestClient = null;
        options.HttpClientActions.Add(http =>
        {
            latestClient = http;
            timeout = http.Timeout;
            http.Timeout = Timeout.InfiniteTimeSpan;
        });
        options.HttpMessageHandlerBuilderActions.Add(builder =>
        {
            builder.PrimaryHandler = new SimulatedHttpHandler(app, Timeout.InfiniteTimeSpan);
            builder.AdditionalHandlers.Insert(0, new TimeoutHandler(app.Time, ReadTimeout));
        });

        TimeSpan ReadTimeout()
        {
            if (latestClient is not null && latestClient.Timeout != Timeout.InfiniteTimeSpan)
                app.Reject("Set HttpClient.Timeout in AddHttpClient. Anywhere else, it runs on the wall clock.");
            return timeout;
        }
    }

    private sealed class CacheClock(Service app) : ISystemClock
    {
        public DateTimeOffset UtcNow => app.Now;
    }
}
