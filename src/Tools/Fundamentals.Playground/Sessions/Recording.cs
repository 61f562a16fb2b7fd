namespace Fundamentals.Playground.Sessions;

/// <summary>Everything needed to replay a run.</summary>
/// <param name="Setup">The system and the seed.</param>
/// <param name="Mission">The mission being played, or null for free play.</param>
/// <param name="Actions">The player's actions, in order.</param>
/// <param name="EndMs">The virtual time to stop at.</param>
internal sealed record Recording(Setup Setup, Mission? Mission, IReadOnlyList<TimedAction> Actions, int EndMs)
{
    /// <summary>The limit on virtual time, which bounds the trace. It lasts 12.5 minutes at top speed.</summary>
    public const int MaxMs = 120_000;

    /// <summary>The limit on actions, which bounds the history, the checker's work and a link's length.</summary>
    public const int MaxActions = 300;

    public static Recording Of(Setup setup) => new(setup, Mission: null, [], EndMs: 0);

    public static Recording Of(Mission mission) => new(Setup.Of(mission.Preset), mission, [], EndMs: 0);
}
