namespace Incidents.Week;

/// <summary>Trouble that has begun. It sees every step, and decides which ones to harm.</summary>
internal sealed class Spell(Trouble trouble, DateTimeOffset ends)
{
    private readonly Dice _dice = new((trouble as Flakiness)?.Seed ?? 0);
    private int _matches;

    public Trouble Trouble => trouble;

    /// <summary>When an outage ends. Other trouble lasts until it has used its strikes, or the day is over.</summary>
    public DateTimeOffset? Ends => trouble is Outage ? ends : null;

    /// <param name="isRecovering">Whether one of this actor's last few steps went wrong.</param>
    public bool Strikes(Step step, bool isRecovering) => trouble switch
    {
        Strike strike => step.Actor == strike.Actor
            && step.Action == (strike.Action ?? step.Action)
            && _matches++ == strike.Skip,
        Flakiness flakiness => (isRecovering || !flakiness.AwaitsRecovery)
            && flakiness.Reaches(step)
            && _dice.Chance(flakiness.Chance)
            && _matches++ < flakiness.MaxStrikes,
        Outage => trouble.Reaches(step),
    };
}
