using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories.Formats;

public sealed class LookalikeKeysTests
{
    private const string Json = """
        {"process":0,"type":"invoke","f":"write","key":FIRST,"value":7}
        {"process":0,"type":"ok","f":"write","key":FIRST,"value":7}
        {"process":0,"type":"invoke","f":"read","key":SECOND}
        {"process":0,"type":"ok","f":"read","key":SECOND,"value":null}
        """;

    private const string Edn = """
        {:process 0 :type :invoke :f :write :key FIRST :value 7}
        {:process 0 :type :ok :f :write :value 7}
        {:process 0 :type :invoke :f :read :key SECOND}
        {:process 0 :type :ok :f :read :value nil}
        """;

    private const string Independent = """
        0 :invoke :write [FIRST 7]
        0 :ok :write [FIRST 7]
        0 :invoke :read [SECOND nil]
        0 :ok :read [SECOND nil]
        """;

    [Theory]
    [InlineData("1", "\"1\"", true)]
    [InlineData("\"1\"", "1", true)]
    [InlineData("true", "\"true\"", true)]
    [InlineData("1", "1.0", false)]
    [InlineData("\"1\"", "\"1\"", false)]
    public void Parse_WriteAndThenEmptyRead_IsValidOnlyIfTheKeysDiffer(string first, string second, bool differ)
    {
        foreach (var format in new[] { Json, Edn, Independent })
        {
            var history = HistoryText.Parse(format.Replace("FIRST", first).Replace("SECOND", second));

            Assert.Equal(differ, Linearizability.Check(history, new RegisterModel()).IsSatisfied);
        }
    }

    [Fact]
    public void Parse_QuotedNameIsTakenToo_KeepsAllThreeKeysApart()
    {
        var history = HistoryText.Parse("""
            {:process 0 :type :invoke :f :read :key "1"}
            {:process 1 :type :invoke :f :read :key 1}
            {:process 2 :type :invoke :f :read :key "\"1\""}
            """);

        Assert.Distinct(history.Operations.Select(read => read.Key));
    }
}
