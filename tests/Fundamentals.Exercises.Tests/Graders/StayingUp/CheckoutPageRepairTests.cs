using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;
using Polly;
using Polly.Retry;

namespace Fundamentals.Exercises.Tests.StayingUp;

public sealed class CheckoutPageRepairTests() : RepairTests<Action<Service>>(Chapter13.RepairCheckoutPage, Repeated)
{
    private const string Repeated = "repeated POST", Late = "misses the deadline", NoDate = "has no date";
    private const string Overload = "multiply the load", Unconfirmed = "without a confirmed reservation";
    private const string NoReservation = "sees no reservation";
    private const double InitialCredits = 5;

    private protected override Dictionary<string, Action<Service>> Sound => new()
    {
        ["a budget"] = new Page().Start,
        ["a breaker"] = new Page
        {
            Delivery = builder => builder.AddRetry(RetryOnce()).AddCircuitBreaker(new() { MinimumThroughput = 10 }),
        }.Start,
        ["retrying only after a success"] = new Page { Delivery = RetryAfterSuccess }.Start,
    };

    private protected override Dictionary<string, (string, Action<Service>)> Tempting => new()
    {
        ["one long timeout around a retried POST"] = (Repeated,
            new Page { Stock = builder => builder.AddTimeout(250.Milliseconds).AddRetry(RetryOnce()) }.Start),
        ["repeating the POST if its connection fails"] = (Repeated,
            new Page { Stock = builder => builder.AddTimeout(250.Milliseconds).AddRetry(RetryConnections()) }.Start),
        ["a fallback only for timeouts and statuses"] = (NoReservation,
            new Page { NeedsFallback = error => !IsConnectionError(error) }.Start),
        ["a short POST"] = (NoReservation, new Page { Stock = builder => builder.AddTimeout(80.Milliseconds) }.Start),
        ["no margin"] = (Late, new Page { Stock = builder => builder.AddTimeout(300.Milliseconds) }.Start),
        ["one call after the other"] = (Late, new Page { IsSequential = true }.Start),
        ["no retries"] = (NoDate, new Page { Delivery = builder => builder }.Start),
        ["no budget"] = (Overload, new Page { Delivery = builder => builder.AddRetry(RetryOnce()) }.Start),
        ["a budget that never refills"] = (NoDate, new Page { Delivery = builder => Budget(builder, 0) }.Start),
        ["a budget without a cap"] = (Overload,
            new Page { Delivery = builder => Budget(builder, 0.1, maxCredits: double.MaxValue) }.Start),
        ["a breaker that waits for half of 30 s to fail"] = (Overload, new Page
        {
            Delivery = builder => builder.AddRetry(RetryOnce())
                .AddCircuitBreaker(new() { FailureRatio = 0.5, MinimumThroughput = 10 }),
        }.Start),
        ["the date in the time that stock leaves"] = (NoDate, new Page { GetsDateLast = true }.Start),
        ["no fallback"] = (NoReservation, new Page { Fallback = _ => throw new TimeoutException() }.Start),
        ["the last date as a fallback"] = ("another customer's", new Page { Fallback = last => last }.Start),
        ["a constant"] = (Unconfirmed,
            app => app.MapPost("/checkout/{customer}", _ => HttpReply.OfText("reservation 000"))),
    };

    private static RetryStrategyOptions RetryOnce() => new() { MaxRetryAttempts = 1, Delay = 10.Milliseconds };

    private static bool IsConnectionError(Exception? error) => error is HttpRequestException { StatusCode: null };

    private static RetryStrategyOptions RetryConnections()
    {
        var retry = RetryOnce();
        retry.ShouldHandle = args => new(IsConnectionError(args.Outcome.Exception));
        return retry;
    }

    private static SimulatedPipelineBuilder Budget(
        SimulatedPipelineBuilder builder, double creditsPerCall, double maxCredits = InitialCredits)
    {
        var credits = InitialCredits;
        var retry = RetryOnce();
        retry.ShouldHandle = args =>
        {
            if (args.AttemptNumber > 0)
                return new(false);
            credits = Math.Min(maxCredits, credits + creditsPerCall);
            var retries = args.Outcome.Exception is not null && credits >= 1;
            credits -= retries ? 1 : 0;
            return new(retries);
        };
        return builder.AddRetry(retry);
    }

    private static SimulatedPipelineBuilder RetryAfterSuccess(SimulatedPipelineBuilder builder)
    {
        var failuresInARow = 0;
        var retry = RetryOnce();
        retry.ShouldHandle = args =>
        {
            failuresInARow = args.Outcome.Exception is null ? 0 : failuresInARow + 1;
            return new(failuresInARow == 1);
        };
        return builder.AddRetry(retry);
    }

    /// <summary>The model answer, with each of its decisions open to change.</summary>
    private sealed class Page
    {
        public Func<SimulatedPipelineBuilder, SimulatedPipelineBuilder> Stock { get; init; } =
            builder => builder.AddTimeout(250.Milliseconds);

        public Func<SimulatedPipelineBuilder, SimulatedPipelineBuilder> Delivery { get; init; } =
            builder => Budget(builder, creditsPerCall: 0.1);

        public Func<string, string> Fallback { get; init; } = _ => "no date yet";

        public Func<Exception, bool> NeedsFallback { get; init; } = error => error.IsFailedCall();

        public bool IsSequential { get; init; }

        public bool GetsDateLast { get; init; }

        public void Start(Service app)
        {
            var http = app.Http();
            var stock = Stock(app.Resilience()).Build();
            var delivery = Delivery(app.Resilience()).AddTimeout(80.Milliseconds).Build();
            var lastDate = "";
            app.MapPost("/checkout/{customer}", async request =>
            {
                var customer = request.RouteValue("customer");
                if (GetsDateLast)
                    return await ReserveThenGetDate(customer);
                var date = GetDate(customer);
                if (IsSequential)
                    await date;
                var reservation = await Send(stock, HttpMethod.Post, $"http://stock/reservations/{customer}");
                return HttpReply.OfText($"{reservation}, {await date}");
            });

            async Task<HttpReply> ReserveThenGetDate(string customer)
            {
                var deadline = app.Delay(275.Milliseconds);
                var reservation = await Send(stock, HttpMethod.Post, $"http://stock/reservations/{customer}");
                var date = GetDate(customer);
                await Task.WhenAny(date, deadline);
                return HttpReply.OfText(date.IsCompleted ? $"{reservation}, {await date}" : reservation);
            }

            async Task<string> GetDate(string customer)
            {
                try
                {
                    lastDate = await Send(delivery, HttpMethod.Get, $"http://delivery/dates/{customer}");
                    return lastDate;
                }
                catch (Exception error) when (NeedsFallback(error))
                {
                    return Fallback(lastDate);
                }
            }

            ValueTask<string> Send(ResiliencePipeline pipeline, HttpMethod method, string url) =>
                pipeline.ExecuteAsync(async token =>
                {
                    using var request = new HttpRequestMessage(method, url);
                    using var response = await http.SendAsync(request, token);
                    return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(token);
                });
        }
    }
}
