using System.IO.Hashing;
using System.Numerics;

namespace Fundamentals.Simulator;

/// <summary>
/// A deterministic random number generator: the same seed and name give the same sequence on every machine. Each part
/// of a simulation has its own stream, so drawing an extra number in one part doesn't affect the others.
/// </summary>
/// <remarks>
/// The algorithm is xoshiro256** 1.0 (Blackman and Vigna, "Scrambled Linear Pseudorandom Number Generators", ACM TOMS
/// 47(4), 2021). SplitMix64 initializes its state from the seed and the XxHash3 of the UTF-8 name. It is neither
/// cryptographically secure nor thread-safe.
/// </remarks>
public sealed class RandomStream
{
    private ulong _s0, _s1, _s2, _s3;

    /// <summary>Creates a stream.</summary>
    /// <param name="seed">The seed of the whole simulation.</param>
    /// <param name="name">A name that distinguishes this stream from others with the same seed.</param>
    public RandomStream(ulong seed, string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var mix = seed ^ XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name));
        _s0 = SplitMix64.Next(ref mix);
        _s1 = SplitMix64.Next(ref mix);
        _s2 = SplitMix64.Next(ref mix);
        _s3 = SplitMix64.Next(ref mix);
    }

    /// <summary>Creates a stream from a signed seed, such as a loop's counter.</summary>
    /// <param name="seed">The seed of the whole simulation.</param>
    /// <param name="name">A name that distinguishes this stream from others with the same seed.</param>
    [OverloadResolutionPriority(-1)]
    public RandomStream(long seed, string name)
        : this(unchecked((ulong)seed), name)
    {
    }

    /// <summary>Creates a stream with an explicit state, for the published test vectors.</summary>
    internal RandomStream(ulong s0, ulong s1, ulong s2, ulong s3) => (_s0, _s1, _s2, _s3) = (s0, s1, s2, s3);

    /// <summary>Returns 64 random bits.</summary>
    public ulong NextUInt64()
    {
        var result = BitOperations.RotateLeft(_s1 * 5, 7) * 9;
        var t = _s1 << 17;
        _s2 ^= _s0;
        _s3 ^= _s1;
        _s1 ^= _s2;
        _s0 ^= _s3;
        _s2 ^= t;
        _s3 = BitOperations.RotateLeft(_s3, 45);
        return result;
    }

    /// <summary>Returns a uniformly distributed number that is at least 0 and less than 1, in steps of 2^-53.</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Returns a uniformly distributed integer from 0 to <paramref name="count"/> - 1.</summary>
    /// <param name="count">The exclusive upper bound. Must be at least 1.</param>
    public int Next(int count)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);

        // Lemire, "Fast Random Integer Generation in an Interval" (ACM TOMACS 29(1), 2019): reject the few draws that
        // would make some results likelier than others.
        var bound = (uint)count;
        var product = (ulong)(uint)NextUInt64() * bound;
        if ((uint)product < bound)
        {
            var threshold = (0u - bound) % bound;
            while ((uint)product < threshold)
                product = (ulong)(uint)NextUInt64() * bound;
        }

        return (int)(product >> 32);
    }

    /// <summary>Returns a uniformly distributed integer in a range.</summary>
    /// <param name="from">The inclusive lower bound.</param>
    /// <param name="to">
    /// The exclusive upper bound. Must be above the lower one, by at most <see cref="int.MaxValue"/>.
    /// </param>
    public int Next(int from, int to) => from + Next(checked(to - from));

    /// <summary>Returns true with a given probability.</summary>
    /// <param name="probability">The probability, from 0 (never) to 1 (always).</param>
    public bool Chance(double probability) => NextDouble() < probability;

    /// <summary>Returns an item chosen uniformly at random.</summary>
    /// <param name="choices">The items to choose from. Must not be empty.</param>
    public T Pick<T>(IReadOnlyList<T> choices)
    {
        ArgumentNullException.ThrowIfNull(choices);
        return choices[Next(choices.Count)];
    }
}
