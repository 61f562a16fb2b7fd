using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Fundamentals.Simulator;

/// <summary>
/// Follows async methods that the runtime suspends without a state machine: .NET's own, and those of a project with
/// <c>runtime-async=on</c>.
/// </summary>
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

    /// <summary>Tells whether a method is such an async method.</summary>
    public static bool Suspends(MethodBase method) =>
        method.MethodImplementationFlags.HasFlag(MethodImplAttributes.Async);

    /// <summary>Returns the task of the method that a task's continuation resumes, or null.</summary>
    public static Task? ResumedBy(object? continuation) => ReadLink(OuterTask, continuation);

    /// <summary>Returns the task that a suspended method awaits, or null.</summary>
    public static Task? AwaitedBy(Task task) => ReadLink(InnerTask, Innermost?.GetValue(task));

    /// <summary>Returns the frame of a suspended task's own method, or null for any other kind of task.</summary>
    public static object? OutermostFrameOf(Task task)
    {
        var frame = Innermost is null ? null : InnermostFrameOf(task);
        if (frame is null || Continuation?.IsInstanceOfType(frame) is not true)
            return null;
        while (Next?.GetValue(frame) is { } outer)
            frame = outer;
        return frame;
    }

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

    /// <summary>Returns the method that a frame resumes, or null. This is slow.</summary>
    public static MethodBase? MethodOf(object continuation)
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

    // Reflection would be too slow here: this runs every time a client resumes.
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_stateObject")]
    private static extern ref object? InnermostFrameOf(Task task);

    private static Type? FindType(string name) =>
        typeof(Task).Assembly.GetType($"System.Runtime.CompilerServices.{name}");
}
