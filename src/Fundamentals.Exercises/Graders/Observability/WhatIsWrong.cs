using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercises 14.1 to 14.3: naming the cause of an incident from its signals.</summary>
internal static class WhatIsWrong
{
    public static Exercise<Func<Cause>> Monday() => Make(
        "14.1",
        Incident.Monday,
        Cause.HotKey,
        "One book gets more requests than all the others combined, and they all go to one shard. Adding shards "
            + "won't help, so replicate or cache the hot key (chapter 10).",
        nudge: "Which shard is overloaded? Is it slower than the others, or does it receive more requests?",
        idea: "The load is balanced until 20 s, and then one shard gets most of it. To see what changed, group the "
            + "log entries by their Request field.",
        nearly: "Run Incident.Monday.Logs.GroupBy(entry => entry.Fields[\"Request\"]).MaxBy(g => g.Count()).Key. "
            + "One book accounts for most of the rejections. Which cause involves a single key?",
        new()
        {
            [Cause.TrafficSpike] = "Customer traffic is flat, and three of the four shards have less load than "
                + "before.",
            [Cause.GrayFailure] = "The shard with the long queue has the same p95 service time as the others. It "
                + "is healthy, but it receives more requests.",
            [Cause.UnevenRing] = "For the first 20 s each shard got a quarter of the requests, so the keys are "
                + "spread evenly. Check the logs to see which books customers are requesting.",
            [Cause.RetryStorm] = "There are no retries: the shards' request rates add up to the customer "
                + "traffic.",
            [Cause.LostMessages] = "A lost request would never reach a shard. The logs show that these requests "
                + "arrive and are rejected.",
        });

    public static Exercise<Func<Cause>> Wednesday() => Make(
        "14.2",
        Incident.Wednesday,
        Cause.PoisonMessage,
        "One order can't be parsed, so it is never acknowledged. The queue keeps redelivering it, which blocks "
            + "every order behind it. The fix is a dead-letter queue (chapter 12).",
        nudge: "No orders are being paid. What is the payment service doing instead?",
        idea: "The payment service receives a message every 2 s, and the message age grows by 2 s each time, so it "
            + "is always the same message. What do the logs say about it?",
        nearly: "Every entry in Incident.Wednesday.Logs reports the same error for order 100. Which cause "
            + "describes a message that fails on every delivery?",
        new()
        {
            [Cause.GrayFailure] = "Which service would it be? The bank's service time was normal until requests "
                + "stopped reaching it, and all of the payment service's errors are about the same order.",
            [Cause.LostMessages] = "The payment service logs a delivery every 2 s, so messages are getting "
                + "through. The queue receives no ack because it was never sent.",
            [Cause.TrafficSpike] = "Traffic is steady at five orders per second, which the system handled for "
                + "the first 20 s.",
            [Cause.DuplicateDelivery] = "One message is being redelivered, but it never results in a charge, let "
                + "alone two. Why is it never acknowledged?",
            [Cause.RetryStorm] = "There are retries, but they aren't overloading anything. The payment service "
                + "receives one message every 2 s and is idle in between.",
        });

    public static Exercise<Func<Cause>> Friday() => Make(
        "14.3",
        Incident.Friday,
        Cause.RetryStorm,
        "The queue is so long that every request times out, and the retries keep it growing even though the "
            + "database has recovered. Drain the queue and give it a size limit (chapter 08).",
        nudge: "The shop's service time is normal. Is the customer still waiting by the time it responds?",
        idea: "In the trace, compare when the customer gave up with when the shop queried the database. Then "
            + "compare customer traffic with the shop's request rate.",
        nearly: "28 customers per second generate 56 requests/s, but the shop can handle only about 33. Which "
            + "cause keeps a service overloaded after the trigger is gone?",
        new()
        {
            [Cause.GrayFailure] = "The database recovered at 20 s, and both services have had normal service times "
                + "since then. Restarting the database won't help.",
            [Cause.TrafficSpike] = "Customer traffic is the same as before the stall, but the shop's request "
                + "rate has doubled. Where do the extra requests come from?",
            [Cause.SharedBreaker] = "An open breaker would block calls to the database, but the shop is still "
                + "querying it successfully.",
            [Cause.EqualTimeouts] = "Customers do time out, but a shorter downstream timeout wouldn't help, "
                + "because the database responds quickly. The time is spent in the shop's own queue.",
            [Cause.LostMessages] = "No request is lost. The trace shows that the shop processes both attempts, but "
                + "only after the customer has given up.",
        });

    private static Exercise<Func<Cause>, Incident, Finding> Make(
        string id, Incident incident, Cause cause, string whenSolved, string nudge, string idea, string nearly, Dictionary<Cause, string> tempting) => new(
        id, $"The {incident} incident", nudge, idea, nearly)
    {
        Cases = [incident],
        Ask = (answer, _, _) => answer() is var named && named == cause
            ? new Finding($"{named}")
            : new Finding($"{named}", tempting.GetValueOrDefault(named, "There is no sign of that in the "
                + "telemetry. Work out what each signal would show if that were the cause, and compare.")),
        Right = _ => new Finding("the cause that explains every signal"),
        Describe = one => $"{one}'s telemetry",
        WhenSolved = whenSolved,
    };
}

/// <summary>The possible root causes of an incident. An earlier chapter demonstrates each one.</summary>
public enum Cause
{
    /// <summary>The cause has not been identified.</summary>
    Unknown,

    /// <summary>The network is dropping messages (chapter 01).</summary>
    LostMessages,

    /// <summary>A client keeps calling a server that has been replaced (chapter 01).</summary>
    StaleAddress,

    /// <summary>A server passes its health checks but is slow or returns errors (chapter 08).</summary>
    GrayFailure,

    /// <summary>One circuit breaker covers several servers and blocks the healthy ones too (chapter 08).</summary>
    SharedBreaker,

    /// <summary>Retries keep a service overloaded after the trigger is gone (chapter 08).</summary>
    RetryStorm,

    /// <summary>The hash ring spreads keys unevenly across servers (chapter 10).</summary>
    UnevenRing,

    /// <summary>One key gets far more requests than any other (chapter 10).</summary>
    HotKey,

    /// <summary>A redelivered message takes effect twice (chapter 12).</summary>
    DuplicateDelivery,

    /// <summary>A message that always fails is redelivered forever (chapter 12).</summary>
    PoisonMessage,

    /// <summary>Every layer has the same timeout, so callers give up before a fallback arrives (chapter 13).</summary>
    EqualTimeouts,

    /// <summary>More customers arrive than the servers can handle (chapter 13).</summary>
    TrafficSpike,
}
