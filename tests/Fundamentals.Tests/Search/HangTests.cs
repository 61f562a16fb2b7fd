using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

/// <summary>Users poll until their work is done, which uses up the events of a wait long before a slow retry.</summary>
public sealed class HangTests
{
    public enum Retry
    {
        None,
        AfterADay,
        EveryFiveMinutes,
        AfterManyTicks,
    }

    [Theory]
    [InlineData(10, 1_000, Retry.AfterADay)]
    [InlineData(1, 100, Retry.AfterADay)]
    [InlineData(10, 1_000, Retry.EveryFiveMinutes)]
    [InlineData(1, 100, Retry.AfterManyTicks)]
    [Trait("Runs", "InCi")]
    public void Run_ARetryBeyondTheLimitOnEvents_IsADoubtWithTheTimeReached(int users, int pollMs, Retry retry)
    {
        var search = Search(users, pollMs, retry);

        Assert.Null(search.Failure);
        Assert.Matches(@" at [\d.]+ s.*[Mm]ake RunFor longer", Assert.Single(search.Doubts));
    }

    [Theory]
    [InlineData(10, 1_000)]
    [InlineData(1, 100)]
    public void Run_NoRetry_HangsAndSaysHowLongItWaited(int users, int pollMs)
    {
        var search = Search(users, pollMs, Retry.None);

        Assert.Contains("is still waiting", search.Failure);
        Assert.Matches(@"ended the wait at [\d.]+ s", $"{search}");
    }

    [Fact]
    public void Run_NoRetryBesideAnUnrelatedJobAndRule_StillHangs()
    {
        var search = Search(users: 1, pollMs: 1_000, Retry.None, sim =>
        {
            sim.AddService("janitor", janitor => janitor.Every(1.Minutes, () => { }));
            sim.Never("the rates are old", () => sim.Now > 10.Minutes);
        });

        Assert.Contains("is still waiting", search.Failure);
    }

    private static FaultSearch Search(int users, int pollMs, Retry retry, Action<Simulation>? addMore = null) =>
        Searches.RunWithOnly(
            sim =>
            {
                sim.AddDurableService("shop", shop => Shop(shop, retry));
                sim.AddService("worker", worker => worker.Map((Work work) => worker.Send("shop", work)));
                foreach (var id in Enumerable.Range(1, users))
                    sim.AddUser($"user {id}", user => BuyAndPoll(user, id, pollMs.Milliseconds));
                sim.Never("harm is done", () => false);
                addMore?.Invoke(sim);
                sim.RunFor(10.Seconds);
            },
            FaultKind.Loss);

    private static void Shop(Service shop, Retry retry)
    {
        var startTimes = new SortedDictionary<int, DateTimeOffset>();
        var done = new HashSet<int>();
        var ticks = 0;
        shop.Map((Work work) => { done.Add(work.Id); });
        shop.Map((Status status) =>
        {
            var isDue = !startTimes.TryGetValue(status.Id, out var startedAt)
                || (shop.Now - startedAt > 24.Hours && retry is Retry.AfterADay);
            if (isDue)
                Start(status.Id);
            return done.Contains(status.Id);
        });
        if (retry is Retry.EveryFiveMinutes)
            shop.OnStart(ResendEveryFiveMinutes);
        if (retry is Retry.AfterManyTicks)
            shop.Every(1.Seconds, ResendAtEvery300thTick);

        void Start(int id)
        {
            startTimes[id] = shop.Now;
            shop.Send("worker", new Work(id));
        }

        void Resend() => startTimes.Keys.Except(done).ToList().ForEach(Start);

        async Task ResendEveryFiveMinutes()
        {
            while (true)
            {
                await shop.Delay(5.Minutes);
                Resend();
            }
        }

        void ResendAtEvery300thTick()
        {
            ticks++;
            if (ticks % 300 == 0)
                Resend();
        }
    }

    private static async Task BuyAndPoll(Client user, int id, TimeSpan interval)
    {
        while (true)
        {
            var status = await Task.WhenAny(user.Call<bool>("shop", new Status(id)));
            if (status.IsCompletedSuccessfully && await status)
                return;
            await user.Delay(interval);
        }
    }

    private sealed record Status(int Id);

    private sealed record Work(int Id);
}
