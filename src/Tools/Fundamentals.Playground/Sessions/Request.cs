namespace Fundamentals.Playground.Sessions;

/// <summary>A read or write, with what a history doesn't record about it.</summary>
/// <param name="Client">The simulated client. Each request has its own, so that requests can overlap.</param>
/// <param name="Route">Its node and key.</param>
/// <param name="Value">The value to write, or null for a read.</param>
/// <param name="StartMs">When it was sent.</param>
internal sealed record Request(string Client, Route Route, string? Value, int StartMs)
{
    public bool IsWrite => Value is not null;

    /// <summary>Gets the client on the page: Ann writes and Bob reads.</summary>
    public string Person => IsWrite ? "Ann" : "Bob";

    /// <summary>Gets a value indicating whether its node was running when it was sent.</summary>
    public required bool NodeWasUp { get; init; }

    /// <summary>Gets the nodes that considered themselves the leader or primary when it was sent.</summary>
    public required IReadOnlyList<string> Leaders { get; init; }

    /// <summary>Gets how many nodes were down when it was sent.</summary>
    public required int CrashedNodes { get; init; }

    /// <summary>Gets or sets when the client stopped waiting, or null while it waits.</summary>
    public int? EndMs { get; set; }

    /// <summary>Gets or sets the value that a successful read returned.</summary>
    public string? Result { get; set; }

    /// <summary>Gets or sets how it failed: "rejected" or "timed out".</summary>
    public string? Error { get; set; }

    /// <summary>Gets or sets the sentences that explain <see cref="Error"/>.</summary>
    public string? Reason { get; set; }

    public bool Succeeded => EndMs is not null && Error is null;

    public string Summary => IsWrite
        ? $"Ann writes {Route.Key} = {Value} to {Route.Node}"
        : $"Bob reads {Route.Key} from {Route.Node}";

    public string Outcome => EndMs is null ? "waiting" : Error ?? (IsWrite ? "acknowledged" : Result ?? "nothing");

    /// <summary>Gets how it ended, as the predicate of a sentence.</summary>
    public string Ending => this switch
    {
        { Error: "timed out" } => "timed out",
        { IsWrite: false, Error: null } => $"returned {Outcome}",
        _ => $"was {Outcome}",
    };

    /// <summary>Gets the event log's line for its end.</summary>
    public string Report => $"{(IsWrite ? $"Ann's write of {Value} to" : "Bob's read from")} {Route.Node} {Ending}"
        + (Reason is null ? "." : $": {Reason}");

    /// <summary>Gives a node's or client's name on the page. The clients ann-1, ann-2 and so on are all Ann.</summary>
    public static string PlaceOf(string name) => name.Split('-') switch
    {
        ["ann", _] => "Ann",
        ["bob", _] => "Bob",
        _ => name,
    };
}
