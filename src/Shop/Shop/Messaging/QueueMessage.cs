using System.Text.Json.Nodes;

namespace Shop;

public sealed class QueueMessage
{
    public long Id { get; set; }

    public required string Body { get; set; }

    public required string HeadersJson { get; set; }

    /// <summary>How many times the message has been received, including this time.</summary>
    public int Deliveries { get; set; }

    public DateTime VisibleAt { get; set; }

    public string? DeadLetterReason { get; set; }

    public string? GetHeader(string name) => (string?)JsonNode.Parse(HeadersJson)?[name];
}
