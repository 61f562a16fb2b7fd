namespace Shop;

/// <summary>Fetches the "customers also bought" titles for a product page.</summary>
public sealed class RecommendationsClient(HttpClient http, ILogger<RecommendationsClient> logger)
{
    public async Task<string[]> GetAsync(int productId, CancellationToken cancellationToken)
    {
        try
        {
            var path = $"products/{productId}";
            return await http.GetFromJsonAsync<string[]>(path, cancellationToken) ?? [];
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            // The page is still useful without them, whatever went wrong.
            logger.LogWarning(error, "No recommendations for product {ProductId}", productId);
            return [];
        }
    }
}

#pragma warning disable EXTEXP0001 // RemoveAllResilienceHandlers is marked experimental.
public static class RecommendationsSetup
{
    // No retries: the page can't wait for them, and a struggling service doesn't need more load.
    public static void AddRecommendationsClient(this IServiceCollection services) => services
        .AddHttpClient<RecommendationsClient>(http =>
        {
            http.BaseAddress = new("https://recommendations.example/");

            // This covers the body too. A resilience handler's timeout ends at the headers.
            http.Timeout = TimeSpan.FromMilliseconds(500);
        })
        .RemoveAllResilienceHandlers(); // In case the app adds one to every client.
}
