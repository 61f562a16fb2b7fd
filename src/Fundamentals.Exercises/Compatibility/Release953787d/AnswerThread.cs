namespace Fundamentals.Exercises.Checking;

internal sealed partial class AnswerThread
{
    /// <summary>Roughly how long the budget of <see cref="Usual"/> lasts on an idle machine.</summary>
    public static readonly TimeSpan UsualDuration = TimeSpan.FromSeconds(5);

    /// <summary>Gets how many units of work, and how many waits, an answer is allowed for one case.</summary>
    public (int Work, int Waits) Budget => (maxWork, maxWaits);

    /// <summary>Scales the usual budget to a time limit. An infinite timeout gives the largest budget.</summary>
    public static AnswerThread Within(TimeSpan limit) => limit == UsualDuration
        ? Usual
        : Usual.ScaledBy(limit == Timeout.InfiniteTimeSpan ? double.PositiveInfinity : limit / UsualDuration);

    private AnswerThread ScaledBy(double factor) => new(work, Scale(Budget.Work, factor), Scale(Budget.Waits, factor));

    private static int Scale(int budget, double factor) => Math.Max(1, int.CreateSaturating(budget * factor));
}
