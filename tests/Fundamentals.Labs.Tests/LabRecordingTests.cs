using Fundamentals.Faults;
using Fundamentals.Histories;

namespace Fundamentals.Labs.Tests;

public sealed class LabRecordingTests
{
    private static readonly LabRecording Recording = new(
        History.Of(
            Operation.Write("ann", null, 1, 0, 100),
            Operation.Read("ann", null, 1, 100, 101),
            Operation.Read("ann", null, 1, 110, 112.34),
            Operation.Of("ann", "read", null, null, null, 120, 400, Outcome.Unknown),
            Operation.Read("ann", null, 1, 410, 413),
            Operation.Read("bob", null, 1, 410, 470)),
        FaultSchedule.Empty);

    [Fact]
    public void Keeps_ReadFromThePast_IsSequentialAndNotLinearizable()
    {
        var run = Recording with { History = History.Of(Operation.Write("ann", null, 1, 0, 10), Operation.Read("bob", null, null, 20, 30)) };

        Assert.Equal(("yes", "no"), (run.Keeps("sequential"), run.Keeps("linearizable")));
    }

    [Theory]
    [InlineData(1, "no")]
    [InlineData(2, "yes")]
    [InlineData(120, "yes")]
    public void Keeps_AfterManyWritesThatTimedOut_IsDecided(int read, string linearizable)
    {
        var timedOut = Enumerable.Range(100, 40).Select(value => Operation.Of("ann", "write", null, value, null, value, value + 1, Outcome.Unknown));
        var history = History.Of([Operation.Write("ann", null, 1, 0, 10), .. timedOut, Operation.Write("ann", null, 2, 200, 210), Operation.Read("bob", null, read, 220, 230)]);

        Assert.Equal(linearizable, (Recording with { History = history }).Keeps("linearizable"));
    }

    [Fact]
    public async Task MakeAsync_ServiceThatNeverAnswers_SaysWhyRatherThanPassingEveryCheck()
    {
        await using var lab = new Lab();
        var ann = new LabUser("ann", () => throw new IOException("Connection refused."));

        var failure = await Assert.ThrowsAsync<LabException>(() => LabRecording.MakeAsync(lab, TimeSpan.FromTicks(1), [ann]));

        Assert.Equal("No request was answered, so there is nothing to judge. The first error: Connection refused.", failure.Message);
    }

    [Fact]
    public void MedianMs_Reads_IsTheMiddleOfThoseAnswered() => Assert.Equal((2.3, 100.0), (Recording.MedianMs("ann", "read"), Recording.MedianMs("ann", "write")));

    [Fact]
    public void MedianMs_NoAnswer_SaysWhose() =>
        Assert.Equal("'bob' got no answer to a write. (Parameter 'user')", Assert.Throws<ArgumentException>(() => Recording.MedianMs("bob", "write")).Message);
}
