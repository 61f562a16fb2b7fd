using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Compatibility;

public sealed class FormerNetworkingTests
{
    private static readonly TimeSpan Short = 1.Milliseconds;
    private static readonly TimeSpan Long = 9.Milliseconds;

    [Fact]
    public void Latency_WithFormerArgumentNames_IsTheSameDistribution()
    {
        Assert.Equal(Latency.Uniform(Short, Long), Latency.Uniform(most: Long, least: Short));
        Assert.Equal(Latency.Uniform(Short, Long), new UniformLatency(Most: Long, Least: Short));
        Assert.Equal(Latency.Pareto(Short, 2), Latency.Pareto(least: Short, shape: 2));
        Assert.Equal(Latency.Pareto(Short, 2), new ParetoLatency(Least: Short, Shape: 2));
    }

    [Fact]
    public void LatencyTypes_FromTheFactories_ExposeTheirParameters()
    {
        Assert.True(Latency.Uniform(Short, Long) is UniformLatency { Least.Milliseconds: 1, Most.Milliseconds: 9 });
        Assert.True(Latency.Pareto(Short, 2) is ParetoLatency { Least.Milliseconds: 1 });
        Assert.Equal([Short, Long], ((EmpiricalLatency)Latency.Empirical([Long, Short])).Samples);
        Assert.Equal([(2, Latency.Constant(Long))], ((MixtureLatency)Latency.Mixture((2, Long))).Parts);
        Assert.Equal(Latency.Mixture((2, Long)), new MixtureLatency([(2, Long)]));
        Assert.NotEqual(Latency.Empirical([Short]), new EmpiricalLatency([Long]));
    }

    [Fact]
    public void LatencyConstructors_WithInvalidArguments_Throw()
    {
        Func<Latency>[] invalid =
        [
            () => new ConstantLatency(-Short), () => new UniformLatency(Long, Short),
            () => new ExponentialLatency(-Short), () => new NormalLatency(Short, -Short),
            () => new LogNormalLatency(Short, -1), () => new ParetoLatency(Short, 0),
        ];

        Assert.All(invalid, create => Assert.Throws<ArgumentOutOfRangeException>(create));
    }

    [Fact]
    public void Injector_OnTheSameMessages_RulesLikeMessageFaults()
    {
        Predicate<Message> notFirst = message => message.Id > 0;
        var former = new Injector
        {
            From = "a", To = "b", Where = notFirst,
            Loss = 0.1, Corruption = 0.2, Duplication = 0.3, Delay = 0.4, Extra = Long,
        };
        var current = new MessageFaults
        {
            From = "a", To = "b", Where = notFirst,
            Loss = 0.1, Corruption = 0.2, Duplication = 0.3, Delay = 0.4, Extra = Long,
        };

        Assert.Equal(Rulings(current), Rulings(former));
    }

    private static List<Ruling?> Rulings(IDeliveryRule rule)
    {
        var random = new RandomStream(1, "rule");
        var messages = Enumerable.Range(0, 200)
            .Select(id => new Message(id, id % 3 == 1 ? "c" : "a", id % 5 == 1 ? "c" : "b", id));
        return [.. messages.Select(message => rule.Judge(message, random))];
    }
}
