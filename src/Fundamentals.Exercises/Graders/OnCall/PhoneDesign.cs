// What a learner returns in exercise 18.4. An alias can't see other imports, so it spells out every type.
global using PhoneDesign = (
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing, string, string,
        System.Threading.Tasks.Task> Save,
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing, string,
        System.Threading.Tasks.Task<string>> Load,
    System.Func<Fundamentals.Simulator.Client, Fundamentals.Partitioning.ConsistentHashRing,
        Fundamentals.Partitioning.ConsistentHashRing, string, System.Threading.Tasks.Task> Move,
    System.Action<Fundamentals.Simulator.Service> Database);
