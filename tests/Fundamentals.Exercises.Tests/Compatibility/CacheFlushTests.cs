using System.Net;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;

namespace Fundamentals.Exercises.Tests.Compatibility;

public sealed class CacheFlushTests
{
    [Fact]
    public void Run_ShopThatNeverFills_CountsEveryRequestAsASuccessOrAQuery()
    {
        var run = CacheFlush.Run(cache => new ReadOnlyShop(cache));

        var successes = run.SuccessRate.Select(point => Math.Round(100 * point.Fraction)).ToList();
        Assert.Equal(Enumerable.Repeat(100.0, 60), successes.Zip(run.Queries, (ok, point) => ok + point.Queries));
        Assert.DoesNotContain(0, successes[..15]);
        Assert.Equal(Enumerable.Repeat(0.0, 45), successes[15..]);
    }

    private sealed class ReadOnlyShop(IMemoryCache cache) : IStateMachine
    {
        public void Receive(INode node, Message message)
        {
            if (message.Body is not int book)
                return;
            if (cache.TryGetValue(book, out _))
                node.Reply(message, HttpStatusCode.OK);
            else
                node.Send("database", "query");
        }
    }
}
