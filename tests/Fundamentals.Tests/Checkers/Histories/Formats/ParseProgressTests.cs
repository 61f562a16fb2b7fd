using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories.Formats;

public sealed class ParseProgressTests
{
    [Theory]
    [InlineData("", "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n")]
    [InlineData("[", "{:process 0, :type :invoke, :f :read}\n")]
    [InlineData("", "0 :invoke :read nil\n")]
    [InlineData("", "INFO  jepsen.util - 0 :invoke :read nil\n")]
    [InlineData("{\"value\":[", "1,2,3,4,")]
    [InlineData("{:value #{", "1 2 3 4 ")]
    [InlineData("{:value \"", "a string that never ends, ")]
    [InlineData("0 :invoke :write [", "1 2 3 4 ")]
    public void Parse_ManyEventsOrOneHugeValue_StopsNearTheLimit(string start, string repeated)
    {
        const long LimitBytes = 4_000_000;
        var text = start + string.Concat(Enumerable.Repeat(repeated, 90_000));
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Throws<OperationCanceledException>(() => HistoryText.Parse(text, "f", null, bytes =>
        {
            if (GC.GetAllocatedBytesForCurrentThread() - before + bytes > LimitBytes)
                throw new OperationCanceledException();
        }));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, LimitBytes * 3 / 2);
    }
}
