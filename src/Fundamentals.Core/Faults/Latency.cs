namespace Fundamentals.Networking;

/// <summary>
/// A probability distribution of one-way delays. A <see cref="TimeSpan"/> converts implicitly to a constant latency.
/// Samples are rounded to ticks of 100 ns.
/// </summary>
public abstract record Latency
{
    /// <summary>Creates a latency that never varies.</summary>
    /// <param name="value">The latency. Must not be negative.</param>
    public static Latency Constant(TimeSpan value) => new ConstantLatency(Require.NotNegative(value, nameof(value)));

    /// <summary>Creates a uniform distribution between two values.</summary>
    /// <param name="min">The minimum. Must not be negative.</param>
    /// <param name="max">The maximum. Must be at least <paramref name="min"/>.</param>
    public static Latency Uniform(TimeSpan min, TimeSpan max) => max >= min
        ? new UniformLatency(Require.NotNegative(min, nameof(min)), max)
        : throw new ArgumentOutOfRangeException(nameof(max), max, "The longest latency must not be less than the shortest.");

    /// <summary>Creates an exponential distribution, which models the gaps between independent random arrivals.</summary>
    /// <param name="mean">The mean. Must not be negative.</param>
    public static Latency Exponential(TimeSpan mean) => new ExponentialLatency(Require.NotNegative(mean, nameof(mean)));

    /// <summary>Creates a normal distribution truncated at zero: negative samples are redrawn.</summary>
    /// <param name="mean">The mean before truncation. Must not be negative.</param>
    /// <param name="deviation">The standard deviation before truncation. Must not be negative.</param>
    public static Latency Normal(TimeSpan mean, TimeSpan deviation) =>
        new NormalLatency(Require.NotNegative(mean, nameof(mean)), Require.NotNegative(deviation, nameof(deviation)));

    /// <summary>Creates a log-normal distribution, whose long right tail is a good model of a healthy network.</summary>
    /// <param name="median">The median. Must not be negative.</param>
    /// <param name="sigma">
    /// The standard deviation of the latency's natural logarithm. Must not be negative. With 0.5, p99 is 3.2 times the
    /// median.
    /// </param>
    public static Latency LogNormal(TimeSpan median, double sigma) => double.IsFinite(sigma) && sigma >= 0
        ? new LogNormalLatency(Require.NotNegative(median, nameof(median)), sigma)
        : throw new ArgumentOutOfRangeException(nameof(sigma), sigma, "Sigma must be a number, 0 or more.");

    /// <summary>Creates a Pareto distribution, which is heavy-tailed: a few very slow samples dominate.</summary>
    /// <param name="min">The minimum. Must be positive.</param>
    /// <param name="shape">
    /// The tail index. Must be positive, and smaller values give a heavier tail. The mean is infinite at 1 or less, and
    /// the variance at 2 or less.
    /// </param>
    public static Latency Pareto(TimeSpan min, double shape) => new ParetoLatency(Require.Positive(min, nameof(min)), Require.Positive(shape, nameof(shape)));

    /// <summary>Creates a mixture, which picks one of several distributions at random for each sample.</summary>
    /// <param name="parts">The distributions and their weights. Weights must be positive but needn't add up to 1.</param>
    public static Latency Mixture(params (double Weight, Latency Latency)[] parts) => new MixtureLatency(parts);

    /// <summary>Returns a random duration from this distribution. It is never negative.</summary>
    /// <param name="random">The source of randomness.</param>
    public TimeSpan Sample(RandomStream random)
    {
        ArgumentNullException.ThrowIfNull(random);
        return new TimeSpan(Ticks(random));
    }

    /// <summary>Converts a duration to a constant latency.</summary>
    /// <param name="value">The latency. Must not be negative.</param>
    public static implicit operator Latency(TimeSpan value) => Constant(value);

    /// <summary>Returns a sample in ticks of 100 ns. It is never negative.</summary>
    internal abstract long Ticks(RandomStream random);

    /// <summary>Rounds to whole ticks, and caps extreme samples at 1,000 days.</summary>
    internal static long Round(double ticks) => (long)Math.Round(Math.Min(ticks, TimeSpan.TicksPerDay * 1000.0));
}

/// <summary>The distribution that <see cref="Latency.Constant"/> returns.</summary>
internal sealed record ConstantLatency(TimeSpan Value) : Latency
{
    internal override long Ticks(RandomStream random) => Value.Ticks;
}

/// <summary>The distribution that <see cref="Latency.Uniform"/> returns.</summary>
internal sealed record UniformLatency(TimeSpan Min, TimeSpan Max) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Min.Ticks + random.NextDouble() * (Max - Min).Ticks);
}

/// <summary>The distribution that <see cref="Latency.Exponential"/> returns.</summary>
internal sealed record ExponentialLatency(TimeSpan Mean) : Latency
{
    internal override long Ticks(RandomStream random) => Round(-Mean.Ticks * Math.Log(1 - random.NextDouble()));
}

/// <summary>The distribution that <see cref="Latency.Normal"/> returns.</summary>
internal sealed record NormalLatency(TimeSpan Mean, TimeSpan Deviation) : Latency
{
    internal override long Ticks(RandomStream random)
    {
        // The mean isn't negative, so on average at least half of the samples are accepted.
        while (true)
        {
            var ticks = Mean.Ticks + Deviation.Ticks * Standard(random);
            if (ticks >= 0)
                return Round(ticks);
        }
    }

    /// <summary>
    /// Samples the standard normal distribution: Box and Muller, "A Note on the Generation of Random Normal Deviates"
    /// (Annals of Mathematical Statistics 29(2), 1958). It uses only one of the transform's two results, so that no
    /// state is kept between samples.
    /// </summary>
    internal static double Standard(RandomStream random)
    {
        var radius = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble()));
        return radius * Math.Cos(2 * Math.PI * random.NextDouble());
    }
}

/// <summary>The distribution that <see cref="Latency.LogNormal"/> returns.</summary>
internal sealed record LogNormalLatency(TimeSpan Median, double Sigma) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Median.Ticks * Math.Exp(Sigma * NormalLatency.Standard(random)));
}

/// <summary>
/// The distribution that <see cref="Latency.Pareto"/> returns. A sample exceeds x with probability (Min / x)^Shape.
/// </summary>
internal sealed record ParetoLatency(TimeSpan Min, double Shape) : Latency
{
    internal override long Ticks(RandomStream random) => Round(Min.Ticks * Math.Pow(1 - random.NextDouble(), -1 / Shape));
}

/// <summary>The distribution that <see cref="Latency.Mixture"/> returns.</summary>
internal sealed record MixtureLatency : Latency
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
        var remaining = random.NextDouble() * _total;
        var i = 0;
        while (i < _parts.Length - 1 && remaining >= _parts[i].Weight)
            remaining -= _parts[i++].Weight;
        return _parts[i].Latency.Ticks(random);
    }
}
