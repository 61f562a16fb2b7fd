using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Chapters.Tests.Advice;

/// <summary>Chapter 08's web server, and what it leaves to the reader. OverloadListingTests compares the two.</summary>
internal static class OverloadListing
{
    internal interface ICatalog
    {
        Task<string> LoadPageAsync(int id, CancellationToken token);
    }

    public static WebApplication Build(WebApplicationBuilder builder)
    {
#pragma warning disable // The chapter's text, in a notebook's style.
        builder.Services.AddRateLimiter(options =>
        {
            options.AddConcurrencyLimiter("pages", limiter =>
            {
                limiter.PermitLimit = 10;   // The workers. Measure your own numbers.
                limiter.QueueLimit = 50;    // Half a second of work, at 100 pages/s.
                limiter.QueueProcessingOrder = QueueProcessingOrder.NewestFirst;
            });
            options.OnRejected = (context, _) =>    // A random wait spreads out the retries.
            {
                context.HttpContext.Response.Headers.RetryAfter = $"{Random.Shared.Next(1, 6)}";
                return ValueTask.CompletedTask;
            };
        });
        builder.Services.AddHealthChecks().AddCheck<LocalDiskCheck>("disk");    // Your own check.

        var app = builder.Build();
        app.UseRateLimiter();
        app.MapHealthChecks("/health/live", new() { Predicate = _ => false });  // Runs no checks.
        app.MapHealthChecks("/health/ready");
        app.MapGet("/products/{id}", (int id, ICatalog catalog, HttpContext context) =>
            catalog.LoadPageAsync(id, context.RequestAborted)).RequireRateLimiting("pages");
#pragma warning restore
        return app;
    }

    internal sealed class LocalDiskCheck : IHealthCheck
    {
        public bool IsBroken { get; set; }

        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(IsBroken ? HealthCheckResult.Unhealthy() : HealthCheckResult.Healthy());
    }
}
