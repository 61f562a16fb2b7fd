namespace Shop;

/// <summary>Fetches the "customers also bought" titles for a product page.</summary>
public sealed class RecommendationsClient(HttpClient http)
{
    public async Task<string[]> GetAsync(int productId, CancellationToken cancellationToken) =>
        await http.GetFromJsonAsync<string[]>($"products/{productId}", cancellationToken) ?? [];
}

public static class RecommendationsSetup
{
    public static void AddRecommendationsClient(this IServiceCollection services) => services
        .AddHttpClient<RecommendationsClient>(
            http => http.BaseAddress = new("https://recommendations.example/"))
        .AddStandardResilienceHandler();
}
