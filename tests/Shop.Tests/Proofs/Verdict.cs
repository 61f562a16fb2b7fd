using System.Reflection;
using Xunit.Sdk;

namespace Shop.Tests.Proofs;

public enum Outcome
{
    Passes,
    Fails,

    /// <summary>The tests told the learner that SQLite can't judge the fix.</summary>
    Undecided,
}

/// <summary>What a learner would see after running one class of the incidents.</summary>
internal sealed record Verdict(Outcome Outcome, string Message)
{
    public static Type[] Tickets { get; } =
        [.. typeof(Incidents.Ticket01).Assembly.GetTypes().Where(type => type.Name.StartsWith("Ticket0", StringComparison.Ordinal)
            || type.Name.StartsWith("Ticket1", StringComparison.Ordinal)).OrderBy(type => type.Name)];

    public static Task<Verdict> OfAsync(ShopBuild build, int ticket) => OfAsync(build, Tickets[ticket - 1]);

    /// <summary>Runs the class's tests in order, as far as the first failure.</summary>
    public static async Task<Verdict> OfAsync(ShopBuild build, Type tests, string methodPrefix = "")
    {
        var (usual, verdict) = (ShopBuild.Current, new Verdict(Outcome.Passes, ""));
        ShopBuild.Current = build;
        try
        {
            foreach (var (method, arguments) in CasesOf(tests, methodPrefix))
            {
                try
                {
                    await (Task)method.Invoke(Activator.CreateInstance(tests), arguments)!;
                }
                catch (SkipException doubt)
                {
                    verdict = new(Outcome.Undecided, doubt.Message);
                }
            }

            return verdict;
        }
        catch (FailException failure)
        {
            return new(Outcome.Fails, failure.Message);
        }
        finally
        {
            ShopBuild.Current = usual;
        }
    }

    /// <summary>Runs a scenario that isn't one of the incidents.</summary>
    public static Task RunAsync(ShopBuild build, Action<World> scenario) =>
        WithAsync(build, () => Scenario.Run(scenario));

    public static Task ForEachStepAsync(ShopBuild build, Action<World> scenario) =>
        WithAsync(build, () => Scenario.ForEachStep(scenario));

    public void Is(Outcome expected, string containing = "") => Assert.True(
        Outcome == expected && Message.Contains(containing),
        $"Expected: {expected} {containing}\nActual: {Outcome} {Message}");

    private static async Task WithAsync(ShopBuild build, Func<Task> run)
    {
        var usual = ShopBuild.Current;
        ShopBuild.Current = build;
        try
        {
            await run();
        }
        finally
        {
            ShopBuild.Current = usual;
        }
    }

    private static IEnumerable<(MethodInfo Method, object?[] Arguments)> CasesOf(Type tests, string prefix) =>
        from method in tests.GetMethods().OrderBy(method => method.MetadataToken)
        where method.IsDefined(typeof(FactAttribute)) && method.Name.StartsWith(prefix, StringComparison.Ordinal)
        from arguments in method.GetCustomAttributes<InlineDataAttribute>().Select(row => row.Data).DefaultIfEmpty([])
        select (method, arguments);
}
