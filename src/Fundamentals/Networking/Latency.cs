namespace Fundamentals.Networking;

/// <summary>
/// How long a message is under way, one way: a distribution to draw from. A <see cref="TimeSpan"/> is one too, the
/// constant one. Draws are rounded to the clock's 100 ns.
/// </summary>
public abstract partial record Latency
{
    /// <summary>Always the same.</summary>
    /// <param name="value">How long; not negative.</param>
    public static Latency Constant(TimeSpan value) => new ConstantLatency(Require.NotNegative(value, nameof(value)));

    /// <summary>Anything between two values, all equally likely.</summary>
    /// <param name="min">The shortest; not negative.</param>
    /// <param name="max">The longest; not less than <paramref name="min"/>.</param>
    public static Latency Uniform(TimeSpan min, TimeSpan max) => max >= min
        ? new UniformLatency(Require.NotNegative(min, nameof(min)), max)
        : throw new ArgumentOutOfRangeException(nameof(max), max, "The longest latency must not be less than the shortest.");

    /// <summary>Exponential: what is between events that come at random, such as requests of independent users.</summary>
    /// <param name="mean">The mean; not negative.</param>
    public static Latency Exponential(TimeSpan mean) => new ExponentialLatency(Require.NotNegative(mean, nameof(mean)));

    /// <summary>Normal, without what would be below zero: such draws are made again.</summary>
    /// <param name="mean">The mean before the cut at zero; not negative.</param>
    /// <param name="deviation">The standard deviation before the cut; not negative.</param>
    public static Latency Normal(TimeSpan mean, TimeSpan deviation) =>
        new NormalLatency(Require.NotNegative(mean, nameof(mean)), Require.NotNegative(deviation, nameof(deviation)));

    /// <summary>Log-normal: its logarithm is normal. A fair picture of a healthy network, with a tail to the right.</summary>
    /// <param name="median">Half of the draws are below; not negative.</param>
    /// <param name="sigma">The standard deviation of the natural logarithm, not negative; 0.5 has its 99th percentile at 3.2 medians.</param>
    public static Latency LogNormal(TimeSpan median, double sigma) => double.IsFinite(sigma) && sigma >= 0
        ? new LogNormalLatency(Require.NotNegative(median, nameof(median)), sigma)
        : throw new ArgumentOutOfRangeException(nameof(sigma), sigma, "Sigma must be a number, 0 or more.");

    /// <summary>Pareto: a tail so heavy that the slowest few decide.</summary>
    /// <param name="min">The shortest; positive.</param>
    /// <param name="shape">How fast the tail thins out; positive. At 1 or less there is no mean, at 2 or less no variance.</param>
    public static Latency Pareto(TimeSpan min, double shape) => new ParetoLatency(Require.Positive(min, nameof(min)), Require.Positive(shape, nameof(shape)));

    /// <summary>Now one distribution, now another.</summary>
    /// <param name="parts">Each with its weight, which is positive; they need not add up to 1.</param>
    public static Latency Mixture(params (double Weight, Latency Latency)[] parts) => new MixtureLatency(parts);

    /// <summary>What was measured: each draw is one of the samples.</summary>
    /// <param name="samples">At least one; none negative.</param>
    public static Latency Empirical(IEnumerable<TimeSpan> samples) => new EmpiricalLatency(samples);

    /// <summary>Returns a random duration from this distribution. It is never negative.</summary>
    /// <param name="random">The source of randomness.</param>
    public TimeSpan Sample(RandomStream random)
    {
        ArgumentNullException.ThrowIfNull(random);
        return new TimeSpan(Ticks(random));
    }

    /// <summary>The constant distribution.</summary>
    /// <param name="value">How long; not negative.</param>
    public static implicit operator Latency(TimeSpan value) => Constant(value);

    /// <summary>Draws one, in ticks of 100 ns; never negative.</summary>
    internal abstract long Ticks(RandomStream random);

    /// <summary>Rounds ticks, and keeps a draw from far out in a tail to a thousand days.</summary>
    internal static long Round(double ticks) => (long)Math.Round(Math.Min(ticks, TimeSpan.TicksPerDay * 1000.0));
}

/// <summary>The distribution that <see cref="Latency.Constant"/> returns.</summary>
public sealed partial record ConstantLatency(TimeSpan Value) : Latency
{
    internal override long Ticks(RandomStream random) => Value.Ticks;
}

/// <summary>The distribution that <see cref="Latency.Uniform"/> returns.</summary>
public sealed partial record UniformLatency(TimeSpan Min, TimeSpan Max) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Min.Ticks + random.NextDouble() * (Max - Min).Ticks);
}

/// <summary>The distribution that <see cref="Latency.Exponential"/> returns.</summary>
public sealed partial record ExponentialLatency(TimeSpan Mean) : Latency
{
    internal override long Ticks(RandomStream random) => Round(-Mean.Ticks * Math.Log(1 - random.NextDouble()));
}

/// <summary>The distribution that <see cref="Latency.Normal"/> returns.</summary>
public sealed partial record NormalLatency(TimeSpan Mean, TimeSpan Deviation) : Latency
{
    internal override long Ticks(RandomStream random)
    {
        // The mean is not negative, so that at least every second draw will do.
        while (true)
        {
            var ticks = Mean.Ticks + Deviation.Ticks * Standard(random);
            if (ticks >= 0)
                return Round(ticks);
        }
    }

    /// <summary>
    /// Draws from the normal distribution with mean 0 and deviation 1. Box and Muller, "A Note on the Generation of Random
    /// Normal Deviates" (Annals of Mathematical Statistics 29(2), 1958), of whose two results one is used: nothing is kept
    /// between draws.
    /// </summary>
    internal static double Standard(RandomStream random)
    {
        var radius = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble()));
        return radius * Math.Cos(2 * Math.PI * random.NextDouble());
    }
}

/// <summary>The distribution that <see cref="Latency.LogNormal"/> returns.</summary>
public sealed partial record LogNormalLatency(TimeSpan Median, double Sigma) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Median.Ticks * Math.Exp(Sigma * NormalLatency.Standard(random)));
}

/// <summary>Longer than x with probability (Min / x)^Shape.</summary>
public sealed partial record ParetoLatency(TimeSpan Min, double Shape) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Min.Ticks * Math.Pow(1 - random.NextDouble(), -1 / Shape));
}

/// <summary>The distribution that <see cref="Latency.Mixture"/> returns.</summary>
public sealed partial record MixtureLatency : Latency
{
    private readonly (double Weight, Latency Latency)[] _parts;
    private readonly double _total;

    /// <inheritdoc cref="Latency.Mixture"/>
    public MixtureLatency(IEnumerable<(double Weight, Latency Latency)> parts)
    {
        ArgumentNullException.ThrowIfNull(parts);
        _parts = [.. parts];
        if (_parts.Length == 0 || !Array.TrueForAll(_parts, part => part.Latency is not null && double.IsFinite(part.Weight) && part.Weight > 0))
            throw new ArgumentException("A mixture needs at least one part, and each part a latency and a positive weight.", nameof(parts));
        _total = _parts.Sum(part => part.Weight);
    }

    internal override long Ticks(RandomStream random)
    {
        var left = random.NextDouble() * _total;
        var i = 0;
        while (i < _parts.Length - 1 && left >= _parts[i].Weight)
            left -= _parts[i++].Weight;
        return _parts[i].Latency.Ticks(random);
    }
}

/// <summary>The distribution that <see cref="Latency.Empirical"/> returns.</summary>
public sealed partial record EmpiricalLatency : Latency
{
    private readonly TimeSpan[] _samples;

    /// <inheritdoc cref="Latency.Empirical"/>
    public EmpiricalLatency(IEnumerable<TimeSpan> samples)
    {
        ArgumentNullException.ThrowIfNull(samples);
        _samples = [.. samples.Order()];
        if (_samples.Length == 0)
            throw new ArgumentException("An empirical distribution needs at least one sample.", nameof(samples));
        Require.NotNegative(_samples[0], nameof(samples));
    }

    internal override long Ticks(RandomStream random) => _samples[random.Next(_samples.Length)].Ticks;
}
