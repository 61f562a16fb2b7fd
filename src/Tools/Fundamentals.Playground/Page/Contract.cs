using System.Text.Json.Serialization;

namespace Fundamentals.Playground.Page;

// What the page is told. FrontEnd/playground/contract.ts documents the same types.
internal sealed record Reply(Frame? Frame = null, string? Error = null, string? Link = null, string? Code = null)
{
    public IReadOnlyList<FieldView>? Fields { get; init; }

    /// <summary>Raise this, and PLAYGROUND_VERSION in contract.ts, if an older page would misread a reply.</summary>
    public int Version { get; } = 2;
}

internal sealed record FieldView(string Name, string Value);

internal sealed record Catalog(
    IReadOnlyList<PresetView> Presets, IReadOnlyList<MissionView> Missions, IReadOnlyList<string> Pages, Frame First);

internal sealed record PresetView(string Id, string Family, string Title, string Resembles, string Differs);

internal sealed record MissionView(
    string Id,
    string Title,
    string Brief,
    string Hint,
    string Lesson,
    string Chapter,
    IReadOnlyList<string> Goals,
    IReadOnlyList<string> Steps);

internal sealed record Frame(
    SetupView Setup,
    ClockView Clock,
    IReadOnlyList<NodeView> Nodes,
    IReadOnlyList<string[]> SlowLinks,
    IReadOnlyList<MessageView> Messages,
    IReadOnlyList<RequestView> Latest,
    RingView? Ring,
    VerdictView Verdict,
    ProgressView? Mission,
    int LogStart,
    IReadOnlyList<LogLine> Log);

internal sealed record SetupView(string Preset, int Seed, QuorumSizes? Quorum, bool HasMonitor);

internal sealed record ClockView(int StartMs, int NowMs, int EndMs, int LimitMs, int Actions, string? PauseReason);

internal sealed record NodeView(
    string Name, bool IsDown, bool IsPartitioned, NodeSummary State, int? Version, bool IsStale);

internal sealed record NodeSummary(string Role, bool IsLeader, string Value, string Detail)
{
    public long? Term { get; init; }

    public IReadOnlyList<LogSlot>? Log { get; init; }

    public TimerView? Timer { get; init; }
}

internal sealed record TimerView(double SetMs, double DueMs, double From, double To);

internal sealed record MessageView(
    long Id, string From, string To, string Label, bool IsRoutine, double SentMs, double ArrivesMs, double? LostMs)
{
    public required string ShortLabel { get; init; }

    public int? Version { get; init; }
}

internal sealed record RequestView(
    string Person, string Summary, string Outcome, string Status, int StartMs, int? EndMs)
{
    public required string Node { get; init; }

    public string? Value { get; init; }

    public int? Version { get; init; }

    public string? Failure { get; init; }

    public TimerView? Timer { get; init; }
}

internal sealed record RingView(
    IReadOnlyList<string> Members, IReadOnlyList<RingPointView> Points, IReadOnlyList<RingKeyView> Keys);

internal sealed record RingPointView(string Node, double Position);

internal sealed record RingKeyView(string Key, double Position, string Owner, string? Value, bool IsStale);

internal sealed record VerdictView(
    int Finished, int Succeeded, int? MedianMs, int? SlowestMs, string? Violation, IReadOnlyList<RequestView> Evidence);

internal sealed record ProgressView(string Id, int Goals, int Steps, string? NextAction, bool IsOwn);

internal sealed record LogLine(int AtMs, string Kind, string Text);

/// <summary>Serializes without reflection, which is slow to start in a browser.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Serialization,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Reply))]
[JsonSerializable(typeof(Catalog))]
internal sealed partial class ContractJson : JsonSerializerContext;
