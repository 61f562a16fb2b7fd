using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Shop.StandIns;

/// <summary>Lets <c>dotnet run</c> work without a network, by answering the shop's HTTP calls in its process.</summary>
public static partial class StandInSetup
{
    public static void AddStandIns(this IServiceCollection services) => services
        .AddSingleton<OutsideServices>()
        .AddSingleton<LostResponses>()
        .AddTransient<Handler>()
        .ConfigureHttpClientDefaults(client => client.ConfigurePrimaryHttpMessageHandler<Handler>());

    public static void MapStandIns(this IEndpointRouteBuilder app) =>
        app.MapGet("/stand-ins", (OutsideServices outside) => new { outside.Charges, outside.Parcels });

    [LoggerMessage(LogLevel.Information, "{Host} {Summary}")]
    private static partial void LogReply(ILogger logger, string host, string summary);

    private sealed class LostResponses : System.Collections.Concurrent.ConcurrentDictionary<string, bool>;

    private sealed class Handler(OutsideServices outside, LostResponses lost, ILogger<OutsideServices> logger)
        : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var body = request.Content is null ? "" : await request.Content.ReadAsStringAsync(cancellationToken);
            var reply = outside.Handle(request, body);
            LogReply(logger, request.RequestUri!.Host, reply.Summary);
            if (reply.Body is Charge { Card: "lost-response" } && lost.TryAdd(body, true))
                throw new HttpRequestException("The connection was reset before the response arrived.");
            return reply.ToResponse();
        }
    }
}
