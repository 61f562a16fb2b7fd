using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations.Tests.Http;

public sealed class HttpRoutesTests
{
    private readonly Simulation _sim = new(seed: 1);

    public HttpRoutesTests() => _sim.AddService("orders", app =>
    {
        app.MapGet("/{anything}/8", _ => HttpReply.Of(404));
        app.MapGet("/orders/{id}", request => HttpReply.OfText(request.RouteValue("id")));
        app.MapGet("/orders/latest", _ => HttpReply.OfText("the latest"));
        app.MapPost("/orders", request => HttpReply.OfJson(request.ReadJson<int[]>().Sum(), 201));
        app.MapPut("/orders/{id}", async _ => HttpReply.OfText(await app.Http().GetStringAsync("http://orders/orders/8")));
        app.MapDelete("/orders/{id}", HttpReply (_) => throw new IOException("disk full"));
    });

    [Theory]
    [InlineData("GET", "http://orders/orders/a%20b?fresh=true", "200 a b")]
    [InlineData("GET", "https://orders/Orders/latest/", "200 the latest")]
    [InlineData("POST", "http://orders/orders", "201 3")]
    [InlineData("PUT", "http://orders/orders/7", "200 8")]
    [InlineData("DELETE", "http://orders/orders/7", "500 orders failed: disk full")]
    public void Request_ReachesTheRouteOfItsMethodAndPath(string method, string address, string expected)
    {
        var ann = _sim.AddUser("Ann", async ann =>
        {
            using var request = new HttpRequestMessage(new(method), address) { Content = JsonContent.Create<int[]>([1, 2]) };
            using var response = await ann.Http().SendAsync(request);
            return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
        });

        _sim.Run();

        Assert.Equal(expected, ann.Result);
    }

    [Fact]
    public void ErrorStatus_ThatAUserDoesNotCatch_BecomesTheResult()
    {
        _sim.AddUser("Ann", async ann => (await ann.Http().DeleteAsync("http://orders/orders/7")).EnsureSuccessStatusCode());

        _sim.Run();

        Assert.Equal("Ann gets an error", _sim.Outcome);
    }

    [Theory]
    [InlineData(503, "returns an injected 503")]
    [InlineData(null, "fails with an injected HttpRequestException")]
    public void PeriodOfErrors_InTheLog_HasWhatTheClientGot(int? status, string expected)
    {
        var log = RunLog.Record(_sim);
        _sim.AddUser("Ann", ann => ann.Http().GetStringAsync("http://orders/orders/7"));
        _sim.Faults.Refuse("orders", status);

        _sim.Run();

        Assert.Equal("Ann gets an error", _sim.Outcome);
        Assert.Contains(expected, $"{log}");
    }

    [Fact]
    public void ServerError_DoesNotCountAsServingTheUser()
    {
        _sim.AddService("gateway", app => app.MapGet("/", _ => HttpReply.Of(502)));
        var ann = _sim.AddUser("Ann", ann => ann.Http().GetAsync("http://gateway"));

        _sim.Run();

        Assert.False(ann.IsServed);
    }

    [Theory]
    [InlineData("GET /orders/7")]
    [InlineData("HttpCall")]
    public void AimedFault_NamesARequestByMethodAndPath_OrByType(string name)
    {
        _sim.AddUser("Ann", ann => ann.Http().GetStringAsync("http://orders/orders/7?fresh=true"));
        _sim.Faults.Begin(Fault.LoseMessage("Ann", "orders", name));

        _sim.Run();

        Assert.Equal("Ann times out", _sim.Outcome);
    }

    [Theory]
    [InlineData("http://ordres/orders/7", "No node is called 'ordres'")]
    [InlineData("http://orders/ordres/7", "Add a handler with MapGet")]
    public void MisspelledAddress_EndsTheRun_EvenIfTheServiceCatchesEverything(string address, string advice)
    {
        _sim.AddService("web", web => web.OnStart(async () => await Record.ExceptionAsync(() => web.Http().GetAsync(address))));

        Assert.StartsWith(advice, Assert.Throws<SimulationException>(_sim.RunUntilIdle).Message);
    }

    [Theory]
    [InlineData("/Carts/{other}", "Map each request once")]
    [InlineData("/items/{id:int}", "Use only whole segments")]
    public void MapGet_AmbiguousOrUnsupportedRoute_IsAMistake(string route, string advice)
    {
        _sim.AddService("web", web =>
        {
            web.MapGet("/carts/{id}", _ => HttpReply.Of(200));
            web.MapGet(route, _ => HttpReply.Of(200));
        });

        Assert.StartsWith(advice, Assert.Throws<SimulationException>(_sim.RunUntilIdle).Message);
    }
}
