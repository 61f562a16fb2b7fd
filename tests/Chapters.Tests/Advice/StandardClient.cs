using Microsoft.Extensions.DependencyInjection;

namespace Chapters.Tests.Advice;

/// <summary>Lends cells an <see cref="HttpClient"/> with the resilience handler that the chapters recommend.</summary>
internal static class StandardClient
{
    // Cells can't reference the handler's library, so the test's process hands the client over.
    static StandardClient() => AppContext.SetData(nameof(StandardClient), (Delegate)Create);

    /// <summary>Gets a cell that defines <c>CreateStandardClient(caller)</c>.</summary>
    public static string Cell => $$"""
        HttpClient CreateStandardClient(Caller caller)
        {
            var create = AppContext.GetData("{{nameof(StandardClient)}}");
            var network = new SimulatedHttpHandler(caller, 5.Minutes);
            return ((Func<TimeProvider, HttpMessageHandler, HttpClient>)create!)(caller.Time, network);
        }
        """;

    private static HttpClient Create(TimeProvider clock, HttpMessageHandler network)
    {
        var services = new ServiceCollection().AddSingleton(clock);
        services.AddHttpClient("standard")
            .ConfigurePrimaryHttpMessageHandler(() => network)
            .AddStandardResilienceHandler(options =>
            {
                // The backoff's jitter isn't seeded, and canceling its delay would leave the simulation.
                options.Retry.Delay = TimeSpan.Zero;

                // All four attempts can time out within this.
                options.TotalRequestTimeout.Timeout = TimeSpan.FromMinutes(1);
            });
        return services.BuildServiceProvider().GetRequiredService<IHttpClientFactory>().CreateClient("standard");
    }
}
