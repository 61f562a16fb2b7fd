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
    public void Deserialize_InvalidVectorOrTimestamp_ThrowsAJsonException(Type type, string json) =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize(json, type));

    [Theory]
    [InlineData(typeof(Dot), "{}")]
    [InlineData(typeof(LamportClock), "{}")]
    [InlineData(typeof(HybridLogicalClock), "{}")]
    [InlineData(typeof(Siblings<int>), "{}")]
    [InlineData(typeof(Siblings<int>), """{"Context":{},"Versions":[{"Dot":{"Node":"a","Counter":1},"Value":7}]}""")]
    public void Deserialize_IncompleteState_IsRefusedByItsConstructor(Type type, string json) =>
        Assert.ThrowsAny<ArgumentException>(() => JsonSerializer.Deserialize(json, type));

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
    private sealed partial class GeneratedJson : JsonSerializerContext;
}
