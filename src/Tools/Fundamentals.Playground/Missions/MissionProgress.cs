namespace Fundamentals.Playground.Missions;

/// <summary>How far a run has come with a mission's goals, and with its walkthrough.</summary>
internal sealed class MissionProgress(Mission mission, World world)
{
    /// <summary>Gets the number of goals reached. They count in order, and stay reached.</summary>
    public int Goals { get; private set; }

    public int Steps { get; private set; }

    public bool IsSolved => Goals == mission.Goals.Count;

    /// <summary>Gets the walkthrough's next action, or null if it's too early for it.</summary>
    public PlayerAction? NextAction =>
        !IsSolved && Steps < mission.Steps.Count && world.Clients.AreIdle
        && mission.Steps[Steps].Action(world) is { } text
            ? PlayerAction.Parse(text)
            : null;

    /// <summary>Says why to pause for the goals that were reached after the first few, or returns null.</summary>
    public string? PauseReasonSince(int goals) => goals < Goals && IsSolved
        ? "the mission is solved."
        : mission.Goals.Take(Goals).Skip(goals).LastOrDefault(goal => goal.Pause is not null)?.Pause!(world);

    public void CompleteStep() => Steps++;

    public void Update()
    {
        while (!IsSolved && mission.Goals[Goals].IsReached(world))
            world.Log.Add("goal", $"Goal reached: {mission.Goals[Goals++].Text}");
    }
}
