using System.Net;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.FailureModes;

public sealed class SearchPageTests
{
    private static readonly Design Model = new() { Workers = 4, MaxWait = 0.8.Seconds };

    private static readonly Dictionary<string, Action<Service>> Designs = new()
    {
        ["the model answer"] = Model.Start,
        ["a short wait"] = (Model with { MaxWait = 0.5.Seconds }).Start,
        ["a long wait"] = (Model with { MaxWait = 1.5.Seconds }).Start,
        ["eight workers"] = (Model with { Workers = 8 }).Start,
        ["a timeout of 5 s"] = (Model with { CallTimeout = 5.Seconds }).Start,
        ["a timeout of 0.5 s"] = (Model with { CallTimeout = 0.5.Seconds }).Start,
        ["a bounded queue"] = new Design { Workers = 4, QueueLimit = 20 }.Start,
        ["LIFO"] = new Design { Workers = 4, IsLifo = true }.Start,
        ["a patient bulkhead"] = new Design { Workers = 24, QueueLimit = 0, CallTimeout = 5.Seconds }.Start,
        ["locks with a deadline"] = WaitForALock,
        ["a counted lock"] = WaitForASlot,
        ["catching only timeouts"] = (Model with { CatchesErrors = false }).Start,
        ["only shedding"] = new Design { MaxWait = 0.5.Seconds }.Start,
        ["the chapter's server"] = new Design { Workers = 10, MaxWait = 0.5.Seconds }.Start,
        ["more workers"] = new Design { Workers = 1000 }.Start,
        ["only a longer timeout"] = new Design { CallTimeout = 5.Seconds }.Start,
        ["only fewer workers"] = new Design { Workers = 4 }.Start,
        ["shedding after 2 s"] = (Model with { MaxWait = 2.Seconds }).Start,
        ["a long queue"] = new Design { Workers = 4, QueueLimit = 100 }.Start,
        ["a small bulkhead"] = new Design { Workers = 4, QueueLimit = 0 }.Start,
        ["a medium bulkhead"] = new Design { Workers = 8, QueueLimit = 0 }.Start,
        ["a large bulkhead"] = new Design { Workers = 18, QueueLimit = 0 }.Start,
        ["two workers"] = (Model with { Workers = 2 }).Start,
        ["no timeout"] = (Model with { CallTimeout = Timeout.InfiniteTimeSpan }).Start,
        ["made-up results"] = app =>
            app.Map((SearchRequest request) => request.Respond(HttpStatusCode.OK, $"books about {request.Query}")),
        ["rejecting everyone"] = app =>
            app.Map((SearchRequest request) => request.Respond(HttpStatusCode.ServiceUnavailable)),
        ["a slip"] = app => app.Map((SearchRequest _) => new Queue<int>().Dequeue()),
    };

    [Fact]
    public void Check_TheOriginal_ChartsTheBacklogInTheDatabase()
    {
        var result = Check(new Design().Start);

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.EndsWith("doesn't recover", result.Got);
        Assert.Matches(@"in the database: \d requests at the start, \d{3} requests at the end", result.Chart!.AltText);
        Assert.Contains($"Before: {result.Got}", result.Chart.AltText);
    }

    [Theory]
    [InlineData("the model answer")]
    [InlineData("a short wait")]
    [InlineData("a long wait")]
    [InlineData("eight workers")]
    [InlineData("a timeout of 5 s")]
    [InlineData("a timeout of 0.5 s")]
    [InlineData("a bounded queue")]
    [InlineData("LIFO")]
    [InlineData("a counted lock")]
    [InlineData("a patient bulkhead")]
    [InlineData("locks with a deadline")]
    [Trait("Runs", "InCi")]
    public void Check_SoundDesign_PassesWithAChart(string design)
    {
        var result = Check(Designs[design]);

        Assert.True(result.Status is CheckStatus.Solved, $"{result}");
        Assert.Contains("and recovers", result.Chart!.Title);
    }

    [Theory]
    [InlineData("only shedding", "the database's own queue")]
    [InlineData("the chapter's server", "the database's own queue")]
    [InlineData("more workers", "the database's own queue")]
    [InlineData("only a longer timeout", "the database's own queue")]
    [InlineData("only fewer workers", "wait in the web server")]
    [InlineData("shedding after 2 s", "wait in the web server")]
    [InlineData("a long queue", "wait in the web server")]
    [InlineData("a small bulkhead", "sends them errors")]
    [InlineData("a medium bulkhead", "sends them errors")]
    [InlineData("a large bulkhead", "the database's own queue")]
    [InlineData("two workers", "sends them errors")]
    [InlineData("catching only timeouts", "an error that it doesn't catch")]
    [InlineData("no timeout", "a lost query")]
    [InlineData("made-up results", "without the database's results")]
    [InlineData("rejecting everyone", "sends them errors")]
    [InlineData("a slip", "throws InvalidOperationException")]
    [Trait("Runs", "InCi")]
    public void Check_TemptingRepair_FailsWithItsCause(string design, string cause)
    {
        var result = Check(Designs[design]);

        Assert.True(result.Status is CheckStatus.Wrong && result.Message.Contains(cause), $"{result}");
        Assert.NotNull(result.Chart);
    }

    [Fact]
    public void Check_ASemaphore_CannotBeSimulatedAndEarnsNoTick()
    {
        using var folder = new Folder();

        var result = Chapter08.RepairSearchPage.Check(() => WaitForASemaphore, folder.Options);

        Assert.Equal(CheckStatus.CannotSimulate, result.Status);
        Assert.Matches("^○ Can't simulate this: 8.4 .*\n.*TryLock", $"{result}");
        Assert.Contains("Can't simulate this</strong>", ExerciseHtml.Of(result));
        Assert.Empty(folder.Progress.Read().Solved);

        static void WaitForASemaphore(Service app) => app.Map(async (SearchRequest _) =>
        {
            using var slots = new SemaphoreSlim(0);
            await slots.WaitAsync(1.Hours, CancellationToken.None);
        });
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_AnAnswerThatAnEarlierReleaseAccepted_FailsButKeepsItsTick()
    {
        using var folder = new Folder();
        folder.Progress.MarkSolved("8.4");

        var result = Chapter08.RepairSearchPage.Check(() => Designs["catching only timeouts"], folder.Options);

        Assert.Contains("refuses connections", result.Tried);
        Assert.Equal(["8.4"], folder.Progress.Read().Solved);
    }

    private static CheckResult Check(Action<Service> server)
    {
        using var folder = new Folder();
        return Chapter08.RepairSearchPage.Check(() => server, folder.Options);
    }

    private static void WaitForASlot(Service app) => app.Map(async (SearchRequest request) =>
    {
        using var slot = await app.TryLock("search", slots: 4, timeout: 1.Seconds);
        try
        {
            if (slot is null)
                request.Respond(HttpStatusCode.ServiceUnavailable);
            else
                request.Respond(HttpStatusCode.OK, await app.Call<string>("Database", request.Query));
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            request.Respond(HttpStatusCode.ServiceUnavailable);
        }
    });

    private static void WaitForALock(Service app)
    {
        var received = 0;
        app.Map(async (SearchRequest request) =>
        {
            received++;
            using var deadline = new CancellationTokenSource(1.Seconds, app.Time);
            try
            {
                using (await app.Lock(received % 4, deadline.Token))
                    request.Respond(HttpStatusCode.OK, await app.Call<string>("Database", request.Query));
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                request.Respond(HttpStatusCode.TooManyRequests);
            }
        });
    }

    /// <summary>The stub's server, with the changes that a reader might make.</summary>
    private sealed record Design
    {
        public int Workers { get; init; } = 50;

        public int QueueLimit { get; init; } = int.MaxValue;

        public bool CatchesErrors { get; init; } = true;

        public bool IsLifo { get; init; }

        public TimeSpan MaxWait { get; init; } = TimeSpan.MaxValue;

        public TimeSpan CallTimeout { get; init; } = 1.Seconds;

        public void Start(Service app)
        {
            var queue = new PriorityQueue<SearchRequest, long>();
            var idleWorkers = Workers;
            app.Map(async (SearchRequest request) =>
            {
                if (idleWorkers == 0 && queue.Count >= QueueLimit)
                    request.Respond(HttpStatusCode.ServiceUnavailable);
                else
                    queue.Enqueue(request, IsLifo ? -app.Now.Ticks : app.Now.Ticks);
                if (idleWorkers == 0)
                    return;
                idleWorkers--;
                while (queue.Count > 0)
                    await Search(app, queue.Dequeue());
                idleWorkers++;
            });
        }

        private async Task Search(Service app, SearchRequest request)
        {
            try
            {
                if (app.Now - request.ArrivedAt > MaxWait)
                    request.Respond(HttpStatusCode.ServiceUnavailable);
                else
                    request.Respond(HttpStatusCode.OK, await app.Call<string>("Database", request.Query, CallTimeout));
            }
            catch (Exception error) when (CatchesErrors ? error.IsFailedCall() : error is TimeoutException)
            {
                request.Respond(HttpStatusCode.ServiceUnavailable);
            }
        }
    }
}
