using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Tracing;

public sealed class CausalityTests
{
    private readonly Trace _trace = Story.Run().Trace;

    [Fact]
    public void Cause_OfTheLostCopy_GoesBackToTheRequest()
    {
        var lost = Assert.Single(_trace.Only(TraceKind.Drop).Events);

        var chain = _trace.CausesOf(lost).Select(e => $"{e.Kind} {e.Message!.Body}");

        Assert.Equal(
            [
                "Send Write { Key = x, Value = 2 }", "Deliver Write { Key = x, Value = 2 }", "Send Replicate { Key = x, Value = 2 }", "Drop Replicate { Key = x, Value = 2 }",
            ],
            chain);
    }
}
