using Fundamentals.Checkers;
using Fundamentals.Clocks;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Compatibility;

public sealed class FormerSignatureTests
{
    [Fact]
    public void NemesisOptions_FormerNames_Forward()
    {
        var options = new NemesisOptions { MostDown = 2, MostSlowness = 3, MostSkew = 4.Seconds, MostDrift = 0.5 };

        Assert.Equal((2, 3, 4.Seconds, 0.5), (options.MaxDown, options.MaxSlowness, options.MaxSkew, options.MaxDrift));
    }

    [Fact]
    public void Shrink_WithMostRuns_StopsThere()
    {
        var attempt = new Attempt(1, Nemesis.Draw(1, ["a", "b", "c"], new NemesisOptions()), Clients: 8);

        Assert.Equal(2, Shrinking.Shrink(attempt, _ => "fails", mostRuns: 2).Runs);
    }

    [Fact]
    public void ToText_WithMost_ShortensTheTrace()
    {
        var simulation = new Simulation(seed: 1);
        simulation.AddClient("ann", async ann =>
        {
            for (var i = 0; i < 5; i++, await ann.Delay(1.Seconds))
                ann.Note($"note {i}");
        });
        simulation.Run();

        Assert.Equal(simulation.Trace.ToText(max: 2), simulation.Trace.ToText(most: 2));
        Assert.NotEqual(simulation.Trace.ToText(), simulation.Trace.ToText(most: 2));
    }

    [Fact]
    public void Undecided_Limit_IsTheReason()
    {
        var verdict = new Undecided(Model: "register", Limit: "time");

        Assert.Equal(("time", "time"), (verdict.Reason, verdict.Limit));
    }

    [Fact]
    public void RegisterModel_WithTryStepOverridden_ChecksByTheOverride()
    {
        var stale = History.Of(Operation.Write("ann", "x", 1, 0, 1), Operation.Read("bob", "x", null, 2, 3));

        Assert.True(Linearizability.Check(stale, new RegisterModel()).IsViolated);
        Assert.True(Linearizability.Check(stale, new Cache()).IsSatisfied);
    }

    [Fact]
    public async Task HistoryMethods_AsDelegatesOfTheFormerSignature_RecordAndParse()
    {
        var recorder = new HistoryRecorder(new Simulation(seed: 1));
        Func<string, string, string?, object?, Func<Task<string>>, Func<Exception, bool>?, Task<string>> record =
            recorder.Record<string>;
        Func<string, string, History> parse = HistoryText.Parse;

        await record("ann", "read", "x", null, () => Task.FromResult("value"), null);

        Assert.Equal("value", Assert.Single(parse(HistoryText.Write(recorder.History), "file").Operations).Output);
        Assert.StartsWith("file:1", Assert.Throws<HistoryFormatException>(() => parse("{", "file")).Message);
    }

    [Fact]
    public void Exceptions_FormerConstructors_KeepTheMessageAndCause()
    {
        var cause = new TimeoutException();
        Exception[] caused = [new UnavailableException("why", cause), new ClockOffsetException("why", cause)];
        Exception[] plain = [new ClockOffsetException("why"), new DeadlockException("why"), new SimulationException("why")];

        Assert.All(caused, exception => Assert.Same(cause, exception.InnerException));
        Assert.All([.. caused, .. plain], exception => Assert.Equal("why", exception.Message));
        Assert.Contains("Task.Run", new LeftSimulationException().Message);
    }

    // A register whose reads may miss.
    private sealed class Cache : RegisterModel
    {
        public override string Name => "cache";

        public override bool IsReadOnly(Operation operation) => operation.Action == "read";

        public override bool TryStep(RegisterState state, Operation operation, out RegisterState next) =>
            base.TryStep(state, operation, out next) || operation.Output is null;
    }
}
