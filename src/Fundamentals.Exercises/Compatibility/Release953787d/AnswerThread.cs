namespace Fundamentals.Exercises.Checking;

internal sealed partial class AnswerThread
{
    /// <summary>Roughly how long the budget of <see cref="Usual"/> lasts on an idle machine.</summary>
    public static readonly TimeSpan UsualDuration = TimeSpan.FromSeconds(5);

    /// <summary>Scales the usual budget to a time limit. An infinite timeout gives the largest budget.</summary>
    public static AnswerThread Within(TimeSpan limit) => limit == UsualDuration
        ? Usual
        : Usual.ScaledBy(limit == Timeout.InfiniteTimeSpan ? double.PositiveInfinity : limit / UsualDuration);

    private AnswerThread ScaledBy(double factor) => new(work, Scale(maxWork, factor), Scale(maxWaits, factor));

    private static int Scale(int budget, double factor) => Math.Max(1, int.CreateSaturating(budget * factor));
}
