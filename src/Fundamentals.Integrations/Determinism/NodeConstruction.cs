using System.Diagnostics;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Tells whether a state machine's constructor is running, also for a probe in a helper that it calls.</summary>
internal static class NodeConstruction
{
    // A constructor that throws never ends its scope. This bounds the stack walks that follow.
    private const int MaxMisses = 100;

    [ThreadStatic]
    private static int Depth;

    [ThreadStatic]
    private static int Misses;

    public static bool IsNode(Type? type) => type?.IsAssignableTo(typeof(IStateMachine)) == true;

    public static void Begin() => (Depth, Misses) = (Depth + 1, 0);

    public static void End() => Depth = Math.Max(Depth - 1, 0);

    /// <summary>Looks at the stack, because the constructor's arguments are in the scope too, but are inputs.</summary>
    public static bool IsRunning()
    {
        var isRunning = Depth > 0 && Misses < MaxMisses
            && new StackTrace().GetFrames().Any(frame => IsNode((frame.GetMethod() as ConstructorInfo)?.DeclaringType));
        Misses = isRunning ? Misses : Math.Min(Misses + 1, MaxMisses);
        return isRunning;
    }
}
