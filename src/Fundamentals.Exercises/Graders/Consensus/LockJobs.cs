using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.Repairs.Evidence;

namespace Fundamentals.Exercises;

/// <summary>The jobs of <see cref="ExpiringLock"/>, and the rules for the leases that they're granted.</summary>
internal sealed class LockJobs
{
    private static readonly TimeSpan LeaseLength = 3.Seconds;
    private static readonly TimeSpan RenewAfter = 2.Seconds;
    private static readonly TimeSpan IntoTheLease = 1.Seconds;

    private readonly Shoppers _shoppers;
    private readonly Simulation _sim;
    private readonly TimeSpan _askEvery;
    private readonly List<Grant> _grants = [];
    private Grant? _overlapped;
    private Grant? _outranking;
    private ShopperWait? _deniedRenewal;
    private bool _hasSecondHadTurn;
    private bool _hasFirstReturned;

    public LockJobs(Shoppers shoppers, TimeSpan askEvery)
    {
        _shoppers = shoppers;
        _sim = shoppers.Simulation;
        _askEvery = askEvery;
        shoppers.FindUnserved = FindStarvation;
        shoppers.Never("a job gets the lock during another's lease", () => _overlapped is not null, FindOverlap);
        shoppers.Never("a new holder's token isn't higher", () => _outranking is not null, FindLowToken);
        shoppers.Never("a renewal is denied although nothing failed", () => _deniedRenewal is not null, FindDenial);
    }

    /// <summary>Gets the lock and renews it. Once the other job has had its turn, it wants the lock again.</summary>
    public async Task<string> RunFirst(Client job)
    {
        await Ask(job, LockCluster.Tokyo, "first grant", untilGranted: true);
        await job.Delay(RenewAfter);
        var renewed = await Ask(job, LockCluster.Tokyo, "renewal", untilGranted: false);
        if (renewed <= 0 && !_shoppers.HasFaults)
            _deniedRenewal = _shoppers.Served[^1];
        await _shoppers.Until(job, () => _hasSecondHadTurn);
        await job.Delay(IntoTheLease);
        var token = await Ask(job, LockCluster.Tokyo, "second grant", untilGranted: true);
        _hasFirstReturned = true;
        return $"gets token {token}";
    }

    /// <summary>Gets the lock, and tries to renew it when the first job has taken it back.</summary>
    /// <remarks>That request shows whether a late expiry of the first job's old lease ends its new one.</remarks>
    public async Task<string> RunSecond(Client job)
    {
        var token = await Ask(job, LockCluster.Oslo, "grant", untilGranted: true);
        _hasSecondHadTurn = true;
        await _shoppers.Until(job, () => _hasFirstReturned);
        await job.Delay(IntoTheLease);
        await Ask(job, LockCluster.Oslo, "late renewal", untilGranted: false);
        return $"gets token {token}";
    }

    private async Task<int> Ask(Client job, string server, string what, bool untilGranted)
    {
        var sentAt = _sim.Now;
        var hasTried = false;
        var token = await _shoppers.Insist(job, $"{job.Name}'s {what}", Call);
        if (token > 0)
            Record(new Grant(_shoppers.Served[^1], token, sentAt + LeaseLength));
        return token;

        // This runs again after each failed call.
        async Task<int> Call()
        {
            if (hasTried)
                server = server == LockCluster.Tokyo ? LockCluster.Oslo : LockCluster.Tokyo;
            hasTried = true;
            while (true)
            {
                sentAt = _sim.Now;
                var response = await job.Call<int>(server, job.Name);
                if (response > 0 || !untilGranted)
                    return response;
                await job.Delay(_askEvery);
            }
        }
    }

    // A call times out before its lease ends, so a grant that arrives is still valid.
    private void Record(Grant grant)
    {
        _overlapped ??= _grants.FindLast(earlier => earlier.Job != grant.Job && _sim.Now < earlier.Expiry);
        _outranking ??= _grants.FindLast(earlier => earlier.Job != grant.Job && earlier.Token >= grant.Token);
        _grants.Add(grant);
    }

    private Harm FindOverlap()
    {
        var earlier = _overlapped!;
        var later = _grants[^1];
        return HarmOf(
            $"{later.Job} got the lock at {Words.Time(later.Wait.End!.Value)}, but {earlier.Job}'s lease with token "
                + $"{earlier.Token} lasted until {Words.Time(earlier.Expiry)}.",
            Mark(earlier),
            Mark(later));
    }

    private Harm FindLowToken()
    {
        var earlier = _outranking!;
        var later = _grants[^1];
        return HarmOf(
            $"{later.Job} got token {later.Token} after {earlier.Job} had got token {earlier.Token}, so a fence "
                + $"wouldn't stop {earlier.Job}'s late writes.",
            Mark(earlier),
            Mark(later));
    }

    private Harm FindDenial()
    {
        var response = _sim.Trace.ResponseTo(_deniedRenewal!);
        return HarmOf(
            $"{_deniedRenewal!.What} was denied although its lease was still valid.",
            response.Mark($"{response.Node} denies the renewal."));
    }

    private Harm? FindStarvation()
    {
        if (_shoppers.Waits.Find(each => each.End is null) is not { } wait)
            return null;
        var job = wait.Client.Name;
        var denials = _sim.Trace.SendsTo(job)
            .Where(sent => sent.Id > wait.EventsAtStart && sent.Message!.Body is int and <= 0)
            .ToList();

        // A denial during a lease is correct.
        var freeSince = _grants.Select(grant => grant.Expiry).DefaultIfEmpty().Max();
        var needless = denials.FindAll(denial => denial.At >= freeSince);
        return needless is not [var first, _, ..] ? null : HarmOf(
            $"After {Words.Time(_sim.Now - wait.Start)}, {job} still didn't have the lock. "
                + $"It was denied {denials.Count} times.",
            first.Mark($"{first.Node} denies {job}, although no job has a lease."));
    }

    private HarmMark? Mark(Grant grant)
    {
        var response = _sim.Trace.ResponseTo(grant.Wait);
        return response.Mark($"{response.Node} grants {grant.Job} the lock, with token {grant.Token}.");
    }

    private sealed record Grant(ShopperWait Wait, int Token, TimeSpan Expiry)
    {
        public string Job => Wait.Client.Name;
    }
}
