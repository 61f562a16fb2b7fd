using System.Numerics;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories.Formats;

public sealed class ReadBackTests
{
    private const int Seeds = 1000;

    private static readonly string[] PlainNames = ["0", "1", "Ann", "add", "cas", "write"];

    private static readonly string[] AwkwardNames =
        ["read", "add item", "nemesis", ":x", "007", "a\"b\\", "a\r\nb", "a;b", "[", "\0", "\u2028", "\ud83d", "😀"];

    private static readonly object?[] Atoms =
    [
        null, true, false, 1, long.MinValue, ulong.MaxValue, -BigInteger.Pow(7, 99), 0.1, 0.1f, 1e300, double.Epsilon,
        1m / 3, decimal.MaxValue, "", "1", "nil", "a\"b\\", "\r\n\t\0\u0085\u2028😀", "\nINFO jepsen.util - ",
    ];

    [Theory]
    [InlineData(HistoryFormat.JsonLines)]
    [InlineData(HistoryFormat.Edn)]
    [InlineData(HistoryFormat.JepsenLog)]
    public void Write_AnyNamesAndValues_ReadsBackOrRefuses(HistoryFormat format)
    {
        var refusals = 0;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var history = Generate(new Random(seed), [.. PlainNames, .. AwkwardNames], format);
            var error = Record.Exception(() => AssertReadsBack(history, format));
            Assert.True(error is null or ArgumentException, $"Seed {seed}: {error}");
            refusals += error is null ? 0 : 1;
        }

        Assert.InRange(refusals, 1, Seeds * 9 / 10);
    }

    [Fact]
    public void Write_JsonWithPlainNames_NeverRefuses()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var history = Generate(new Random(seed), [.. PlainNames, "nemesis"], HistoryFormat.JsonLines);
            AssertReadsBack(history, HistoryFormat.JsonLines);
        }
    }

    [Fact]
    public void Write_AnActionWithASpace_IsRefusedOnlyByTheLog()
    {
        var history = History.Of(Operation.Of("Ann", "add item", key: null, input: 2, output: null, from: 0, to: 1));

        AssertReadsBack(history, HistoryFormat.Edn);
        var error = Assert.Throws<ArgumentException>(() => HistoryText.Write(history, HistoryFormat.JepsenLog));
        Assert.Contains("'Ann: add item 2' would be read as", error.Message);
    }

    [Fact]
    public void Write_ATotalThatLooksLikeAnEcho_IsKeptByJsonAndRefusedByEdn()
    {
        var history = History.Of(Operation.Of("0", "add", key: null, input: 1, output: 1, from: 0, to: 1));

        AssertReadsBack(history, HistoryFormat.JsonLines);
        Assert.Throws<ArgumentException>(() => HistoryText.Write(history, HistoryFormat.Edn));
    }

    [Fact]
    public void Write_NoOperations_ReadsBack() => AssertReadsBack(History.Of(), HistoryFormat.JsonLines);

    private static void AssertReadsBack(History history, HistoryFormat format)
    {
        var file = System.Text.Encoding.UTF8.GetBytes(HistoryText.Write(history, format));

        var read = HistoryText.Parse(System.Text.Encoding.UTF8.GetString(file));

        Assert.Equal(history.Operations.Select(Comparable), read.Operations.Select(Comparable));

        Operation Comparable(Operation operation) => format == HistoryFormat.JepsenLog
            ? operation with { Line = 0, InvokedAt = TimeSpan.Zero, ReturnedAt = null }
            : operation with { Line = 0 };
    }

    private static History Generate(Random random, string[] names, HistoryFormat format)
    {
        return History.Of(Enumerable.Range(0, random.Next(1, 4)).Select(NewOperation).ToList());

        Operation NewOperation(int index)
        {
            var outcome = Pick(Enum.GetValues<Outcome>());
            var key = format == HistoryFormat.JepsenLog || random.Next(2) == 0 ? null : Pick(names);
            var input = Value(depth: 0);
            var output = outcome == Outcome.Ok ? Pick([input, Value(depth: 0)]) : null;
            return Operation.Of(Pick(names), Pick(names), key, input, output, 2 * index, (2 * index) + 1, outcome);
        }

        object? Value(int depth) => random.Next(depth < 2 ? 6 : 4) switch
        {
            4 => Enumerable.Range(0, random.Next(4)).Select(_ => Value(depth + 1)).ToList(),
            5 => new Dictionary<string, object?> { [Pick(names)] = Value(depth + 1) },
            _ => Pick(Atoms),
        };

        T Pick<T>(T[] items) => items[random.Next(items.Length)];
    }
}
