using Fundamentals.Replication;

namespace Fundamentals.Exercises.Tests.Partitioning;

public sealed class HandOverRuleTests() : AnswerTests<Func<ShardView, long, RoutingDecision>>(Chapter10.ShardRouting, cases: 338)
{
    protected override Answers RightAnswers =>
    [
        Next,
        (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch >= shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward,
        (shard, epoch) => epoch > shard.Epoch ? RoutingDecision.Wait : shard is { Me: var me, Owner: var owner } && me == owner ? RoutingDecision.Serve : RoutingDecision.Forward,
    ];

    protected override Replies WrongAnswers =>
    [
        ("before it has the token", (shard, epoch) => shard.Owner == shard.Me || epoch > shard.Epoch ? RoutingDecision.Serve : RoutingDecision.Forward),
        ("forwarding loop", (shard, _) => shard.Owner == shard.Me ? RoutingDecision.Serve : RoutingDecision.Forward),
        ("never forwards", (shard, _) => shard.Owner == shard.Me ? RoutingDecision.Serve : RoutingDecision.Wait),
        ("epoch comparison reversed", (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch < shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("epoch comparison reversed", (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch <= shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("only for the very next epoch", (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch == shard.Epoch + 1 ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("holds every forwarded request", (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch > 0 ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("serves client requests on every node", (shard, epoch) => epoch == 0 || shard.Owner == shard.Me ? RoutingDecision.Serve : epoch > shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("keeps clients waiting", (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Serve : epoch == 0 || epoch > shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("does not serve every request", (shard, epoch) => shard.Owner == shard.Me && epoch == shard.Epoch ? RoutingDecision.Serve : epoch > shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward),
        ("always serves", (_, _) => RoutingDecision.Serve),
        ("always forwards", (_, _) => RoutingDecision.Forward),
        ("always waits", (_, _) => RoutingDecision.Wait),
        (
            "This decision either puts the shard's data at risk or leaves the request stuck.\n  tried:    cedar sees cedar as the owner in epoch 1; a request comes from a client, with epoch 0\n  expected: RoutingDecision.Serve\n  got:      RoutingDecision.Forward",
            (shard, epoch) => shard.Owner == shard.Me ? RoutingDecision.Forward : epoch > shard.Epoch ? RoutingDecision.Serve : RoutingDecision.Wait),
    ];

    private static RoutingDecision Next(ShardView shard, long epoch)
    {
        if (shard.Owner == shard.Me)
            return RoutingDecision.Serve;
        return epoch > shard.Epoch ? RoutingDecision.Wait : RoutingDecision.Forward;
    }
}
