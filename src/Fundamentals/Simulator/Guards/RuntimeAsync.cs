using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Fundamentals.Simulator;

/// <summary>Follows .NET's own async methods, which the runtime suspends without a state machine.</summary>
/// <remarks>
/// Such a method's task holds a list of continuations, from the innermost method outward. Like
/// <see cref="AwaitChain"/>, this reads private members, and finds nothing if they're renamed.
/// </remarks>
internal static class RuntimeAsync
{
    private const BindingFlags Any =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Type? Continuation = FindType("Continuation");
    private static readonly Type? TaskLink = FindType("RuntimeAsyncTaskContinuation");
    private static readonly FieldInfo? InnerTask = TaskLink?.GetField("Task", Any);
    private static readonly FieldInfo? OuterTask = TaskLink?.GetField("RuntimeAsyncTask", Any);
    private static readonly FieldInfo? Innermost = typeof(Task).GetField("m_stateObject", Any);
    private static readonly FieldInfo? Next = Continuation?.GetField("Next", Any);
    private static readonly FieldInfo? ResumeInfo = Continuation?.GetField("ResumeInfo", Any);
    private static readonly MethodInfo? AddressOf = typeof(Pointer).GetMethod("GetPointerValue", Any);
    private static readonly MethodInfo? MethodAt = typeof(StackFrame).GetMethod("GetMethodFromNativeIP", Any);

    /// <summary>Returns the task of the method that a task's continuation resumes, or null.</summary>
    public static Task? ResumedBy(object? continuation) => ReadLink(OuterTask, continuation);

    /// <summary>Returns the task that a suspended method awaits, or null.</summary>
    public static Task? AwaitedBy(Task task) => ReadLink(InnerTask, Innermost?.GetValue(task));

    /// <summary>Tells whether a task is a semaphore's wait with a timeout or a token.</summary>
    public static bool IsSemaphoreWait(Task task)
    {
        var continuation = Innermost?.GetValue(task);
        for (; Continuation?.IsInstanceOfType(continuation) is true; continuation = Next?.GetValue(continuation))
        {
            if (MethodOf(continuation)?.DeclaringType == typeof(SemaphoreSlim))
                return true;
        }

        return false;
    }

    private static MethodBase? MethodOf(object continuation)
    {
        const string AddressField = "DiagnosticIP";
        var layout = ResumeInfo?.FieldType.GetElementType();
        if (layout?.GetField(AddressField, Any) is null)
            return null;
        if (AddressOf?.Invoke(ResumeInfo!.GetValue(continuation), null) is not nint resumeInfo)
            return null;
        var address = Marshal.ReadIntPtr(resumeInfo + Marshal.OffsetOf(layout, AddressField));
        return address == 0 ? null : MethodAt?.Invoke(null, [address]) as MethodBase;
    }

    // GetType throws for most continuations, so the type is asked instead.
    [SuppressMessage("Design", "MA0022", Justification = "The task is inspected, never awaited.")]
    private static Task? ReadLink(FieldInfo? field, object? continuation) =>
        TaskLink?.IsInstanceOfType(continuation) is true ? field?.GetValue(continuation) as Task : null;

    private static Type? FindType(string name) =>
        typeof(Task).Assembly.GetType($"System.Runtime.CompilerServices.{name}");
}
