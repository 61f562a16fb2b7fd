using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Tells whether a <see cref="Random"/> repeats its sequence, which depends on how it was created.</summary>
internal static class Seeds
{
    // A smaller number is too likely to equal a fixed seed by chance.
    private const uint SmallestRemembered = 100_000;
    private const int MaxRemembered = 10_000;

    public static readonly Hazard NoSeed = Hazard.Unseeded("new Random()", Hazards.SeededStreams);

    private static readonly Hazard VaryingSeed =
        Hazard.Unseeded("a Random whose seed differs on every run", Hazards.SeededStreams);

    private static readonly ConcurrentDictionary<uint, bool> Tainted = new();
    private static readonly ConditionalWeakTable<object, StrongBox<uint>> TaintedInstances = [];
    private static readonly ConcurrentDictionary<uint, bool> SubclassSeeds = new();

    private static readonly FieldInfo? Generator =
        typeof(Random).GetField("_impl", BindingFlags.Instance | BindingFlags.NonPublic);

    [ThreadStatic]
    private static int OpenMarks;

    [ThreadStatic]
    private static int HazardCount;

    [ThreadStatic]
    private static uint? OfferedSeed;

    public static bool IsWatching => OpenMarks > 0;

    /// <summary>Gets or sets a value indicating whether a library's latest seed depends on a hazard.</summary>
    [field: ThreadStatic]
    public static bool LastDerived { get; set; }

    public static int Mark()
    {
        OpenMarks++;
        return HazardCount;
    }

    /// <summary>Notes a hazard, which affects any value being computed between marks.</summary>
    public static void Taint() => HazardCount++;

    /// <summary>Ends a mark, and tells whether the value depends on a hazard, directly or through a variable.</summary>
    public static bool Derive<T>(int mark, T value)
    {
        OpenMarks = Math.Max(OpenMarks - 1, 0);
        if (HazardCount == mark)
            return !Tainted.IsEmpty && BitsOf(value) is { } known && Tainted.ContainsKey(known);
        if (Tainted.Count >= MaxRemembered)
            Tainted.Clear();
        if (BitsOf(value) is { } bits and >= SmallestRemembered)
            Tainted[bits] = true;
        return true;
    }

    /// <summary>Notes the seed of the instance that is about to be constructed, if the member is a constructor.</summary>
    public static bool TryOffer<T>(string member, T seed, bool isTainted)
    {
        if (member == "new Random")
            OfferedSeed = isTainted ? BitsOf(seed) : null;
        else if (member != "base.new Random")
            return false;
        else if (!isTainted && BitsOf(seed) is { } bits)
            SubclassSeeds[bits] = true;
        return true;
    }

    /// <summary>Associates a new instance with the seed that was just offered.</summary>
    public static void Apply(object random)
    {
        if (OfferedSeed is { } seed)
            TaintedInstances.AddOrUpdate(random, new(seed));
        OfferedSeed = null;
    }

    /// <summary>Finds what is wrong with drawing from a generator; null if it is seeded.</summary>
    /// <param name="value">The generator.</param>
    /// <param name="member">The label of the member that is called, if it is known.</param>
    public static Hazard? HazardOf(object? value, string member = "Random.Sample")
    {
        if (value is not Random random)
            return null;
        if (random == Random.Shared)
            return Hazard.Unseeded("Random.Shared", Hazards.SeededStreams);

        // A fuzzer may draw one seed for the simulation and its inputs. Errors then print that seed.
        // A seed that was drawn during this run has warned already.
        if (TaintedInstances.TryGetValue(random, out var seed))
        {
            return Simulation.Current is { } run
                && (seed.Value == (uint)run.Seed || run.WarningLog.Nondeterminism is not null)
                ? null
                : VaryingSeed;
        }

        // .NET uses xoshiro only when there is no seed: seeded instances must keep their historical sequence.
        var generator = Generator?.GetValue(random);
        if (random.GetType() == typeof(Random))
            return generator?.GetType().Name == "XoshiroImpl" ? NoSeed : null;

        // A subclass always has a seed, which .NET draws itself unless a constructor passed one.
        return PrivateFields.Get(generator, "_seed") is int own && !SubclassSeeds.ContainsKey((uint)own)
            && (PrivateFields.Get(PrivateFields.Get(generator, "_prng"), "_inext") is > 0 || UsesBase(random, member))
                ? NoSeed
                : null;
    }

    // A subclass may be an adapter for a seeded stream. Most inherited members then draw from its Sample.
    private static bool UsesBase(Random random, string member)
    {
        var name = member[(member.LastIndexOf('.') + 1)..];
        if (!member.StartsWith("base.", StringComparison.Ordinal) && Overrides(name.TrimEnd('(', ')')))
            return false;
        return name is "Next()" or "NextBytes" || member is "base.Random.Sample"
            || !(Overrides("Sample") || (name is not ("Next" or "NextDouble" or "NextSingle") && Overrides("Next")));

        bool Overrides(string method) => Array.Exists(
            random.GetType().GetMember(method, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic),
            found => found.DeclaringType != typeof(Random));
    }

    // Casting a long to a seed keeps its low 32 bits.
    private static uint? BitsOf<T>(T value) => value switch
    {
        int number => (uint)number,
        uint number => number,
        long number => (uint)number,
        ulong number => (uint)number,
        _ => null,
    };
}
