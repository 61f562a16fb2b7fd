using Fundamentals.Cli.Serving;
using Fundamentals.Simulator;

namespace Fundamentals.Cli.Tests.Serving;

public sealed class BuildProgressTests
{
    [Fact]
    public async Task Progress_WhileOnlyTheEngineIsLeft_KeepsPrinting()
    {
        var time = new Simulation(seed: 1);
        using var output = new StringWriter();
        using var progress = new BuildProgress(output, new TaskCompletionSource().Task, time);
        await progress.DuringAsync(["a"], () => Task.CompletedTask);

        time.RunFor(TimeSpan.FromSeconds(6));
        progress.Finished("a", succeeded: true, TimeSpan.Zero, note: "");
        time.RunFor(TimeSpan.FromSeconds(10));

        var lines = output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        Assert.Equal(["0:05  0 of 1", "0:10  1 of 1", "0:15  1 of 1"], lines.Skip(1).Select(line => line[..12]));
        Assert.EndsWith("engine", lines[^1]);
    }
}
