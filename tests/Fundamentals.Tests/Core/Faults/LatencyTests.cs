using Fundamentals.Networking;
using Fundamentals.Simulator;
using static Fundamentals.Tests.Networking.KolmogorovSmirnov;

namespace Fundamentals.Tests.Networking;

public sealed class LatencyTests
{
    private const int Count = 100_000;

    [Fact]
    public void Draw_Uniform_FitsItsDistribution() => MustFit(Latency.Uniform(10.Milliseconds, 30.Milliseconds), x => (x - 10) / 20);

    [Fact]
    public void Draw_Exponential_FitsItsDistribution() => MustFit(Latency.Exponential(20.Milliseconds), x => 1 - Math.Exp(-x / 20));

    [Fact]
    public void Draw_NormalFarFromZero_FitsItsDistribution() => MustFit(Latency.Normal(50.Milliseconds, 5.Milliseconds), x => Phi((x - 50) / 5));

    [Fact]
    public void Draw_NormalCutAtZero_FitsWhatIsLeftOfIt() =>
        MustFit(Latency.Normal(5.Milliseconds, 10.Milliseconds), x => (Phi((x - 5) / 10) - Phi(-0.5)) / (1 - Phi(-0.5)));

    [Fact]
    public void Draw_LogNormal_FitsItsDistribution() => MustFit(Latency.LogNormal(20.Milliseconds, 0.7), x => Phi(Math.Log(x / 20) / 0.7));

    [Fact]
    public void Draw_Pareto_FitsItsDistribution() => MustFit(Latency.Pareto(4.Milliseconds, 1.5), x => 1 - Math.Pow(4 / x, 1.5));

    [Fact]
    public void Draw_Mixture_FitsTheWeightedSum() => MustFit(
        Latency.Mixture((3, Latency.Uniform(10.Milliseconds, 20.Milliseconds)), (1, Latency.Exponential(40.Milliseconds))),
        x => 0.75 * Math.Clamp((x - 10) / 10, 0, 1) + 0.25 * (1 - Math.Exp(-x / 40)));

    [Fact]
    public void Distance_OfAnotherDistribution_IsBeyondTheLimit() =>
        Assert.True(Distance(Samples(Latency.Exponential(20.Milliseconds)), x => 1 - Math.Exp(-x / 20.3)) > Limit(Count));

    [Fact]
    public void Draw_Constant_IsAlwaysTheSameAndComesFromATimeSpan()
    {
        Latency latency = 7.Milliseconds;

        Assert.Equal(7.Milliseconds, latency.Sample(new RandomStream(1, "x")));
        Assert.Equal(Latency.Constant(7.Milliseconds), latency);
    }

    [Fact]
    public void Create_OutOfRange_IsRefused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Constant((-1).Milliseconds));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Uniform(2.Milliseconds, 1.Milliseconds));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Exponential((-1).Milliseconds));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Normal(1.Milliseconds, (-1).Milliseconds));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.LogNormal(1.Milliseconds, double.NaN));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Pareto(TimeSpan.Zero, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Pareto(1.Milliseconds, 0));
        Assert.Throws<ArgumentException>(() => Latency.Mixture());
        Assert.Throws<ArgumentException>(() => Latency.Mixture((0, Latency.Constant(1.Milliseconds))));
    }

    private static double[] Samples(Latency latency)
    {
        var random = new RandomStream(2025, "latency");
        return [.. Enumerable.Range(0, Count).Select(_ => latency.Sample(random).TotalMilliseconds)];
    }

    private static void MustFit(Latency latency, Func<double, double> probabilityUpTo) =>
        Assert.InRange(Distance(Samples(latency), probabilityUpTo), 0, Limit(Count));
}
