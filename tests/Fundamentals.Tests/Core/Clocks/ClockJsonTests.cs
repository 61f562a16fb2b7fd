using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Clocks;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Clocks;

public sealed partial class ClockJsonTests
{
    private static readonly string[] Nodes = ["Paris", "paris", "São \"Paulo\"", "$id", "Node"];

    private static readonly JsonSerializerOptions[] Settings =
    [
        JsonSerializerOptions.Default,
        JsonSerializerOptions.Web,
        JsonSerializerOptions.Strict,
        new()
        {
            PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
            DictionaryKeyPolicy = JsonNamingPolicy.SnakeCaseLower,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        },
        new() { NumberHandling = JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString },
        GeneratedJson.Default.Options,
    ];

    [Fact]
    public void RoundTrip_ClocksAfterRandomEvents_AreEqual()
    {
        for (var seed = 1UL; seed <= 100; seed++)
        {
            var sent = Draw(new RandomStream(seed, "clocks"));

            Assert.All(Settings, options => Assert.Equal(sent, RoundTrip(sent, options)));
        }
    }

    [Fact]
    public void RoundTrip_DefaultTimestamps_AreEqual()
    {
        Assert.Equal(default, RoundTrip(default(LamportTimestamp), JsonSerializerOptions.Web));
        Assert.Equal(default, RoundTrip(default(HybridTimestamp), JsonSerializerOptions.Web));
    }

    [Fact]
    public void Serialize_VectorAndTimestamp_AreReadable()
    {
        var message = new { Seen = VectorClock.Of(("Paris", 2)), At = new LamportTimestamp(5, "Paris") };

        var json = JsonSerializer.Serialize(message, JsonSerializerOptions.Web);

        Assert.Equal("""{"seen":{"Paris":2},"at":{"counter":5,"node":"Paris"}}""", json);
    }

    [Theory]
    [InlineData(typeof(LamportTimestamp), """{"Node":"a"}""")]
    [InlineData(typeof(LamportTimestamp), """{"Counter":5,"Node":null}""")]
    [InlineData(typeof(LamportTimestamp), "null")]
    [InlineData(typeof(HybridTimestamp), """{"Physical":"noon","Logical":0,"Node":"a"}""")]
    [InlineData(typeof(VectorClock), """{"Nodes":["a","b"]}""")]
    [InlineData(typeof(VectorClock), """{"a":1,"a":2}""")]
    [InlineData(typeof(VersionVector), """{"a":-1}""")]
    [InlineData(typeof(VersionVector), "[]")]
    [InlineData(typeof(VersionVector), """{"a":"99999999999999999999"}""")]
    [InlineData(typeof(Dot), "{}")]
    [InlineData(typeof(Dot), """{"Node":"a","Counter":-1}""")]
    [InlineData(typeof(Dot), """{"Node":"a","Counter":1,"Counter":2}""")]
    [InlineData(typeof(DottedVersionVector), """{"Dot":{"Node":"a","Counter":1},"Context":{"a":1}}""")]
    [InlineData(typeof(DottedVersionVector), """{"Dot":{"Node":"a","Counter":1},"Context":null}""")]
    [InlineData(typeof(LamportClock), "{}")]
    [InlineData(typeof(LamportClock), """{"Timestamp":{"Counter":0,"Node":null}}""")]
    [InlineData(typeof(HybridLogicalClock), "{}")]
    [InlineData(typeof(Siblings<string>), "{}")]
    [InlineData(typeof(Siblings<string>), """{"Context":{}}""")]
    [InlineData(typeof(Siblings<string>), """{"Context":{},"Versions":[{}]}""")]
    [InlineData(typeof(Siblings<string>), """{"Context":{},"Versions":[{"Dot":{"Node":"a","Counter":1}}]}""")]
    public void Deserialize_InvalidJson_ThrowsAJsonException(Type type, string json) => Assert.All(
        Settings, options => Assert.Throws<JsonException>(() => JsonSerializer.Deserialize(json, type, options)));

    [Fact]
    public void Deserialize_QuotedNumber_FollowsTheOptions()
    {
        const string Json = """{"counter":"5","node":"Paris"}""";

        Assert.Equal(new(5, "Paris"), JsonSerializer.Deserialize<LamportTimestamp>(Json, JsonSerializerOptions.Web));
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<LamportTimestamp>(Json));
    }

    [Theory]
    [InlineData(typeof(LamportClock), """{"Timestamp":{"Counter":1,"Node":"a"}}""")]
    [InlineData(typeof(DottedVersionVector), """{"Dot":{"Node":"a","Counter":2},"Context":{"a":1}}""")]
    [InlineData(
        typeof(Siblings<int>), """{"Context":{"a":1},"Versions":[{"Dot":{"Node":"a","Counter":1},"Value":7}]}""")]
    [InlineData(
        typeof(HybridLogicalClock),
        """{"MaxOffset":"00:00:01","Timestamp":{"Physical":"1970-01-01T00:00:00+00:00","Logical":0,"Node":"a"}}""")]
    public void RoundTrip_StoredJson_KeepsItsFormat(Type type, string json) =>
        Assert.Equal(json, JsonSerializer.Serialize(JsonSerializer.Deserialize(json, type)));

    private static T? RoundTrip<T>(T value, JsonSerializerOptions options) =>
        JsonSerializer.Deserialize<T>(JsonSerializer.Serialize(value, options), options);

    private static EveryClock Draw(RandomStream random)
    {
        var lamport = new LamportClock(random.Pick(Nodes));
        var hybrid = new HybridLogicalClock(random.Pick(Nodes), random.Chance(0.5) ? 1.Seconds : null);
        var vector = VectorClock.Zero;
        var siblings = new Siblings<string?>();
        for (var events = random.Next(8); events > 0; events--)
        {
            var node = random.Pick(Nodes);
            lamport = lamport.Receive(new LamportTimestamp((long)(random.NextUInt64() >> 2), node));
            hybrid = hybrid.Tick(DateTimeOffset.UnixEpoch.AddTicks(random.Next(int.MaxValue)));
            vector = vector.Increment(node);
            var seen = random.Chance(0.3) ? siblings.Context : VersionVector.Zero;
            siblings = siblings.Write(seen, node, random.Chance(0.2) ? null : $"book {events}");
        }

        var dotted = new DottedVersionVector(siblings.Context.Next(random.Pick(Nodes)), siblings.Context);
        return new(lamport, hybrid, vector, dotted, siblings, random.Chance(0.5) ? lamport.Timestamp : null);
    }

    private sealed record EveryClock(
        LamportClock Lamport, HybridLogicalClock Hybrid, VectorClock Vector, DottedVersionVector Dotted,
        Siblings<string?> Siblings, LamportTimestamp? Optional);

    [JsonSerializable(typeof(EveryClock))]
    [JsonSerializable(typeof(HybridTimestamp))]
    [JsonSerializable(typeof(LamportTimestamp))]
    private sealed partial class GeneratedJson : JsonSerializerContext;
}
