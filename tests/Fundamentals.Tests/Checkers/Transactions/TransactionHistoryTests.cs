using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Transactions;

namespace Fundamentals.Tests.Transactions;

public sealed class TransactionHistoryTests
{
    private const string Invoke = "{:process 0 :type :invoke :value [[:append :x 1] [:r :x nil]]}\n";

    private const string Canonical = """
        {"index":0,"process":0,"type":"invoke","f":"txn","value":[["append","x",1],["r","x",null]]}
        {"index":1,"process":0,"type":"ok","f":"txn","value":[["append","x",1],["r","x",[1]]]}

        """;

    private const string Jepsen = """
        ; a comment
        [#jepsen.history.Op{:value [[:append :x 1N] [:r :x nil]], :f :txn, :process 0, :type :invoke, :time 7}
         {:value [:isolated {"n1" #{"n2"}}], :process :nemesis, :type :info, :f :start}
         {:process 0, :type :ok, :debug {:at #inst "2020", :text "}\"\u00e9", :char \}, :rate ##Inf},
          :value ([:append :x 1] [:r :x (1)]), :time 9}]
        """;

    [Theory]
    [InlineData(Canonical)]
    [InlineData(Jepsen)]
    [InlineData(Invoke + "{:process 0 :type :ok :value [[:append :x 1] [:r :x [1]]]}")]
    [InlineData("{:process 0 :type :invoke}\r{:process 0 :type :ok :value [[:append :x 1] [:r :x [1]]]}")]
    [InlineData("\uFEFF[ // first\r\n{ \"process\" : \"0\", \"type\": \":invoke\", \"value\": [[\":append\", \"x\", 1.0], [\":r\", \"x\", null]] },\r\n"
        + "{\"process\":0,\"type\":\"OK\",\"error\":{\"a\":[true,1.5]},\"value\":[[\"append\",\"\\u0078\",1],[\"read\",\"x\",[\"1\"]]]},]")]
    public void Parse_AnyDialect_GivesTheSameHistory(string text) =>
        Assert.Equal(Canonical, TransactionHistory.Parse(text).ToJsonLines());

    [Theory]
    [InlineData(" \n", "h: is empty.")]
    [InlineData("0 :invoke :txn [[:r 1 nil]]", "h:1:1: has '0' where an event should begin")]
    [InlineData("\0\0\0", "h:1:1: contains a control character")]
    [InlineData("[" + Invoke, "h:1:1: has a [ that is never closed.")]
    [InlineData(Invoke + "{:process 0 :type :ok :value [[:app", "h:2:1: has a { that is never closed; the file may be truncated.")]
    [InlineData("{:process 0 :value [[:r :x nil]}", "h:1:32: has a } where a ] should be.")]
    [InlineData("{:process 0 :type}", "h:1:18: has a field with no value.")]
    [InlineData("{:process 0 :process 1}", "h:1:13: has the field 'process' twice.")]
    [InlineData("{:process 0 :f :txn :f :txn}", "h:1:21: has the field 'f' twice.")]
    [InlineData("{\"process\" 0}", "h:1:2: has no colon after \"process\".")]
    [InlineData("{:type :invoke}", "h:1:1: has no 'process'")]
    [InlineData("{:process nil :type :invoke}", "h:1:1: the process is nil; expected a 64-bit integer")]
    [InlineData("#_" + Invoke, "h:1:1: has a #_, which is not supported here")]
    [InlineData("{:process 0 :type :done}", "h:1:1: the type is 'done'; expected invoke, ok, fail or info.")]
    [InlineData("{:process 0 :type :invoke :f :write :value 1}", "h:1:1: the value is not a list of steps")]
    [InlineData("{:process 0 :type :invoke :txn []} {:process 0 :type :ok :txn []}", "h:1:36: has no 'value'")]
    [InlineData("{:process 0 :type :invoke :value [[:w :x 1]]}", "h:1:1: writes a register, as in Elle's rw-register workload")]
    [InlineData("{:process 0 :type :invoke :value [[:r :x 3]]}", "h:1:1: reads the single value '3' instead of a list")]
    [InlineData("{:process 0 :type :invoke :value [[:r :x #{1}]]}", "h:1:1: the result of a read is a set")]
    [InlineData("{:process 0 :type :invoke :value [[:add :x 1]]}", "h:1:1: has a step that begins with 'add'")]
    [InlineData("{:process 0 :type :invoke :value [[:append :x]]}", "h:1:1: the appended value is missing")]
    [InlineData("{:process 0 :type :invoke :value [[:append :x 1.5]]}", "h:1:1: the appended value is '1.5'")]
    [InlineData("{:process 0 :type :invoke :value [[:append :x 1 2]]}", "h:1:1: has a step with more than three parts")]
    [InlineData("{:process 0 :type :invoke :value [[:append :x \"\uFFFD\"]]}", "h:1:1: is not valid UTF-8")]
    [InlineData("{:process 0 :type :ok :value []}", "h:1: process 0 ends a transaction without a matching invoke.")]
    [InlineData(Invoke + Invoke, "h:2: process 0 begins a transaction while T1 (line 1) is still running")]
    [InlineData(Invoke + "{:process 0 :type :fail}\r\n" + Invoke, "h:3: T2 appends 1 to x, which T1 (line 1) already did.")]
    [InlineData(Invoke + "{:process 0 :type :ok :value []}", "h:2: the completion of T1 (line 1) does not match its invoke: it has 0 steps")]
    [InlineData(Invoke + "{:process 0 :type :ok :value [[:append :x 2] [:r :x [2]]]}", "h:2: the completion of T1 (line 1) does not match its invoke: step 1 differs")]
    [InlineData("{:process 0 :type :invoke :time 0}\n{:process 0 :type :fail :time 9000000}\n{:process 1 :type :invoke :time 0}", "h:3: comes after line 2, and its time is 9 ms earlier.")]
    public void Parse_BadInput_SaysWhatAndWhere(string text, string message) =>
        Assert.StartsWith(message, Assert.Throws<HistoryFormatException>(() => TransactionHistory.Parse(text, "h")).Message);

    [Fact]
    public void Parse_RandomlyDamagedText_ThrowsOnlyFormatErrors()
    {
        var random = new RandomStream(1, "damage");
        var errors = Enumerable.Range(0, Sweep.Of(10_000)).Select(attempt =>
        {
            var text = random.Pick([Canonical, Jepsen]);
            var at = random.Next(text.Length - 3);
            var damaged = text.Remove(at, random.Next(4)).Insert(at, random.Pick(["", "[", "]", "[]", "{", "}", "\"", "\\", "#", " nil "]));
            return Record.Exception(() => IsolationChecker.Check(TransactionHistory.Parse(damaged)).ToString());
        });

        Assert.Equal([typeof(HistoryFormatException)], errors.OfType<Exception>().Select(error => error.GetType()).Distinct());
    }

    [Fact]
    public void Check_KeysThatOnlyLookAlike_AreDifferentLists()
    {
        var recorder = new TransactionRecorder();
        recorder.Begin().Append(1, 7).Commit();
        recorder.Begin().Read("1").Read(1, "7").Commit();

        var parsed = TransactionHistory.Parse(recorder.History.ToJsonLines());

        Assert.Empty(IsolationChecker.Check(recorder.History).Anomalies);
        Assert.Empty(IsolationChecker.Check(parsed).Anomalies);
    }

    [Fact]
    public void ToJsonLines_RecordedHistory_ReadsBackTheSame()
    {
        var recorder = new TransactionRecorder();
        recorder.Begin("Ann").Append("\"cart\"\n", "tea").Append(1, -2).Commit();
        recorder.Begin("Ann").Read("\"cart\"\n", new List<string> { "tea" }).Read(1, new[] { -2 }).Read("y").Commit();
        recorder.Begin().Append(1, 3).Abort();
        recorder.Begin().Append(1, 4).Unknown();
        recorder.Begin().Append(1, 5);
        var text = recorder.History.ToJsonLines();

        var parsed = TransactionHistory.Parse(text);

        Assert.Equal(text, parsed.ToJsonLines());
        Assert.Equal("5 transactions (2 committed, 1 aborted, 2 unknown)", parsed.ToString());
        Assert.Contains("""
            "process":"Ann","type":"ok","name":"Ann #2","f":"txn","value":[["r","\"cart\"\n",["tea"]],["r",1,[-2]],["r","y",[]]]}
            """, text);
    }

    [Fact]
    public void Recorder_ManyThreadsUnderOneLock_RecordsAStrictSerializableHistory()
    {
        var (recorder, list) = (new TransactionRecorder(), new List<int>());

        Parallel.For(0, 200, value =>
        {
            var transaction = recorder.Begin();
            lock (list)
            {
                transaction.Read("x", list).Append("x", value);
                list.Add(value);
            }

            transaction.Commit();
        });

        Assert.Equal((200, true), (recorder.History.CommittedCount, IsolationChecker.Check(recorder.History).IsSatisfied));
    }

    [Fact]
    public void Recorder_Misused_SaysHow()
    {
        var recorder = new TransactionRecorder();
        var transaction = recorder.Begin("Ann");

        Assert.StartsWith("Keys and values must be integers or strings", Assert.Throws<ArgumentException>(() => transaction.Append("x", 1.5)).Message);
        Assert.Throws<ArgumentException>(() => recorder.Begin("nemesis"));
        transaction.Commit();
        Assert.StartsWith("Ann has already ended.", Assert.Throws<InvalidOperationException>(transaction.Abort).Message);
    }
}
