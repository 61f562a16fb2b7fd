using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;
using LockDesign = System.Action<Fundamentals.Simulator.Service, Fundamentals.Exercises.ReplicatedLog>;

namespace Fundamentals.Exercises.Tests.Consensus;

public sealed class ExpiringLockTests() : RepairTests<LockDesign>(Chapter07.ExpireTheLock, Unserved)
{
    private const string Unserved = "every customer is served", Early = "during another's lease";
    private const string Disagrees = "different results";

    private protected override Dictionary<string, LockDesign> Sound => new()
    {
        ["expiring on demand"] = Run<OnDemand>(),
        ["a wide margin"] = Run<OnDemand>(leaseSeconds: 20),
        ["a background job"] = Run<BackgroundJob>(),
        ["a timer for each grant, on every server"] = Run<TimerOnEveryServer>(),
    };

    private protected override Dictionary<string, (string, LockDesign)> Tempting => new()
    {
        ["a clock in Apply"] = (Disagrees, Run<ClockInApply>()),
        ["a local timer"] = (Disagrees, Run<LocalTimer>()),
        ["the wall clock in the command"] = (Early, Run<WallClockInCommand>()),
        ["the wall clock in the command, with a margin"] = (Early, Run<WallClockInCommand>(leaseSeconds: 40)),
        ["the monotonic clock in the command"] = (Early, Run<TimestampInCommand>()),
        ["timing the lease by the wall clock"] = (Early, Run<TimedByWallClock>()),
        ["an expiry without a token"] = (Early, Run<WithoutToken>()),
        ["an expiry by name, after catching up"] = (Early, Run<ByNameAfterCatchingUp>()),
        ["an expiry by name, with a margin"] = (Early, Run<ByNameAfterCatchingUp>(leaseSeconds: 10)),
        ["counting ticks in the log"] = (Early, CountTicks),
        ["a lease that is a little too short"] = (Early, Run<OnDemand>(leaseSeconds: 2.9)),
        ["a lease that outlasts the deadline"] = (Unserved, Run<OnDemand>(leaseSeconds: 200)),
        ["a timer only on the granting server"] = (Unserved, Run<TimerOnGrantingServer>()),
        ["refusing renewals"] = ("a renewal is denied", Run<WithoutRenewals>()),
        ["hiding the token"] = ("token isn't higher", Run<ConstantToken>()),
        ["granting everything"] = (Early, (app, _) => app.Map((string _) => 1)),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] =
        [
            @"Job B still didn't have the lock. It was denied \d+ times",
            "Send Oslo: Oslo denies Job B, although no job has a lease",
        ],
        ["a clock in Apply"] =
        [
            "entry 4, .*Job B.* returned 0 on Oslo, but 3 on Tokyo",
            "Deliver Oslo: Oslo applies entry 4, and gets 0",
            "Deliver Tokyo: Tokyo applies entry 4, and gets 3",
        ],
        ["an expiry without a token"] =
        [
            "Job B got the lock at 4,600 ms, but Job A's lease with token 2 lasted until 5,040 ms",
            "Send Tokyo: Tokyo grants Job A",
            "Send Oslo: Oslo grants Job B",
        ],
        ["refusing renewals"] = ["Job A's renewal was denied", "Send Tokyo: Tokyo denies"],
        ["hiding the token"] = ["Job B got token 1 after Job A had got token 1", "grants Job A", "grants Job B"],
    };

    [Fact]
    public void Check_WithoutOnCommit_SaysToCallIt()
    {
        var result = Check((app, log) => app.Map((string job) => log.Commit(job)));

        Assert.Equal(CheckStatus.Wrong, result.Status);
        Assert.Contains("Call OnCommit", result.Message);
    }

    private static LockDesign Run<TServer>(double leaseSeconds = 3)
        where TServer : OnDemand, new() =>
        (app, log) => new TServer { App = app, Log = log, Lease = leaseSeconds.Seconds }.Start();

    private static void CountTicks(Service app, ReplicatedLog log)
    {
        const int TicksPerLease = 5;
        string? holder = null;
        var token = 0;
        List<Tick> ticks = [];
        log.OnCommit(command =>
        {
            if (command is Tick tick)
                ticks.Add(tick);
            if (ticks.Count(command.Equals) == TicksPerLease)
                holder = null;
            if (command is not TakeLock take || (holder is not null && holder != take.Job))
                return 0;
            holder = take.Job;
            ticks.Clear();
            return ++token;
        });
        app.Map((string job) => log.Commit(new TakeLock(job)));
        app.Every(1.Seconds, async () => await log.Commit(new Tick(app.Name)));
    }

    private sealed record Tick(string Server);

    private sealed record TakeLock(string Job, long Ticks = 0);

    private sealed record Expire(int Token, string? Job);

    /// <summary>A sound design, of which each of the others changes one decision.</summary>
    private class OnDemand
    {
        private long _appliedAt;

        public Service App { get; init; } = null!;

        public ReplicatedLog Log { get; init; } = null!;

        public TimeSpan Lease { get; init; }

        protected string? Holder { get; set; }

        protected int Token { get; private set; }

        protected virtual TimeSpan Age => App.Time.GetElapsedTime(_appliedAt);

        protected bool IsOverdue => Holder is not null && Age > Lease;

        public virtual void Start()
        {
            Log.OnCommit(Apply);
            App.Map((string job) => Handle(job));
        }

        protected virtual async Task<int> Handle(string job)
        {
            await ExpireIfOverdue();
            return await Log.Commit(new TakeLock(job));
        }

        protected virtual bool Ends(Expire expire) => expire.Token == Token;

        protected virtual bool MayGrant(TakeLock take) => Holder is null || Holder == take.Job;

        protected virtual void OnGranted(TakeLock take) => _appliedAt = App.Time.GetTimestamp();

        protected Task ExpireIfOverdue() => IsOverdue ? Log.Commit(new Expire(Token, Holder)) : Task.CompletedTask;

        protected async Task ExpireLater(int token)
        {
            await App.Delay(Lease);
            while (Token == token && Holder is not null)
            {
                Task commit = Log.Commit(new Expire(token, Holder));
                await commit.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await App.Delay(1.Seconds);
            }
        }

        private int Apply(object command)
        {
            if (command is Expire expire && Ends(expire))
                Holder = null;
            if (command is not TakeLock take || !MayGrant(take))
                return 0;
            Holder = take.Job;
            Token++;
            OnGranted(take);
            return Token;
        }
    }

    private class WithoutExpiryOnDemand : OnDemand
    {
        protected override Task<int> Handle(string job) => Log.Commit(new TakeLock(job));
    }

    private sealed class BackgroundJob : WithoutExpiryOnDemand
    {
        public override void Start()
        {
            base.Start();
            App.Every(1.Seconds, ExpireIfOverdue);
        }
    }

    private sealed class TimerOnEveryServer : WithoutExpiryOnDemand
    {
        protected override void OnGranted(TakeLock take) => _ = ExpireLater(Token);
    }

    private sealed class TimerOnGrantingServer : WithoutExpiryOnDemand
    {
        protected override async Task<int> Handle(string job)
        {
            var token = await base.Handle(job);
            _ = ExpireLater(token);
            return token;
        }
    }

    private sealed class ClockInApply : WithoutExpiryOnDemand
    {
        protected override bool MayGrant(TakeLock take) => IsOverdue || base.MayGrant(take);
    }

    private sealed class LocalTimer : WithoutExpiryOnDemand
    {
        public override void Start()
        {
            base.Start();
            App.Every(500.Milliseconds, () => Holder = IsOverdue ? null : Holder);
        }
    }

    private class WallClockInCommand : OnDemand
    {
        private long _grantedAt;

        protected virtual long Ticks => App.Now.Ticks;

        protected override Task<int> Handle(string job) => Log.Commit(new TakeLock(job, Ticks));

        protected override bool MayGrant(TakeLock take) => take.Ticks > _grantedAt + Lease.Ticks || base.MayGrant(take);

        protected override void OnGranted(TakeLock take) => _grantedAt = take.Ticks;
    }

    private sealed class TimestampInCommand : WallClockInCommand
    {
        protected override long Ticks => App.Time.GetTimestamp();
    }

    private sealed class TimedByWallClock : OnDemand
    {
        private DateTimeOffset _grantedAt;

        protected override TimeSpan Age => App.Now - _grantedAt;

        protected override void OnGranted(TakeLock take) => _grantedAt = App.Now;
    }

    private sealed class WithoutToken : OnDemand
    {
        protected override bool Ends(Expire expire) => true;
    }

    private sealed class ByNameAfterCatchingUp : OnDemand
    {
        protected override bool Ends(Expire expire) => expire.Job == Holder;

        protected override async Task<int> Handle(string job)
        {
            await Log.Commit("no-op");
            return await base.Handle(job);
        }
    }

    private sealed class WithoutRenewals : OnDemand
    {
        protected override bool MayGrant(TakeLock take) => Holder is null;
    }

    private sealed class ConstantToken : OnDemand
    {
        protected override async Task<int> Handle(string job) => Math.Sign(await base.Handle(job));
    }
}
