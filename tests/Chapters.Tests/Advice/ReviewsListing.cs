using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Logging;

namespace Chapters.Tests.Advice;

// Chapter 13's text, in a notebook's style. ResilientClientTests compares the two.
#pragma warning disable
internal static class ReviewsListing
{
    public static IHttpClientBuilder AddReviewsClient(IServiceCollection services, Uri reviewsUrl)
    {
#pragma warning disable EXTEXP0001 // Some of these methods are marked experimental.
        var client = services.AddHttpClient<ReviewsClient>(http => http.BaseAddress = reviewsUrl);
        client.RemoveAllResilienceHandlers();
        client.AddStandardResilienceHandler(options =>
        {
            options.RateLimiter.DefaultRateLimiterOptions.PermitLimit = 50;     // The bulkhead.
            options.TotalRequestTimeout.Timeout = TimeSpan.FromMilliseconds(250);
            options.AttemptTimeout.Timeout = TimeSpan.FromMilliseconds(100);
            options.CircuitBreaker.FailureRatio = 0.5;
            options.CircuitBreaker.MinimumThroughput = 10;
            options.CircuitBreaker.SamplingDuration = TimeSpan.FromSeconds(30); // Must hold those 10 calls.
            options.Retry.MaxRetryAttempts = 1;
            options.Retry.Delay = TimeSpan.FromMilliseconds(20);                // Jitter is on by default.
            options.Retry.UseBudgetedRetries();                                 // A tenth of the calls.
            options.Retry.ShouldHandle = args => new(
                HttpClientResiliencePredicates.IsTransient(args.Outcome)
                && args.Outcome.Result?.StatusCode != HttpStatusCode.TooManyRequests
                && args.Outcome.Result?.Headers.RetryAfter is null);            // Ann can't wait that long.
            options.Retry.DisableForUnsafeHttpMethods();                        // Keep this last.
        });
        client.AddHttpMessageHandler(() => new BufferBody());
        return client;
    }
}

class ReviewsClient(HttpClient http, ILogger<ReviewsClient> logger)
{
    public async Task<string[]> GetAsync(int productId, CancellationToken token)
    {
        try { return await http.GetFromJsonAsync<string[]>($"reviews/{productId}", token) ?? []; }
        catch (Exception error) when (!token.IsCancellationRequested)
        {
            logger.LogWarning(error, "No reviews for product {ProductId}", productId);
            return [];                                                  // The fallback.
        }
    }
}

class BufferBody : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken token)
    {
        var response = await base.SendAsync(request, token);
        try { await response.Content.LoadIntoBufferAsync(token); }
        catch { response.Dispose(); throw; }
        return response;
    }
}
