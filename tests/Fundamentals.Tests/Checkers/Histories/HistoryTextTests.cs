using CsCheck;
using Fundamentals.Histories;
using Fundamentals.Tests.Checkers;

namespace Fundamentals.Tests.Histories;

public sealed class HistoryTextTests
{
    [Fact]
    public void Parse_JepsenLog_PairsRequestsAndAnswers()
    {
        var history = HistoryText.Parse("""
            INFO  jepsen.util - 4	:invoke	:read	nil
            INFO  jepsen.util - 1	:invoke	:write	1
            INFO  jepsen.core - Worker 3 starting
            INFO  jepsen.util - 4	:ok	:read	nil
            INFO  jepsen.util - 2	:invoke	:cas	[2 4]
            INFO  jepsen.util - 1	:info	:write	:timed-out
            INFO  jepsen.util - 2	:fail	:cas	[2 4]
            INFO  jepsen.util - 3	:invoke	:read	nil
            INFO  jepsen.util - 3	:fail	:read	:timed-out
            INFO  jepsen.util - 5	:invoke	:cas	[1 2]
            """);

        Assert.Equal(
            ["4: read → nil", "1: write 1 → ?", "2: cas [2 4] → false", "3: read failed", "5: cas [1 2] → ?"],
            history.Operations.Select(operation => operation.ToString()));
        Assert.Equal([2, Operation.Never, 5, 7, Operation.Never], history.Operations.Select(operation => operation.Return));
        Assert.Equal([1, 2, 5, 8, 10], history.Operations.Select(operation => operation.Line));
        Assert.False(history.HasTimes);
        Assert.True(history.Operations[0].Precedes(history.Operations[2]));
        Assert.False(history.Operations[1].Precedes(history.Operations[4]));
    }

    [Theory]
    [InlineData("""
        INFO  jepsen.util - :nemesis	:info	:start	nil
        INFO  jepsen.util - 0	:invoke	:write	1
        INFO  jepsen.util - :nemesis	:info	:start	[:isolated {"n1" #{"n2"}}]
        INFO  jepsen.util - nemesis	:info	:stop	nil
        INFO  jepsen.util - :nemesis	:info	:stop
        INFO  jepsen.util - 0	:ok	:write	1
        """)]
    [InlineData("""
        {:process :nemesis, :type :info, :f :start, :value nil, :time 1}
        {:process 0, :type :invoke, :f :write, :value 1, :time 2}
        {:type :info, :f :start, :process :nemesis, :time 3, :value [:isolated {"n1" #{"n2"}}]}
        {:process "nemesis", :type :info, :f :stop, :value nil, :time 4}
        {:process 0, :type :ok, :f :write, :value 1, :time 5}
        """)]
    public void Parse_JepsenWithANemesis_SkipsIt(string text)
    {
        var write = Assert.Single(HistoryText.Parse(text).Operations);

        Assert.Equal(("0", Outcome.Ok, 0, 1), (write.Process, write.Outcome, write.Invoke, write.Return));
    }

    [Fact]
    public void Parse_JsonWithANemesis_SkipsIt() => Assert.Equal(["0: read → ?"], Shown("""
        {"process":"nemesis","type":"info","f":"start","value":{"n1":["n2"]}}
        {"process":0,"type":"invoke","f":"read"}
        {"process":"nemesis","type":"info","f":"start","value":"cut"}
        """));

    [Fact]
    public void Parse_JsonLinesOfAClientCalledNemesis_AreEvents() =>
        Assert.Equal("nemesis", Assert.Single(HistoryText.Parse("""{"process":"nemesis","type":"invoke","f":"read"}""").Operations).Process);

    [Fact]
    public void Parse_Edn_ReadsKeysValuesAndTimes()
    {
        var history = HistoryText.Parse("""
            {:process 0, :type :invoke, :f :append, :key "x", :value "a \"b\"\n", :time 1000}
            {:process 0 :type :ok :f :append :key "x" :value "a \"b\"\n" :time 2500000 :extra {:node "n1", :list (1 2)}}
            {:process 1, :type :invoke, :f :cas, :key 7, :value [1 -2.5], :time 3e6}
            {:process 1, :type :fail, :f :cas, :key 7, :value [1 -2.5], :error :connection-refused, :time 4000000}
            """);

        Assert.Equal(("x", "a \"b\"\n", Outcome.Ok), (history.Operations[0].Key, history.Operations[0].Input, history.Operations[0].Outcome));
        Assert.Equal((TimeSpan.FromMicroseconds(1), TimeSpan.FromMilliseconds(2.5)), (history.Operations[0].InvokedAt, history.Operations[0].ReturnedAt));
        Assert.Equal(("7", new ValueList(1, -2.5), Outcome.Failed), (history.Operations[1].Key, history.Operations[1].Input, history.Operations[1].Outcome));
        Assert.True(history.HasTimes);
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    [InlineData("\r")]
    public void Parse_EdnInOneVectorOverManyLines_ReadsItsEvents(string lineBreak)
    {
        var history = HistoryText.Parse("\uFEFF" + """
            ; two clients
            [{:process 0, :type :invoke, :f :cas, :value [1 2]}
             {:process 0, :type :fail,
              :f :cas, :value [1 2]}
             #jepsen.history.Op{:index 2, :time 5, :process 1, :type :invoke, :f :read, :value nil}
             {:process 1, :type :ok, :f :read, :value nil}]
            """.ReplaceLineEndings(lineBreak));

        Assert.Equal(["0: cas [1 2] failed", "1: read → nil"], history.Operations.Select(operation => operation.ToString()));
        Assert.Equal([2, 5], history.Operations.Select(operation => operation.Line));
        Assert.False(history.HasTimes);
    }

    [Fact]
    public void Parse_JepsensHistoryTxt_ReadsItsColumns() => Assert.Equal(["0: read failed", "1: cas [1 2] failed", "1: write 3"], Shown("""
        :nemesis	:info	:start	nil
        0	:invoke	:read	nil
        0	:fail	:read	nil	:timed out: no leader
        1	:invoke	:cas	[1 2]
        1	:fail	:cas	[1 2]
        1	:invoke	:write	3
        1	:ok	:write	3
        """));

    [Theory]
    [InlineData("[{\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"value\":7},\n {\"process\":1,\"type\":\"ok\",\"f\":\"write\"}]")]
    [InlineData("{\n  \"process\": 1,\n  \"type\": \"invoke\",\n  \"f\": \"write\",\n  \"value\": 7\n}\n{ \"process\": 1, \"type\": \"ok\", \"f\": \"write\" }")]
    [InlineData("{\"Process\":1,\"Type\":\"Invoke\",\"F\":\"write\",\"Value\":7,\"_node\":\"n1\"}\n{\"Process\":1,\"Type\":\"Ok\",\"F\":\"write\",\"Value\":null}")]
    public void Parse_JsonAsSerializersWriteIt_ReadsItsEvents(string text) => Assert.Equal(["1: write 7"], Shown(text));

    [Fact]
    public void Parse_ValuesThatMeanTheSame_AreEqual()
    {
        var history = HistoryText.Parse("""
            {"process":1,"type":"invoke","f":"write","value":{"a":1,"b":[18446744073709551615]}}
            {"process":1,"type":"ok","f":"write"}
            {"process":1,"type":"invoke","f":"read"}
            {"process":1,"type":"ok","f":"read","value":{"b":[18446744073709551615],"a":1.0}}
            {"process":1,"type":"invoke","f":"read"}
            {"process":1,"type":"ok","f":"read","value":{"b":[18446744073709551614],"a":1}}
            """);

        Assert.Equal(history.Operations[0].Input, history.Operations[1].Output);
        Assert.NotEqual(history.Operations[0].Input, history.Operations[2].Output);
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("()")]
    [InlineData("; nobody came")]
    [InlineData("{:process :nemesis, :type :info, :f :start}")]
    [InlineData(":nemesis\t:info\t:start\tnil")]
    [InlineData("INFO  jepsen.util - :nemesis\t:info\t:start\tnil")]
    public void Parse_NoClientDidAnything_HasNoOperations(string text) => Assert.Empty(HistoryText.Parse(text).Operations);

    [Theory]
    [InlineData("{:process 0, :type :%, :f :cas, :value [1 2]}", null, "cas [1 2] failed")]
    [InlineData("{:process 0, :type :%, :f :cas, :value [1 2]}", true, "cas [1 2] → false")]
    [InlineData("{:process 0, :type :%, :f :cas, :value [1 2], :error :timeout}", true, "cas [1 2] failed")]
    [InlineData("{\"process\":0,\"type\":\"%\",\"f\":\"cas\",\"value\":[1,2]}", null, "cas [1 2] failed")]
    [InlineData("{\"process\":0,\"type\":\"%\",\"f\":\"cas\",\"value\":[1,2]}", true, "cas [1 2] → false")]
    [InlineData("0\t:%\t:cas\t[1 2]", null, "cas [1 2] failed")]
    [InlineData("0\t:%\t:cas\t[1 2]", true, "cas [1 2] → false")]
    [InlineData("INFO  jepsen.util - 0\t:%\t:cas\t[1 2]", null, "cas [1 2] → false")]
    [InlineData("INFO  jepsen.util - 0\t:%\t:cas\t[1 2]\t:not-found", null, "cas [1 2] failed")]
    [InlineData("INFO  jepsen.util - 0\t:%\t:cas\t[1 2]", false, "cas [1 2] failed")]
    public void Parse_FailedCas_IsAnAnswerOnlyWhereThatIsMeant(string line, bool? isAnswer, string operation)
    {
        var history = HistoryText.Parse($"{line.Replace("%", "invoke", StringComparison.Ordinal)}\n{line.Replace("%", "fail", StringComparison.Ordinal)}", failedCasIsAnswer: isAnswer);

        Assert.Equal($"0: {operation}", Assert.Single(history.Operations).ToString());
    }

    [Fact]
    public void Parse_JepsensIndependentKeys_AreKeys() => Assert.Equal(["0: write 0 3", "1: read :x → nil", "0: cas 0 [3 4]", "0: read 0 → ?"], Shown("""
        {:type :invoke, :f :write, :value [0 3], :process 0}
        {:type :invoke, :f :read, :value [:x nil], :process 1}
        {:type :ok, :f :write, :value [0 3], :process 0}
        {:type :ok, :f :read, :value #jepsen.independent.Tuple [:x nil], :process 1}
        {:type :invoke, :f :cas, :value [0 [3 4]], :process 0}
        {:type :ok, :f :cas, :value [0 [3 4]], :process 0}
        {:type :invoke, :f :read, :value [0 nil], :process 0}
        {:type :info, :f :read, :value [:timeout "n1"], :process 0}
        """));

    [Fact]
    public void Parse_RegisterOfPairs_HasNoKeys() => Assert.Equal(["0: write [0 3]", "0: cas [[0 3] [0 4]]", "0: read → [0 4]"], Shown("""
        {:type :invoke, :f :write, :value [0 3], :process 0}
        {:type :ok, :f :write, :value [0 3], :process 0}
        {:type :invoke, :f :cas, :value [[0 3] [0 4]], :process 0}
        {:type :ok, :f :cas, :value [[0 3] [0 4]], :process 0}
        {:type :invoke, :f :read, :value nil, :process 0}
        {:type :ok, :f :read, :value [0 4], :process 0}
        """));

    [Theory]
    [InlineData(5, 5, "0: add 5")]
    [InlineData(5, 10, "0: add 5 → 10")]
    public void Parse_EdnWhereAddsRepeatWhatWasGiven_TakesNoneForTheSum(int first, int second, string operation) => Assert.Equal(operation, Shown($$"""
        {:type :invoke, :f :add, :value 5, :process 0}
        {:type :ok, :f :add, :value {{first}}, :process 0}
        {:type :invoke, :f :add, :value 5, :process 0}
        {:type :ok, :f :add, :value {{second}}, :process 0}
        """)[1]);

    [Theory]
    [InlineData("", "f: is empty. A history is JSON lines, {\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}, or Jepsen's history.edn or history.txt.")]
    [InlineData("\nhello", "f:2: is not a history event. A history is JSON lines, {\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}, or Jepsen's history.edn or history.txt.")]
    [InlineData("INFO nothing", "f:1: is not a history event. A history is JSON lines, {\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}, or Jepsen's history.edn or history.txt.")]
    [InlineData("INFO [2017-03-30 15:28:17,423] jepsen worker 2 - jepsen.util 2  :invoke :read nil", "f:1: is a line of jepsen.log, whose events may be out of order. Use the history.edn in the same folder.")]
    [InlineData("\n\n{\"process\":\"a\"}", "f:3: has no 'type'; an event has process, type (invoke, ok, fail, info), f, and where they apply key, value and time (in ns).")]
    [InlineData("{\"process\":1,\"type\":\"begin\",\"f\":\"read\"}", "f:1: the type is 'begin'; expected invoke, ok, fail or info.")]
    [InlineData("{\"process\":1,\"type\":\"ok\",\"f\":\"read\"}", "f:1: process 1 ends read without a matching invoke.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"time\":-2}", "f:1: the time is -2; expected nanoseconds since the start, from 0.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":1,\"type\":\"invoke\",\"f\":\"write\"}", "f:2: process 1 begins write while its read (line 1) is still running; a process runs one operation at a time.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":1,\"type\":\"ok\",\"f\":\"write\"}", "f:2: process 1 ends write, but its pending operation (line 1) is read.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":\"x\"}\n{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":\"y\"}", "f:2: process 1 ends read on key y, but its pending operation (line 1) is on x.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"time\":5000}\n{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"time\":4000}", "f:2: process 1 ends read at 0.004 ms, before it began at 0.005 ms.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":\"\\ud83d\"}", "f:1: contains invalid Unicode: an unpaired surrogate.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"id\":\"x\",\"value\":1}", "f:1: has the field 'id', which is not recognized. An event has process, type, f, key, value and time; prefix your own fields with _.")]
    [InlineData("{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}\n\nx", "f:3:1: is not JSON: 'x' is an invalid start of a value.")]
    [InlineData("{\"process\":1} 7", "f:1: has no 'type'; an event has process, type (invoke, ok, fail, info), f, and where they apply key, value and time (in ns).")]
    [InlineData("[\"process\"]", "f:1: is not a JSON object; each event must be an object.")]
    [InlineData("{:process 0, :type :invoke, :f :read", "f:1:1: has a { that is never closed.")]
    [InlineData("{:process 0, :type :invoke, :f :read} x", "f: has \"x\" among its events; each is a map such as {:process 0, :type :invoke, :f :read, :value nil}.")]
    [InlineData("[{:process 0, :type :invoke, :f :read}\n {:process 0, 7 :invoke}]", "f:2:2: has no 'type'; an event has process, type (invoke, ok, fail, info), f, and where they apply key, value and time (in ns).")]
    [InlineData("INFO  jepsen.util - 4 :begin :read nil", "f:1:21: has '4 :begin :read nil'; expected PROCESS :invoke|:ok|:fail|:info :ACTION VALUE.")]
    [InlineData("4\t:invoke\t:read\tnil\n4\t:ok\t:read\t(1", "f:2:13: has a ( that is never closed.")]
    [InlineData("{:type :invoke, :f :write, :value 3, :process 0}\n{:type :invoke, :f :read, :value [0 nil], :process 1}", "f:1: the write is given 3, and the read of line 2 a key, [0 nil]; give all values as [key value], or none.")]
    [InlineData("{:type :invoke, :f :read, :value [0 nil], :process 1}\n{:type :ok, :f :read, :value 3, :process 1}", "f:2: the read answers 3; expected [key value], as in its request.")]
    public void Parse_BadInput_NamesFileAndLine(string text, string message) =>
        Assert.Equal(message, Assert.Throws<HistoryFormatException>(() => HistoryText.Parse(text, "f")).Message);

    [Theory]
    [InlineData(HistoryFormat.JsonLines)]
    [InlineData(HistoryFormat.Edn)]
    public void Write_AnyHistory_ReadsBackTheSame(HistoryFormat format) => Gen.Int[0, 4].SelectMany(model => SmallHistory.Any(Subject.Of(new[] { "cas-register", "kv", "set", "queue", "fenced-lock" }[model]))).Sample(history =>
    {
        var text = HistoryText.Write(history, format);
        var back = HistoryText.Parse(text);
        Assert.Equal(text, HistoryText.Write(back, format));
        Assert.Equal(history.Operations.Select(Plain), back.Operations.Select(Plain));
    });

    [Fact]
    public void Write_JepsenLog_ReadsBackTheSame()
    {
        const string Text = "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 1\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]\nINFO  jepsen.util - 1\t:ok\t:write\t1\n";

        Assert.Equal(Text, HistoryText.Write(HistoryText.Parse(Text), HistoryFormat.JepsenLog));
    }

    [Fact]
    public void Write_JepsenLogWithKeys_IsRefused()
    {
        var history = History.Of(Operation.Write("a", "x", 1, 0, 1));

        Assert.StartsWith("Jepsen's log has no keys, and the write of a is on key x. Write EDN or JSON lines.", Assert.Throws<ArgumentException>(() => HistoryText.Write(history, HistoryFormat.JepsenLog)).Message, StringComparison.Ordinal);
    }

    private static IReadOnlyList<string> Shown(string text) => [.. HistoryText.Parse(text).Operations.Select(operation => operation.ToString())];

    private static object Plain(Operation operation) => operation with { Line = 0, Output = operation.Outcome == Outcome.Ok ? operation.Output : null };
}
