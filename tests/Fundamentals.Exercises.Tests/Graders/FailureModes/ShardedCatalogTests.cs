using System.Net;
using Polly;

namespace Fundamentals.Exercises.Tests.FailureModes;

public sealed class ShardedCatalogTests
{
    [Fact]
    public void Answered_WithoutABreaker_IsAllButOneShard()
    {
        var answered = ShardedCatalog.MeasureSuccessRate(300, _ => Enumerable.Repeat(ResiliencePipeline<HttpStatusCode>.Empty, ShardedCatalog.Shards));

        Assert.Equal(7 / 8.0, answered, 0.02);
    }

    [Fact]
    public void Answered_NeverAsked_IsRefused() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => ShardedCatalog.MeasureSuccessRate(0, _ => []));
}
