using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Shop;
using Shop.StandIns;

var builder = WebApplication.CreateBuilder(args);
var services = builder.Services;

services.AddProblemDetails();
services.AddValidation();
services.Configure<RouteHandlerOptions>(options => options.ThrowOnBadRequest = false);
services.AddSingleton(TimeProvider.System);
services.AddDatabases(builder.Configuration);
services.AddMemoryCache();
services.AddHybridCache();

services.AddPaymentClient();
services.AddRecommendationsClient();
services.AddWarehouseClient();

services.AddScoped<Bestsellers>();
services.AddScoped<Checkout>();
services.AddScoped<Fulfillment>();
services.AddScoped<MessageQueue>();
services.AddScoped<OrderHistory>();
services.AddSingleton<ProductCatalog>();
services.AddWorkers();

var telemetry = services.AddOpenTelemetry()
    .ConfigureResource(resource => resource.AddService("shop"))
    .WithTracing(tracing => tracing
        .AddAspNetCoreInstrumentation()
        .AddHttpClientInstrumentation()
        .AddSource(Telemetry.Source.Name))
    .WithMetrics(metrics => metrics
        .AddAspNetCoreInstrumentation()
        .AddMeter(Telemetry.Meter.Name));
if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is [_, ..])
    telemetry.UseOtlpExporter();

if (builder.Environment.IsDevelopment())
    services.AddStandIns();

var app = builder.Build();
app.UseExceptionHandler();
app.UseStatusCodePages();
app.MapCatalog();
app.MapOrders();
app.MapAdmin();
if (app.Environment.IsDevelopment())
    app.MapStandIns();

await app.Services.CreateDatabaseAsync();
await app.RunAsync();
