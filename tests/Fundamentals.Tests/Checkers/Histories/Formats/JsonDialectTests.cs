using System.Text.Json;
using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories.Formats;

public sealed class JsonDialectTests
{
    private static readonly string[] ExtraFields = ["node", "error", "exception", "final?", "debug", "id"];
    private static readonly string[] Completions = ["ok", "ok", "ok", "fail", "info"];

    private static readonly (string Action, object? Argument)[] Requests =
        [("read", null), ("add", 2), ("add", 3), ("write", "é\""), ("cas", new[] { 1, 2 }), ("dequeue", null)];

    [Fact]
    public void Parse_SameJepsenEventsAsJsonAndEdn_GivesTheSameOperations()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var events = JepsenEvents(new Random(seed));
            var lines = events.Select(item => JsonSerializer.Serialize(item));
            var json = seed % 2 == 0 ? string.Join('\n', lines) : $"[{string.Join(",\n", lines)}]";
            var edn = string.Join('\n', events.Select(item => $"{{{string.Join(", ", item.Select(EdnField))}}}"));

            Assert.Equal<Operation>(
                HistoryText.Parse(edn, failedCasIsAnswer: seed % 3 == 0).Operations,
                HistoryText.Parse(json, failedCasIsAnswer: seed % 3 == 0).Operations);
        }
    }

    [Theory]
    [InlineData("""{"process":0,"type":"invoke","f":"write","value":1,"value":2}""")]
    [InlineData("""{"process":0,"type":"invoke","f":"write","value":1,":Value":2}""")]
    [InlineData("""{"process":0,"type":"invoke","f":"write","value":{"books":1,"books":2}}""")]
    [InlineData("{:process 0 :type :invoke :f :write :value 1 :value 2}")]
    [InlineData("0 :invoke :write {nil 1, nil 2}")]
    public void Parse_RepeatedField_IsRefused(string text) =>
        Assert.EndsWith("twice.", Assert.Throws<HistoryFormatException>(() => HistoryText.Parse(text)).Message);

    [Theory]
    [InlineData("""{":process":0,":type":":invoke",":f":":read"}""")]
    [InlineData("""{"process":0,"type":"invoke","f":"read","node":"n1","final?":true}""")]
    [InlineData("""{"process":0,"type":"invoke","f":"read"} {"process":0,"type":"info","f":"read","cause":1}""")]
    [InlineData("""/* exported */ {"process":0,"type":"invoke","f":"read"}""")]
    public void Parse_JepsenWithoutIndexes_IsAccepted(string text) =>
        Assert.Equal("0: read → ?", Assert.Single(HistoryText.Parse(text).Operations).ToString());

    [Theory]
    [InlineData("""{"process":0,"type":"ok","f":"read","result":1,"index":1}""")]
    [InlineData("""{"process":0,"type":"ok","f":"read","result":1,"value":null}""")]
    public void Parse_MisnamedValue_IsRejected(string text) => Assert.StartsWith(
        "has the field 'result'",
        Assert.Throws<HistoryFormatException>(() => HistoryText.Parse(text)).Problem,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("ok", null)]
    [InlineData("fail", 1L)]
    public void Parse_AddsWithoutJepsenMarkers_AreEchoesOnlyIfAReadFollows(string readOutcome, long? total)
    {
        var history = HistoryText.Parse($$"""
            {"process":0,"type":"invoke","f":"add","value":1} {"process":0,"type":"ok","f":"add","value":1}
            {"process":0,"type":"invoke","f":"add","value":1} {"process":0,"type":"ok","f":"add","value":1}
            {"process":0,"type":"invoke","f":"read"} {"process":0,"type":"{{readOutcome}}","f":"read","value":2}
            """);

        Assert.Equal(total, history.Operations[1].Output);
    }

    private static string EdnField(KeyValuePair<string, object?> field) =>
        field is { Key: "process" or "type" or "f", Value: string keyword }
            ? $":{field.Key} :{keyword}"
            : $":{field.Key} {(field.Value is null ? "nil" : EdnHistory.Write(ValueList.Normalize(field.Value)))}";

    private static List<Dictionary<string, object?>> JepsenEvents(Random random)
    {
        var events = new List<Dictionary<string, object?>>();
        var hasKeys = random.Next(2) == 0;
        for (var process = 0; process < 6; process++)
        {
            var (action, argument) = Requests[random.Next(Requests.Length)];
            Add(process, "invoke", action, WithKey(argument));
            if (random.Next(4) == 0)
                Add("nemesis", random.Next(2) == 0 ? "info" : "invoke", "start", "partition");
            Add(process, Completions[random.Next(Completions.Length)], action, WithKey(argument ?? random.Next(5)));
        }

        return events;

        object? WithKey(object? value) => hasKeys ? new[] { 7, value } : value;

        void Add(object process, string type, string action, object? value) => events.Add(new(StringComparer.Ordinal)
        {
            ["index"] = events.Count,
            ["time"] = events.Count * 1000,
            ["process"] = process,
            ["type"] = type,
            ["f"] = action,
            ["value"] = value,
            [ExtraFields[random.Next(ExtraFields.Length)]] = "n1",
        });
    }
}
