using System.Numerics;
using Fundamentals.Checkers;
using Fundamentals.Histories;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Histories.Formats;

public sealed class ExactNumberTests
{
    private static readonly string[] Writes =
    [
        """{"process":0,"type":"invoke","f":"write","value":%}""",
        "{:process 0, :type :invoke, :f :write, :value %}",
        "{:process 0, :type :invoke, :f :write, :value %M}",
        "INFO  jepsen.util - 0 :invoke :write %",
    ];

    [Theory]
    [InlineData("0.10000000000000000001", "0.10000000000000000002")]
    [InlineData("0.1", "0.10000000000000001")]
    [InlineData("1", "1.0000000000000000000000000001")]
    [InlineData("9007199254740992.0", "9007199254740993.0")]
    [InlineData("9007199254740992", "9007199254740992.5")]
    [InlineData("1e400", "2e400")]
    [InlineData("1e30", "1000000000000000000000000000001")]
    [InlineData("0", "5e-324")]
    [InlineData("-0.5", "0.5")]
    public void Parse_DifferentNumbers_StayDifferent(string first, string second) =>
        Assert.All(Writes, write => Assert.NotEqual(Read(write, first), Read(write, second)));

    [Theory]
    [InlineData("1.50", "15e-1")]
    [InlineData("-0.0", "0e99999")]
    [InlineData("1e30", "1000000000000000000000000000000")]
    [InlineData("9007199254740993.0", "9007199254740993")]
    [InlineData("0.100000000000000000010", "1.0000000000000000001E-1")]
    public void Parse_OneNumberInTwoForms_IsEqual(string first, string second) =>
        Assert.All(Writes, write => Assert.Equal(Read(write, first), Read(write, second)));

    [Theory]
    [InlineData("1e-400")]
    [InlineData("0.1000000000000000000000000000000000001")]
    [InlineData("1e999999999")]
    [InlineData("1e99999999999999999999")]
    public void Parse_ANumberThatNoTypeHolds_IsRefused(string number) => Assert.All(Writes, write =>
        Assert.Contains("rounding", Assert.Throws<HistoryFormatException>(() => Read(write, number)).Message));

    [Fact]
    public void Parse_ATimeWithManyDigits_IsRead() => Assert.Equal(
        TimeSpan.FromMilliseconds(1),
        HistoryText.Parse("{:process 0, :type :invoke, :f :read, :time 1000000.0000000000000001}").End);

    [Fact]
    public void Normalize_RecordedNumbers_KeepTheirDigits()
    {
        Assert.NotEqual(ValueList.Normalize(0.10000000000000000001m), ValueList.Normalize(0.10000000000000000002m));
        Assert.Equal(0.1, ValueList.Normalize(0.10m));
        Assert.Equal(BigInteger.Pow(10, 30), ValueList.Normalize(1e30));
    }

    [Theory]
    [InlineData("1.00000000000000000000000000000001")]
    [InlineData("1e-40")]
    public void ParseTransactions_AFractionCloseToAnInteger_IsRefused(string number) =>
        Assert.Throws<HistoryFormatException>(() =>
            TransactionHistory.Parse($"{{:process 0, :type :invoke, :f :txn, :value [[:append :x {number}]]}}"));

    [Fact]
    public void Check_ACounterThatWouldWrapAround_IsRefused()
    {
        var history = History.Of(
            Operation.Of("Ann", "add", key: null, long.MaxValue, output: null, from: 0, to: 1),
            Operation.Of("Ann", "add", key: null, long.MaxValue, output: null, from: 2, to: 3),
            Operation.Read("Ann", key: null, value: -2, from: 4, to: 5));

        Assert.Throws<UnsuitableHistoryException>(() => Linearizability.Check(history, new CounterModel()));
    }

    private static object? Read(string write, string number) =>
        HistoryText.Parse(write.Replace("%", number, StringComparison.Ordinal)).Operations[0].Input;
}
