using Fundamentals.Integrations;
using Fundamentals.Simulator;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Polly.Timeout;

namespace Chapters.Tests.Advice;

/// <summary>Runs chapter 13's POST through the real standard resilience handler, which cells can't reference.</summary>
public sealed class RetriedPostTests
{
    private static IReadOnlyList<string> Listings => ReaderSession.ListingsOf("13-staying-up.ipynb", "at-work");

    [Fact]
    public void Listing_IsTheCodeThatTheseTestsRun()
    {
        var tested = File.ReadAllText(Book.PathOf("../tests/Chapters.Tests/Advice/RetriedPostTests.cs"));

        Assert.All(Listings[0].Split("// ...", StringSplitOptions.TrimEntries), line => Assert.Contains(line, tested));
    }

    // The handler's jitter isn't seeded, but no pause is long enough to change the number of attempts.
    [Fact]
    public void Post_WithTheDefaults_HasThePrintedResult()
    {
        var services = new ServiceCollection();
        services.AddHttpClient("bank").AddStandardResilienceHandler();

        Assert.Equal(Listings[1].Trim(), PayAtASlowBank(services));
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public void Post_WithRetriesDisabled_IsRepeatedOnlyByAnotherHandler(bool hasServiceDefaults, int charges)
    {
        var services = new ServiceCollection();
        if (hasServiceDefaults)
            services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
#pragma warning disable EXTEXP0001 // The method is marked experimental.
        services.AddHttpClient("bank")
            .AddStandardResilienceHandler(options => options.Retry.DisableForUnsafeHttpMethods());
#pragma warning restore EXTEXP0001

        Assert.StartsWith($"{charges} charges", PayAtASlowBank(services));
    }

    private static string PayAtASlowBank(ServiceCollection services)
    {
        var sim = new Simulation(seed: 1);
        var charges = 0;
        sim.AddService("bank", app => app.MapPost("/charges", async _ =>
        {
            charges++;
            await app.Delay(11.Seconds);
            return HttpReply.Of(201);
        }));
        var shop = sim.AddUser("shop", async app =>
        {
            services.AddSingleton(app.Time);
            services.AddHttpClient("bank")
                .ConfigurePrimaryHttpMessageHandler(() => new SimulatedHttpHandler(app, Timeout.InfiniteTimeSpan));
            var clients = services.BuildServiceProvider().GetRequiredService<IHttpClientFactory>();
            var order = new { Euros = 20 };
            try
            {
                await clients.CreateClient("bank").PostAsJsonAsync("https://bank/charges", order);
                return "a receipt";
            }
            catch (TimeoutRejectedException error)
            {
                return $"{error.GetType().Name} after {sim.Now.TotalSeconds:0} s";
            }
        });
        sim.RunUntilIdle();
        return $"{charges} charges, and {shop.Result}";
    }
}
