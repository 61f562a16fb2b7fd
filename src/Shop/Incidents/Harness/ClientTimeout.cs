using Microsoft.Extensions.Http;

namespace Incidents.Harness;

/// <summary>Moves HttpClient.Timeout, which has a real timer, to the fake clock.</summary>
internal sealed class ClientTimeout(TimeProvider clock) : DelegatingHandler
{
    private const string Header = "Timeout-Ticks";

    public static void Install(HttpClientFactoryOptions options, TimeProvider clock)
    {
        options.HttpClientActions.Add(client =>
        {
            client.DefaultRequestHeaders.Add(Header, $"{Math.Max(0, client.Timeout.Ticks)}");
            client.Timeout = Timeout.InfiniteTimeSpan;
        });
        options.HttpMessageHandlerBuilderActions.Add(builder => builder.AdditionalHandlers.Insert(0, new ClientTimeout(clock)));
    }

    public static TaskCanceledException Elapsed() =>
        new("The request was canceled.", new TimeoutException("HttpClient.Timeout has elapsed."));

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (!request.Headers.TryGetValues(Header, out var values) || !long.TryParse(values.First(), out var ticks) || ticks == 0)
            return await base.SendAsync(request, cancellationToken);

        var deadline = clock.GetUtcNow().AddTicks(ticks);
        using var timeout = new CancellationTokenSource(new TimeSpan(ticks), clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            var response = await base.SendAsync(request, either.Token);
            (response.Content as StalledBody)?.Deadline = deadline;
            return response;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw Elapsed();
        }
    }
}
