using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>Options for <see cref="Lifelines"/>.</summary>
public sealed record LifelineOptions
{
    /// <summary>
    /// Gets whether the diagram opens on its map, which suits a question about who talks to whom. A run that doesn't
    /// fit a map still opens on the timeline. Default: false, so it opens on the timeline, which suits a race, and
    /// has a map behind a tab if it has at least four nodes and clients.
    /// </summary>
    public bool OpensOnMap { get; init; }

    /// <summary>
    /// Gets where the nodes and clients stand on the map, so that they hold still from run to run. The map finds a free
    /// place for any that you leave out. Default: none, so the map chooses.
    /// </summary>
    /// <example><c>Places = [new("Ann", 0, 0), new("Primary", 1, 0), new("Replica", 1, 1)]</c></example>
    public IReadOnlyList<MapPlace> Places { get; init; } = [];

    /// <summary>
    /// Gets a time at which the map stops. It shows the last event up to then. Default: null, for the harm if there
    /// is any, and otherwise the end.
    /// </summary>
    public TimeSpan? MapTime { get; init; }

    /// <summary>Gets whether distance means duration. Default: false, so time is spaced by events.</summary>
    public bool ToScale { get; init; }

    /// <summary>
    /// Gets a time that an axis drawn <see cref="ToScale"/> always reaches, so that it stays the same when a control
    /// changes the run. Default: zero, so it ends with the last event.
    /// </summary>
    public TimeSpan Until { get; init; }

    /// <summary>
    /// Gets narration for the outcomes that you expect. The first story that the run bears out is told. Default: none.
    /// </summary>
    public IReadOnlyList<Story> Stories { get; init; } = [];

    /// <summary>
    /// Gets a function that says why an event matters, or returns null for the others. Each sentence is numbered at its
    /// message, timer, note or fault, and appears only if that event is in the picture. Default: none.
    /// </summary>
    /// <example><c>Explain = e => e.Kind == TraceKind.Drop ? "Nothing resends it." : null</c></example>
    public Func<TraceEvent, string?>? Explain { get; init; }

    /// <summary>Gets the same for events that do harm, which are drawn in red with what they store. Default: none.</summary>
    public Func<TraceEvent, string?>? ExplainHarm { get; init; }

    /// <summary>
    /// Gets a function that says in a few words why a node refused a message, given its delivery, or returns null if it
    /// didn't. The arrow then ends in a crossbar, even if the reason is empty.
    /// Default: none, which marks only the requests that are answered with a
    /// <see cref="Fundamentals.Histories.Refusal"/> that had no effect.
    /// </summary>
    public Func<TraceEvent, string?>? Refused { get; init; }

    /// <summary>Gets the same for a message that a node discarded without telling the sender. Default: none.</summary>
    public Func<TraceEvent, string?>? Ignored { get; init; }

    /// <summary>
    /// Gets how many sentences the picture shows at most, from 0. The others remain in its steps and text alternative.
    /// Default: null, for three generated sentences, or up to eight of those that you choose. Up to three sit beside
    /// their events, and any more are listed under the picture. Above 0, a restart or a struck message may add one.
    /// </summary>
    public int? MaxSentences { get; init; }

    /// <summary>
    /// Gets the line under the title. Compute it from the run. Default: null, for a line that says so if a node threw,
    /// or else judges what must <see cref="Simulation.Never"/> happen, or else says how the replicas differ.
    /// </summary>
    public string? Verdict { get; init; }

    /// <summary>Gets whether <see cref="Verdict"/> is red. Default: false.</summary>
    public bool IsFailure { get; init; }

    /// <summary>
    /// Gets which messages are bold and numbered, up to eight moments including faults. Default: those that matter most
    /// by their effect, such as a stale response or a new value.
    /// </summary>
    public Func<Message, bool>? Emphasize { get; init; }

    /// <summary>
    /// Gets which messages are faint and unlabeled. Default: frequent messages that change nothing.
    /// </summary>
    public Func<Message, bool>? Routine { get; init; }

    /// <summary>
    /// Gets which messages are left out. A request and its response are separate messages. One that a fault
    /// strikes, or that a sentence is about, is still drawn. Default: none.
    /// </summary>
    /// <example><c>Hide = message => message.Body is Heartbeat or HeartbeatOk</c></example>
    public Func<Message, bool>? Hide { get; init; }

    /// <summary>
    /// Gets a value's color: 0 is amber, 1 blue, 2 green, 3 purple, 4 olive, and <see cref="CaseValue.Red"/> marks
    /// a harmful value. Default: values get the first five in the order in which they appear.
    /// </summary>
    public Func<string, int>? ColorOf { get; init; }

    /// <summary>
    /// Gets the names of the lines to put at the top, in order. A node named here gets a line even if it's idle in this
    /// part of the trace. Default: none, so each client is next to the node that it calls first.
    /// </summary>
    public IReadOnlyList<string> Order { get; init; } = [];

    /// <summary>Gets the periods to mark on the lines, such as leases. Default: none.</summary>
    public IReadOnlyList<LifelinePeriod> Periods { get; init; } = [];

    /// <summary>Gets whether a long run is drawn whole, as an <see cref="Diagrams.Overview"/>.</summary>
    internal bool ShowsWholeRun { get; init; }

    /// <summary>Gets the line under the map's title, if <see cref="Verdict"/> is about the timeline.</summary>
    internal string? MapKey { get; init; }

    /// <summary>Gets which messages are bold and labeled, without a number or a sentence.</summary>
    internal Func<Message, bool>? Labeled { get; init; }

    /// <summary>Gets the sentences that limit what the <see cref="Verdict"/> means.</summary>
    internal IReadOnlyList<string> Caveats { get; init; } = [];

    /// <summary>Gets the nodes and clients that have a line, even if they're idle or there are too many.</summary>
    internal IReadOnlyList<string> Involved { get; init; } = [];
}

/// <summary>A lease, a wait or any other period, drawn as a bar on one line, or as a bracket if it has bars.</summary>
/// <param name="Line">The name of the node or client.</param>
/// <param name="From">When it begins, since the simulation's start.</param>
/// <param name="To">When it ends.</param>
/// <param name="Label">What it is, such as "lease".</param>
public sealed record LifelinePeriod(string Line, TimeSpan From, TimeSpan To, string Label);

/// <summary>Where a node or client stands on a map. The columns and rows that are used fill the picture.</summary>
/// <param name="Name">The name of the node or client.</param>
/// <param name="Column">Its column, from the left. Up to three leave room for labels.</param>
/// <param name="Row">Its row, from the top. There is room for three, and a fraction stands between two.</param>
public sealed record MapPlace(string Name, double Column, double Row);
