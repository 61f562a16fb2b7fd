using System.Runtime.CompilerServices;
using Xunit.Sdk;
using Xunit.v3;

namespace Incidents.Week;

/// <summary>
/// A theory that runs its rows in order, and ends at the first one that doesn't pass. Skipping the later rows instead
/// would print a message for each, which pushes the failure's story off the screen.
/// </summary>
[XunitTestCaseDiscoverer(typeof(StepwiseDiscoverer))]
[AttributeUsage(AttributeTargets.Method)]
public sealed class StepwiseTheoryAttribute(
    [CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : TheoryAttribute(sourceFilePath, sourceLineNumber);

public sealed class StepwiseDiscoverer : IXunitTestCaseDiscoverer
{
    public ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute)
    {
        var details = TestIntrospectionHelper.GetTestCaseDetails(discoveryOptions, testMethod, factAttribute);
        return new([new StepwiseTestCase(testMethod, details.TestCaseDisplayName, details.UniqueID)]);
    }
}

public sealed class StepwiseTestCase : XunitDelayEnumeratedTheoryTestCase, ISelfExecutingXunitTestCase
{
    [Obsolete("Only for xUnit's deserializer.")]
    public StepwiseTestCase()
    {
    }

    public StepwiseTestCase(IXunitTestMethod method, string displayName, string uniqueId)
        : base(method, displayName, uniqueId, @explicit: false, skipTestWithoutData: false, traits: TraitsOf(method))
    {
    }

    public async ValueTask<RunSummary> Run(
        ExplicitOption explicitOption,
        IMessageBus messageBus,
        object?[] constructorArguments,
        ExceptionAggregator aggregator,
        CancellationTokenSource cancellationTokenSource,
        ParallelMode parallelMode,
        ExecutionScheduler scheduler,
        FixtureMappingManager methodFixtureMappings) =>
        await new Runner().Run(
            this, await CreateTests(), messageBus, aggregator, cancellationTokenSource, ParallelMode.None, scheduler,
            TestCaseDisplayName, SkipReason, explicitOption, constructorArguments, methodFixtureMappings);

    private static Dictionary<string, HashSet<string>> TraitsOf(IXunitTestMethod method) =>
        method.Traits.ToDictionary(trait => trait.Key, trait => trait.Value.ToHashSet());

    private sealed class Runner : XunitTestCaseRunner
    {
        private bool _hasEnded;

        protected override async ValueTask<RunSummary> RunTest(XunitTestCaseRunnerContext ctxt, IXunitTest test)
        {
            if (_hasEnded)
                return new();
            var summary = await base.RunTest(ctxt, test);
            _hasEnded = summary.Failed + summary.Skipped > 0;
            return summary;
        }
    }
}
