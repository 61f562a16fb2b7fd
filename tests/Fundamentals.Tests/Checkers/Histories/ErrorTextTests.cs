using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories;

public sealed class ErrorTextTests
{
    private const int ReadableLength = 600;

    private static readonly string Huge = new('x', 100_000);

    [Theory]
    [InlineData("0 :invoke :write 1\n%", "expected PROCESS")]
    [InlineData("{:process 0, :type :%, :f :read}", "expected invoke")]
    [InlineData("{:process 0, :type :invoke, :f :read, :value 1%}", "not a valid number")]
    [InlineData("""{"process":"%","type":"ok","f":"%"}""", "without a matching invoke")]
    public void Parse_AHugeBadLine_QuotesOnlyAPart(string text, string ending)
    {
        var hugeText = text.Replace("%", Huge, StringComparison.Ordinal);

        var error = Assert.Throws<HistoryFormatException>(() => HistoryText.Parse(hugeText));

        Assert.InRange(error.Message.Length, 1, ReadableLength);
        Assert.Contains(ending, error.Problem);
    }

    [Fact]
    public void CheckAndWrite_AHugeAction_QuoteOnlyAPart()
    {
        var history = History.Of(Operation.Of("Ann", $"{Huge} y", key: null, input: 1, output: null, from: 0, to: 1));

        var unsuitable =
            Assert.Throws<UnsuitableHistoryException>(() => Linearizability.Check(history, new CounterModel()));
        var unwritable = Assert.Throws<ArgumentException>(() => HistoryText.Write(history, HistoryFormat.JepsenLog));

        Assert.InRange(unsuitable.Message.Length, 1, ReadableLength);
        Assert.InRange(unwritable.Message.Length, 1, ReadableLength);
    }
}
