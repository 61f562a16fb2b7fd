using Fundamentals.Partitioning;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 18, on call: a repair for each of three incidents, and a scenario.</summary>
public static class Chapter18
{
    /// <summary>
    /// Gets exercise 18.2. The answer returns the API's request and the startup of <c>db 1</c> and <c>db 2</c>. Every
    /// parcel must get a locker of its own, from 1 to 10.
    /// </summary>
    public static Exercise<Func<(Func<Client, string, Task<int>> BookLocker, Action<Service> Database)>>
        RepairLockers { get; } = Lockers.Repair();

    /// <summary>
    /// Gets exercise 18.4. The answer returns the functions that save, load and move a key, and the databases' startup.
    /// A load must show the number that was saved last.
    /// </summary>
    public static Exercise<Func<(
        Func<Client, ConsistentHashRing, string, string, Task> Save,
        Func<Client, ConsistentHashRing, string, Task<string>> Load,
        Func<Client, ConsistentHashRing, ConsistentHashRing, string, Task> Move,
        Action<Service> Database)>> RepairPhones { get; } = PhoneNumbers.Repair();

    /// <summary>
    /// Gets exercise 18.6. The answer returns the startups of <c>billing</c>, <c>primary</c> and <c>replica</c>. A wallet
    /// with less than 5 euros must get one top-up of 20.
    /// </summary>
    public static Exercise<Func<(Action<Service> Billing, Action<Service, List<int>> Primary, Action<Service> Replica)>>
        RepairTopUps { get; } = TopUps.Repair();

    /// <summary>
    /// Gets exercise 18.7. The answer takes a simulation that has a <c>shop</c>, and a live list of the names on its
    /// parcels. It adds users and rules, and runs the simulation. A search of it must fail only for the broken shops.
    /// </summary>
    public static Exercise<Action<Simulation, IReadOnlyList<string>>> WriteScenario { get; } = new ScenarioExercise();

    /// <summary>Gets the logs of the first incident, from a run of its code.</summary>
    public static string LockerLogs => Lockers.Evidence;

    /// <summary>Gets the logs of the second incident, from a run of its code.</summary>
    public static string PhoneLogs => PhoneNumbers.Evidence;

    /// <summary>Gets the logs of the third incident, from a run of its code.</summary>
    public static string TopUpLogs => TopUps.Evidence;

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [RepairLockers, RepairPhones, RepairTopUps, WriteScenario];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 18, on call", All, ProgressFile.Here)
            .WithCorePath(RepairLockers, RepairPhones, RepairTopUps, WriteScenario);
}
