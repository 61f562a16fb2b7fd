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
        Hazard.Unseeded("a Random seeded from the wall clock or another random source", Hazards.SeededStreams);

    private static readonly ConcurrentDictionary<uint, bool> Tainted = new();
    private static readonly ConditionalWeakTable<object, StrongBox<uint>> TaintedInstances = [];
    private static readonly ConditionalWeakTable<object, StrongBox<bool>> UnseededSubclasses = [];

    private static readonly FieldInfo? Generator =
        typeof(Random).GetField("_impl", BindingFlags.Instance | BindingFlags.NonPublic);

    [ThreadStatic]
    private static int OpenMarks;

    [ThreadStatic]
    private static int HazardCount;

    [ThreadStatic]
    private static uint? OfferedSeed;

    public static bool IsWatching => OpenMarks > 0;

    public static int Mark()
    {
        OpenMarks++;
        return HazardCount;
    }

    /// <summary>Notes a hazard outside a simulation, which affects any value being computed between marks.</summary>
    public static void Taint() => HazardCount++;

    /// <summary>Ends a mark, and tells whether the value depends on a hazard, directly or through a variable.</summary>
    public static bool Derive<T>(int mark, T value)
    {
        OpenMarks--;
        if (HazardCount == mark)
            return !Tainted.IsEmpty && BitsOf(value) is { } known && Tainted.ContainsKey(known);
        if (Tainted.Count >= MaxRemembered)
            Tainted.Clear();
        if (BitsOf(value) is { } bits and >= SmallestRemembered)
            Tainted[bits] = true;
        return true;
    }

    /// <summary>Notes the seed of the instance that is about to be constructed.</summary>
    public static void Offer<T>(T seed, bool isTainted) => OfferedSeed = isTainted ? BitsOf(seed) : null;

    /// <summary>Associates a new instance with the seed that was just offered.</summary>
    public static void Apply(object random)
    {
        if (OfferedSeed is { } seed)
            TaintedInstances.AddOrUpdate(random, new(seed));
        OfferedSeed = null;
    }

    /// <summary>Notes whether a subclass's constructor leaves the base class without a seed.</summary>
    public static void Inherit(Random random, MethodBase? constructor)
    {
        while (constructor is not null && constructor.DeclaringType != typeof(Random))
        {
            constructor = MethodBodies.Of(constructor)
                .Where(instruction => instruction.IsDirectCall)
                .Select(instruction => instruction.Member as ConstructorInfo)
                .FirstOrDefault(callee => callee?.DeclaringType?.IsAssignableTo(typeof(Random)) == true);
        }

        if (constructor?.GetParameters().Length == 0)
            UnseededSubclasses.TryAdd(random, new(HasOverrides(random.GetType())));
    }

    public static Hazard? HazardOf(object? value)
    {
        if (value is not Random random)
            return null;
        if (random == Random.Shared)
            return Hazard.Unseeded("Random.Shared", Hazards.SeededStreams);

        // A fuzzer may draw one seed for the simulation and its inputs. Errors then print that seed.
        if (TaintedInstances.TryGetValue(random, out var seed))
            return seed.Value == (uint?)Simulation.Current?.Seed ? null : VaryingSeed;

        // A subclass with overrides may be an adapter for a seeded stream, and then the base generator never advances.
        if (UnseededSubclasses.TryGetValue(random, out var hasOverrides))
            return !hasOverrides.Value || HasAdvanced(random) ? NoSeed : null;

        // .NET uses xoshiro only when there is no seed: seeded instances must keep their historical sequence.
        return Generator?.GetValue(random)?.GetType().Name == "XoshiroImpl" ? NoSeed : null;
    }

    private static bool HasAdvanced(Random random) =>
        PrivateFields.Get(PrivateFields.Get(Generator?.GetValue(random), "_prng"), "_inext") is > 0;

    private static bool HasOverrides(Type type) => type
        .GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
        .Where(method => method.DeclaringType != typeof(Random))
        .Any(method => method.GetBaseDefinition().DeclaringType == typeof(Random));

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
