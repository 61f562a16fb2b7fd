using System.Diagnostics;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Tells whether a state machine's constructor is running, also for a probe in a helper that it calls.</summary>
internal static class NodeConstruction
{
    // Only the stack shows when construction is over, and walking it is too slow for every probe.
    private const int ProbesPerStackWalk = 1000;

    [ThreadStatic]
    private static int ProbesLeft;

    public static bool IsNode(Type? type) => type?.IsAssignableTo(typeof(IStateMachine)) == true;

    public static void Begin() => ProbesLeft = ProbesPerStackWalk;

    /// <summary>Counts a probe, and cheaply rules out a constructor that has long since returned.</summary>
    public static bool MayBeRunning() => ProbesLeft > 0 && (--ProbesLeft > 0 || IsOnStack());

    public static bool IsRunning() => ProbesLeft > 0 && IsOnStack();

    private static bool IsOnStack()
    {
        var isRunning = new StackTrace().GetFrames()
            .Any(frame => IsNode((frame.GetMethod() as ConstructorInfo)?.DeclaringType));
        ProbesLeft = isRunning ? ProbesPerStackWalk : 0;
        return isRunning;
    }
}
