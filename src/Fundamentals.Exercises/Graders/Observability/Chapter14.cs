using System.Diagnostics;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 14, observability.</summary>
public static class Chapter14
{
    /// <summary>Gets exercise 14.1. The function returns the root cause of <see cref="Incident.Monday"/>.</summary>
    public static Exercise<Func<Cause>> Monday { get; } = WhatIsWrong.Monday();

    /// <summary>Gets exercise 14.2. The function returns the root cause of <see cref="Incident.Wednesday"/>.</summary>
    public static Exercise<Func<Cause>> Wednesday { get; } = WhatIsWrong.Wednesday();

    /// <summary>Gets exercise 14.3. The function returns the root cause of <see cref="Incident.Friday"/>.</summary>
    public static Exercise<Func<Cause>> Friday { get; } = WhatIsWrong.Friday();

    /// <summary>
    /// Gets exercise 14.4. <c>RelayRow(source, savedTraceParent, publish)</c> starts a span under the saved one, calls
    /// <c>publish</c> with the new span's <c>traceparent</c>, and ends the span. If <c>StartActivity</c> returns
    /// null, it publishes the saved <c>traceparent</c>.
    /// </summary>
    public static Exercise<Action<ActivitySource, string, Action<string?>>> OutboxTrace { get; } =
        Exercises.OutboxTrace.Make();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [Monday, Wednesday, Friday, OutboxTrace];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 14, observability", All, ProgressFile.Here)
            .WithCorePath(OutboxTrace, Wednesday);
}
