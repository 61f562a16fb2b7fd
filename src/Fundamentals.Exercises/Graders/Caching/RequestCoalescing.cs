using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;
using Loader = System.Func<string, System.Threading.Tasks.Task<int>>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 15.1: concurrent callers share one load.</summary>
internal static class RequestCoalescing
{
    public static Exercise<Func<Loader, Loader>, IReadOnlyList<LoadStep>, Finding> Make() => new(
        "15.1",
        "Request coalescing",
        nudge: "Any number of callers can await the same Task. Where could the second caller find the first one's?",
        idea: "Keep a Dictionary<string, Task<int>> of the loads in flight. The caller that starts a load adds its "
            + "task and removes it again when it ends, whether it succeeded, failed or was canceled.",
        nearly: "return async key => { if (inFlight.TryGetValue(key, out var shared)) return await shared; "
            + "try { return await (inFlight[key] = load(key)); } finally { inFlight.Remove(key); } };")
    {
        Cases = Scripts(),
        Describe = steps => string.Join("; ", steps),
        Ask = (answer, steps, _) => new CoalescingRun().Play(answer, steps),
        Right = _ => new Finding(CoalescingRun.Expected),
        WhenSolved = "However many callers miss at once, the database sees one query per key.",
    };

    private static IEnumerable<IReadOnlyList<LoadStep>> Scripts()
    {
        LoadStep call = new(LoadAction.Call, "a"), succeed = new(LoadAction.Succeed, "a");
        LoadStep fail = new(LoadAction.Fail, "a"), instant = new(LoadAction.CallInstant, "a");
        var cancel = new LoadStep(LoadAction.Cancel, "a");
        yield return [call, succeed];
        yield return [call, call, call, succeed];
        yield return [call, call with { Key = "b" }, succeed with { Key = "b" }, succeed];
        yield return [call, succeed, call, succeed];
        yield return [call, call, fail];
        yield return [call, fail, call, succeed];
        yield return [instant, call, succeed];
        yield return [new(LoadAction.CallInstantFailure, "a"), call, succeed];
        yield return [call, call, cancel, call, succeed];
        yield return [call, call, fail with { IsRetried = true }, call, succeed];
        yield return [call, call, cancel with { IsRetried = true }, call, succeed];
        var random = new RandomStream(15, "coalescing");
        for (var i = 0; i < 20; i++)
            yield return [.. Draw(random)];
    }

    // Failures are rare because exceptions are slow in a browser.
    private static IEnumerable<LoadStep> Draw(RandomStream random)
    {
        var inFlight = new SortedSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < 12; i++)
        {
            var key = random.Pick(["a", "b", "c"]);
            if (!inFlight.Contains(key) && random.Chance(0.2))
                yield return new(LoadAction.CallInstant, key);
            else if (inFlight.Add(key) || random.Chance(0.5))
                yield return new(LoadAction.Call, key);
            else if (inFlight.Remove(key))
                yield return new(random.Chance(0.15) ? LoadAction.Fail : LoadAction.Succeed, key);
        }

        foreach (var key in inFlight)
            yield return new(LoadAction.Succeed, key);
    }
}
