namespace Chapters.Tests.Advice;

/// <summary>
/// The faults that no chapter stages. A test runs <see cref="Cell"/> in a chapter's session, and then tries the
/// chapter's own classes under them.
/// </summary>
internal static class UnstagedFaults
{
    public const string Cell = """
        sealed class Unstaged(int seed, TimeSpan duration)
        {
            public ulong Seed => (ulong)seed;

            public RandomStream Random { get; } = new((ulong)seed, "unstaged");

            public static string FailingSeeds(int seeds, TimeSpan duration, Func<Unstaged, bool> breaksGuarantee) =>
                string.Join(" ", Enumerable.Range(1, seeds).Where(seed => breaksGuarantee(new(seed, duration))).Take(5));

            // Pauses, stalled and slow links, partitions, skew, drift, duplicates and restarts, which all end in time.
            // Leave out a kind only if the chapter's text names that assumption.
            public void Inject(Simulation sim, IEnumerable<string> nodes, params FaultKind[] except) =>
                Nemesis.Generate(Seed, nodes, new NemesisOptions
                {
                    Kinds = [.. Enum.GetValues<FaultKind>().Except(except)],
                    Start = sim.Now,
                    Duration = duration,
                    MeanInterval = duration / 8,
                    MinFaultDuration = duration / 100,
                    MaxFaultDuration = duration / 4,
                    MaxDown = 1,
                    MaxDuplicateDelay = except.Contains(FaultKind.Duplicate) ? TimeSpan.Zero : duration / 4,
                }).Install(sim);

            // When to start calls, in order. A third tie with the one before, and a third follow it within 5 ms.
            public List<TimeSpan> CallTimes(int count)
            {
                var (times, ms) = (new List<TimeSpan>(), 0);
                while (times.Count < count)
                {
                    ms = (times.Count == 0 ? 0 : Random.Next(3)) switch
                    {
                        0 => Random.Next((int)duration.TotalMilliseconds),
                        1 => ms,
                        _ => ms + 1 + Random.Next(5),
                    };
                    times.Add(TimeSpan.FromMilliseconds(ms));
                }
                return [.. times.Order()];
            }
        }
        """;
}
