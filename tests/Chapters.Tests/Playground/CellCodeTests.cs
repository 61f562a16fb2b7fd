using Fundamentals.Notebooks.Display;

namespace Chapters.Tests.Playground;

/// <summary>"Open as code", compiled and run after the chapters' setup cell.</summary>
[Trait("Runs", "InCi")]
public sealed class CellCodeTests(SessionWithTheCourse course) : IClassFixture<SessionWithTheCourse>
{
    private const string PrintHistory = """
        string.Join('\n', store.History.Operations
            .Select(operation => $"{operation} from {operation.InvokedAt} to {operation.ReturnedAt}"))
            + $"\nlinearizable: {verdict.IsSatisfied}\ntrace: {sim.Trace.Fingerprint()}"
        """;

    [Theory]
    [InlineData("redis-failover")]
    [InlineData("cassandra-quorum")]
    [InlineData("etcd")]
    [InlineData("memcached")]
    public Task Cell_OfRandomActions_ProducesTheSameHistory(string preset) => AssertSameHistoryAsync(preset, seed: 2);

    [Theory]
    [MemberData(nameof(Play.Presets), MemberType = typeof(Play))]
    [Trait("Runs", "InFull")]
    public async Task Cell_OfManyRandomRuns_ProducesTheSameHistory(string preset)
    {
        for (var seed = 3; seed <= 7; seed++)
            await AssertSameHistoryAsync(preset, seed);
    }

    private async Task AssertSameHistoryAsync(string preset, int seed)
    {
        var host = Play.Randomly(preset, seed);
        var code = host.Handle("export", string.Empty).Code!;
        var world = host.Session.World;
        var outputs = new List<CellOutput>();

        // The cell ends with a chart, which is drawn and then replaced by the history as its result.
        var result = await course.Session.RunAsync($"{code};\n{PrintHistory}", 1, outputs.Add)
            .WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);

        Assert.Null(result.Error is { } error ? string.Join('\n', error.Traceback) : null);
        Assert.Equal(
            $"{host.HistoryText()}\nlinearizable: {world.Judge.IsLinearizable}\ntrace: {world.Trace.Fingerprint()}",
            Assert.IsType<ResultOutput>(Assert.Single(outputs)).Data.Text);
    }
}
