namespace Fundamentals.Exercises.Checking;

/// <summary>What an answer made of one case.</summary>
/// <param name="Case">The case.</param>
/// <param name="Right">What should have come out.</param>
/// <param name="Value">What came out, or the type's default where nothing did.</param>
/// <param name="Error">What the answer threw, a <see cref="StoppedException"/> if it was stopped, or null.</param>
/// <param name="Changed">The name of what the answer was given and has changed, or null.</param>
/// <param name="Printed">What it printed, or null.</param>
internal sealed record Attempt<TCase, TResult>(TCase Case, TResult Right, TResult? Value, Exception? Error, string? Changed, string? Printed)
{
    /// <summary>Gets a value indicating whether the right result came out, and nothing else happened.</summary>
    public bool IsRight { get; } = Error is null && Changed is null && Results.AreSame(Value, Right);

    /// <summary>Gets a value indicating whether a result came out that is not null.</summary>
    public bool HasValue => Error is null && Value is not null;

    public bool IsEndless => Error is StoppedException;

    public bool Threw => Error is not null and not StoppedException;

    /// <summary>What a program makes of a case.</summary>
    public static Attempt<TCase, TResult> Of(Func<TCase, TResult?> program, TCase one, TResult right)
    {
        try
        {
            return new(one, right, program(one), Error: null, Changed: null, Printed: null);
        }
        catch (Exception error) when (error is not ThreadInterruptedException)
        {
            return new(one, right, default, error, Changed: null, Printed: null);
        }
    }

    /// <summary>Tells whether a certain result came out.</summary>
    public bool Is(TResult? value) => HasValue && Results.AreSame(Value, value);
}

/// <summary>A mistake that many make, and what to tell those who do.</summary>
/// <param name="Message">What to tell them.</param>
/// <param name="Programs">
/// Wrong programs with this mistake: what each makes of a case. Where the learner's would throw they may throw, or give null.
/// </param>
internal sealed record Mistake<TCase, TResult>(string Message, params IReadOnlyList<Func<TCase, TResult?>> Programs)
{
    /// <summary>Gets what all wrong attempts have in common, where no program tells.</summary>
    public Func<Attempt<TCase, TResult>, bool>? OnlyWhere { get; init; }

    /// <summary>Gets what the attempts taken together look like, where neither tells. At least one of them is wrong.</summary>
    public Func<IReadOnlyList<Attempt<TCase, TResult>>, bool>? When { get; init; }

    /// <summary>Tells whether attempts, of which at least one is wrong, look like this mistake.</summary>
    public bool Explains(IReadOnlyList<Attempt<TCase, TResult>> attempts) =>
        When?.Invoke(attempts) == true
        || (OnlyWhere is not null && attempts.All(attempt => attempt.IsRight || OnlyWhere(attempt)))
        || Programs.Any(program => attempts.All(attempt => IsLike(program, attempt)));

    private static bool IsLike(Func<TCase, TResult?> program, Attempt<TCase, TResult> attempt)
    {
        var wrong = Attempt<TCase, TResult>.Of(program, attempt.Case, attempt.Right);
        return wrong.HasValue ? attempt.Is(wrong.Value) : !attempt.HasValue && !attempt.IsEndless;
    }
}

/// <summary>What attempts may look like when no single one shows the mistake.</summary>
internal static class Attempts
{
    /// <summary>Tells whether the same came out of all.</summary>
    public static bool AreAlike<TCase, TResult>(IEnumerable<Attempt<TCase, TResult>> attempts)
    {
        var first = attempts.First();
        return attempts.All(attempt => attempt.Is(first.Value));
    }

    /// <summary>Tells whether the right items came out, in whatever order.</summary>
    public static bool IsReordered<TCase, T>(Attempt<TCase, IReadOnlyList<T>> attempt)
    {
        var left = attempt.Right.ToList();
        return attempt.Value is { } items && items.All(left.Remove) && left.Count == 0;
    }

    /// <summary>
    /// Tells whether fractions scatter around the right ones. A wrong formula is always above or always below; what is
    /// measured, or rounded, is as often the one as the other.
    /// </summary>
    public static bool LookMeasured<TCase>(IReadOnlyList<Attempt<TCase, double>> attempts)
    {
        var off = attempts.Where(attempt => !attempt.IsRight).ToList();
        return off.TrueForAll(attempt => attempt.HasValue && Math.Abs(attempt.Value - attempt.Right) <= Scatter(attempt.Right))
            && off.Exists(attempt => attempt.Value > attempt.Right)
            && off.Exists(attempt => attempt.Value < attempt.Right);

        static double Scatter(double fraction) => (0.35 * Math.Min(fraction, 1 - fraction)) + 0.01;
    }
}
