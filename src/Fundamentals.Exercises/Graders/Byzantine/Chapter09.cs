using Fundamentals.Byzantine;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 09, Byzantine faults.</summary>
public static class Chapter09
{
    /// <summary>
    /// Gets exercise 9.1. <c>FindCounterexample(rule)</c> returns a scenario, 1 to 3, in which the decision rule
    /// violates agreement or validity. <c>rule(fromCommander, fromPeer)</c> is what a lieutenant decides after
    /// receiving those two orders. In scenario 1 the commander orders an attack and Bob relays "retreat". In scenario 2
    /// he orders a retreat and Ann relays "attack". In scenario 3 he tells Ann to attack and Bob to retreat, and both
    /// relay truthfully.
    /// </summary>
    public static Exercise<Func<Func<Command, Command, Command>, int>> Counterexample { get; } = Exercises.WhichStory.Make();

    /// <summary>
    /// Gets exercise 9.2. <c>CountMessages(generals, traitors)</c> returns how many messages the oral messages
    /// algorithm sends. There are at least 2 generals, including the commander, and 0 or more traitors.
    /// </summary>
    public static Exercise<Func<int, int, long>> CountTheMessages { get; } = Exercises.CountTheMessages.Make();

    /// <summary>
    /// Gets exercise 9.3. <c>GetQuorumSize(replicas, faulty)</c> returns the smallest size at which any two quorums
    /// share an honest replica, or 0 if the honest replicas can't form such a quorum on their own.
    /// </summary>
    public static Exercise<Func<int, int, int>> QuorumSize { get; } = Exercises.SizeOfAQuorum.Make();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [Counterexample, CountTheMessages, QuorumSize];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 09, Byzantine faults", All, ProgressFile.Here)
            .WithCorePath(Counterexample);
}
