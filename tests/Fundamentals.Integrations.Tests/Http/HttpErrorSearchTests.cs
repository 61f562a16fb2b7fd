using Fundamentals.Faults;
using Fundamentals.Simulator;
using Polly.RateLimiting;

namespace Fundamentals.Integrations.Tests.Http;

public sealed class HttpErrorSearchTests
{
    [Theory]
    [InlineData("ServiceUnavailable", "Fault.FailResponse.*status: 503")]
    [InlineData("InternalServerError", "Fault.FailResponse.*status: 500")]
    [InlineData("GatewayTimeout", "Fault.FailResponse.*status: 504")]
    [InlineData("ResponseEnded", "Fault.CloseBeforeResponding")]
    public void Run_ARetryAfterAnErrorThatCanFollowTheEffect_Fails(string retriedError, string faultCode)
    {
        var search = SearchErrors(sim => Reserve(sim, retriedError));

        Assert.Matches(faultCode, Assert.Single(search.Schedule.Faults).ToCode());
    }

    [Theory]
    [InlineData("ConnectionError")]
    [InlineData("TooManyRequests")]
    public void Run_ARetryAfterAnErrorWithoutAnEffect_Passes(string retriedError) =>
        SearchErrors(sim => Reserve(sim, retriedError)).AssertPassed();

    [Fact]
    public void Run_ARateLimitThatIsTakenForADecline_Fails()
    {
        var search = SearchErrors(sim =>
        {
            sim.AddDurableService("stock", stock => stock.MapPost("/reservations", _ => HttpReply.Of(201)));
            var ann = sim.AddUser("Ann", Post);
            sim.Never("Ann is turned away", () => ann.Result == "TooManyRequests");
            sim.RunFor(5.Seconds);
        });

        Assert.Matches("RefuseRequest.*status: 429", Assert.Single(search.Schedule.Faults).ToCode());
    }

    [Fact]
    public void Run_ARouteThatNoRunRequests_IsNamedInThePass()
    {
        var search = SearchErrors(sim =>
        {
            sim.AddDurableService("stock", stock =>
            {
                stock.MapPost("/reservations", _ => HttpReply.Of(201));
                stock.MapDelete("/reservations/{id}", _ => HttpReply.Of(204));
            });
            sim.AddUser("Ann", Post);
            sim.RunFor(5.Seconds);
        });

        Assert.Contains("the handler for “DELETE /reservations/{id}” in stock.", $"{search}");
    }

    [Fact]
    public void Run_APlainClientThatParsesTheBodyOfAnError_IsNotABug()
    {
        var search = SearchErrors(sim =>
        {
            sim.AddService("stock", stock => stock.MapGet("/count", _ => HttpReply.OfJson(3)));
            sim.AddClient("monitor", async monitor =>
            {
                using var response = await monitor.Http().GetAsync("http://stock/count");
                Assert.Equal(3, await response.Content.ReadFromJsonAsync<int>());
            });
            sim.RunFor(5.Seconds);
        });

        Assert.Null(search.Failure);
    }

    [Fact]
    public void IsFailedCall_ARateLimitersRejection_IsTrue() =>
        Assert.True(new RateLimiterRejectedException().IsFailedCall());

    private static FaultSearch SearchErrors(Action<Simulation> scenario) => FaultSearch.Run(
        scenario,
        without: [.. Enum.GetValues<FaultKind>().Except([FaultKind.Error])],
        cancellationToken: TestContext.Current.CancellationToken);

    private static void Reserve(Simulation sim, string retriedError)
    {
        var reserved = 0;
        sim.AddDurableService("stock", stock => stock.MapPost("/reservations", _ => HttpReply.OfJson(++reserved)));
        sim.AddUser("Ann", async ann =>
        {
            if (await Post(ann) == retriedError)
                await Post(ann);
        });
        sim.Never("two copies are reserved", () => reserved > 1);
        sim.RunFor(5.Seconds);
    }

    private static async Task<string> Post(Client user)
    {
        try
        {
            using var response = await user.Http().PostAsync("http://stock/reservations", new StringContent("a book"));
            return $"{response.StatusCode}";
        }
        catch (HttpRequestException error)
        {
            return $"{error.HttpRequestError}";
        }
    }
}
