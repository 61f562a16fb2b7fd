namespace Fundamentals.Simulator;

// What a short scenario needs: clients that end with a result, and what must never happen.
public sealed partial class Simulation
{
    private readonly List<string> _users = [];

    /// <summary>Creates an empty simulation for a run that you'll draw, with <see cref="RecordState"/> on.</summary>
    /// <param name="seed">The seed for all randomness in the simulation.</param>
    /// <param name="latency">How long a message takes, one way, on links that have no options of their own.</param>
    /// <param name="timeout">How long a client waits for a response, unless its call says otherwise.</param>
    public Simulation(ulong seed, Latency latency, TimeSpan timeout)
        : this(seed, new SimulationOptions { Link = new() { Latency = latency }, CallTimeout = timeout }) =>
        RecordState();

    /// <summary>Creates an empty simulation for a run that you'll draw, with <see cref="RecordState"/> on.</summary>
    /// <param name="seed">The seed for all randomness in the simulation, such as a loop's counter.</param>
    /// <param name="latency">How long a message takes, one way, on links that have no options of their own.</param>
    /// <param name="timeout">How long a client waits for a response, unless its call says otherwise.</param>
    [OverloadResolutionPriority(-1)]
    public Simulation(long seed, Latency latency, TimeSpan timeout)
        : this(unchecked((ulong)seed), latency, timeout)
    {
    }

    /// <summary>
    /// Gets the clients' results as one sentence, such as "Ann gets the ticket, and Bob times out". It's empty if no
    /// client was added with a script that returns a <see cref="Client.Result"/>.
    /// </summary>
    public string Outcome =>
        _clients.FindAll(client => client.Result != "").ConvertAll(client => $"{client.Name} {client.Result}") switch
        {
            [] => "",
            [var only] => only,
            [.. var first, var last] => $"{string.Join(", ", first)}, and {last}",
        };

    /// <summary>
    /// Gets the first thing that happened although it must <see cref="Never"/> happen, or else the first that isn't
    /// true although it must be <see cref="Eventually"/>, or else an assertion that failed in a service. It's null if
    /// all is well.
    /// </summary>
    /// <remarks>Unless you read this or draw the run, it's also one of the <see cref="Warnings"/>.</remarks>
    public string? Violation
    {
        get
        {
            var violation = Trace.Invariants?.Violation?.What ?? FailedAssertion;
            Unread.OnRead(violation);
            return violation;
        }
    }

    internal UnreadViolation Unread { get; } = new();

    /// <summary>Gets or sets whether any service has thrown, which spares most looks for a failed assertion.</summary>
    internal bool HasErrors { get; set; }

    internal Invariants Rules => Trace.Invariants ??= new(this);

    /// <summary>Gets or sets what looks at the goals during the run. Otherwise, only the verdict reads them.</summary>
    internal IGoalObserver? GoalObserver { get; set; }

    private string? FailedAssertion => HasErrors ? FailedAssertions.FirstIn(Nodes) : null;

    /// <summary>
    /// Adds a client that stands for a person. A timeout or an error that its script doesn't catch becomes its
    /// <see cref="Client.Result"/>, instead of ending the run.
    /// </summary>
    /// <param name="name">The client's name. Must be unique among nodes and clients.</param>
    /// <param name="script">May return the words that follow the client's name, such as "gets the ticket".</param>
    public Client AddUser(string name, Func<Client, Task<string>> script) => AddUser(name, TimeSpan.Zero, script);

    /// <inheritdoc cref="AddUser(string, Func{Client, Task{string}})"/>
    public Client AddUser(string name, Func<Client, Task> script) => AddUser(name, UserResults.Of(script));

    /// <summary>
    /// Adds a user who starts later. A timeout or an error that the script doesn't catch becomes the user's
    /// <see cref="Client.Result"/>, instead of ending the run.
    /// </summary>
    /// <param name="name">The user's name. Must be unique among nodes and clients.</param>
    /// <param name="after">How long from now the script starts. Must not be negative.</param>
    /// <param name="script">May return the words that follow the user's name, such as "gets the ticket".</param>
    public Client AddUser(string name, TimeSpan after, Func<Client, Task<string>> script)
    {
        ArgumentNullException.ThrowIfNull(script);
        ArgumentOutOfRangeException.ThrowIfLessThan(after, TimeSpan.Zero);
        var user = AddClient(name, async client =>
        {
            await client.Delay(Effects.PlanStart(name, after));
            try
            {
                Trace.Observer?.OnCalling(script);
                client.Result = await script(client) ?? "";
            }
            catch (Exception error) when (Responses.DescribeFailedCall(error) is { } result)
            {
                client.Result = result;
                client.GiveUp();
            }

            if (client.Result != "")
                client.Note(client.Result);
        });
        user.Result = "hasn't finished";
        user.ReturnsRefusals = false;
        _users.Add(name);
        return user;
    }

    /// <summary>Adds a user who gets a store's <see cref="Refusal"/> as a response, instead of an exception.</summary>
    /// <param name="name">The user's name. Must be unique among nodes and clients.</param>
    /// <param name="after">How long the user waits before starting.</param>
    /// <param name="script">What the user does. It returns the user's result.</param>
    public Client AddClient(string name, TimeSpan after, Func<Client, Task<string>> script) =>
        ReturningRefusals(AddUser(name, after, script));

    /// <summary>Adds a user next to a node, who gets a store's <see cref="Refusal"/> as a response.</summary>
    /// <param name="name">The user's name. Must be unique among nodes and clients.</param>
    /// <param name="at">The node on whose side of a partition the user stays.</param>
    /// <param name="after">How long the user waits before starting.</param>
    /// <param name="script">What the user does. It returns the user's result.</param>
    public Client AddClient(string name, string at, TimeSpan after, Func<Client, Task<string>> script) =>
        ReturningRefusals(AddUser(name, at, after, script));

    internal bool IsUser(string name) => _users.Contains(name);

    private static Client ReturningRefusals(Client client)
    {
        client.ReturnsRefusals = true;
        return client;
    }

    /// <inheritdoc cref="AddUser(string, TimeSpan, Func{Client, Task{string}})"/>
    public Client AddUser(string name, TimeSpan after, Func<Client, Task> script) =>
        AddUser(name, after, UserResults.Of(script));

    /// <summary>
    /// Adds a user next to a node. The user is on that node's side of every partition, isolation or hold that doesn't
    /// name the user.
    /// </summary>
    /// <param name="name">The user's name. Must be unique among nodes and clients.</param>
    /// <param name="at">The node, which becomes the user's <see cref="Client.Home"/>.</param>
    /// <param name="after">How long from now the script starts. Must not be negative.</param>
    /// <param name="script">May return the words that follow the user's name, such as "gets the ticket".</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public Client AddUser(string name, string at, TimeSpan after, Func<Client, Task<string>> script)
    {
        if (Network.Find(at).Node is null)
            throw new ArgumentException($"{at} is a client. Put {name} next to a node.", nameof(at));
        var user = AddUser(name, after, script);
        Trace.Homes.Add(name, at);
        return user;
    }

    /// <inheritdoc cref="AddUser(string, string, TimeSpan, Func{Client, Task{string}})"/>
    public Client AddUser(string name, string at, TimeSpan after, Func<Client, Task> script) =>
        AddUser(name, at, after, UserResults.Of(script));

    /// <inheritdoc cref="AddUser(string, string, TimeSpan, Func{Client, Task{string}})"/>
    public Client AddUser(string name, string at, Func<Client, Task<string>> script) =>
        AddUser(name, at, TimeSpan.Zero, script);

    /// <inheritdoc cref="AddUser(string, string, TimeSpan, Func{Client, Task{string}})"/>
    public Client AddUser(string name, string at, Func<Client, Task> script) =>
        AddUser(name, at, UserResults.Of(script));

    /// <summary>
    /// Adds a user whose script returns a value. Its text becomes the user's <see cref="Client.Result"/>, such as
    /// "True" or "20". The "OK" of a handler that returns nothing becomes "finishes".
    /// </summary>
    public Client AddUser<T>(string name, Func<Client, Task<T>> script) => AddUser(name, UserResults.Of(script));

    /// <inheritdoc cref="AddUser{T}(string, Func{Client, Task{T}})"/>
    public Client AddUser<T>(string name, TimeSpan after, Func<Client, Task<T>> script) =>
        AddUser(name, after, UserResults.Of(script));

    /// <inheritdoc cref="AddUser{T}(string, Func{Client, Task{T}})"/>
    public Client AddUser<T>(string name, string at, Func<Client, Task<T>> script) =>
        AddUser(name, at, UserResults.Of(script));

    /// <inheritdoc cref="AddUser{T}(string, Func{Client, Task{T}})"/>
    public Client AddUser<T>(string name, string at, TimeSpan after, Func<Client, Task<T>> script) =>
        AddUser(name, at, after, UserResults.Of(script));

    /// <summary>
    /// States an invariant as what must never happen. The run goes on if it does, and <see cref="Violation"/> and the
    /// diagrams report it, or else a warning.
    /// </summary>
    /// <param name="what">The harm, such as "the seat is sold twice".</param>
    /// <param name="happens">
    /// Is called now, after every later event and at the end, so it must not change anything. If it reads the
    /// simulation's or a node's clock, it's also called whenever time has passed.
    /// </param>
    public void Never(string what, Func<bool> happens)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(what);
        ArgumentNullException.ThrowIfNull(happens);
        if (CurrentService is { IsStartingUp: true } owner)
            happens = AddStartupRule(owner, what, happens).Happens;
        Rules.AddHarm(what, AsRule(happens));
        NoteViolation();
    }

    /// <summary>States what must be true when the run has ended. You can call it before or after the run.</summary>
    /// <param name="what">The goal, such as "every order is paid or canceled".</param>
    /// <param name="isTrue">Is called for the verdict, and by a search also earlier. It must change nothing.</param>
    public void Eventually(string what, Func<bool> isTrue)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(what);
        ArgumentNullException.ThrowIfNull(isTrue);
        Rules.AddGoal(what, AsRule(isTrue));
        if (StoppedOnTime)
            Recovery?.WaitForGoals();
        NoteViolation();
    }

    /// <summary>Says whether a node has started and hasn't crashed since. A paused or isolated node is up.</summary>
    /// <param name="node">The node's name.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public bool IsUp(string node) => (Network.Find(node).Node
        ?? throw new ArgumentException($"Name a node. {node} is a client, and never crashes.", nameof(node))).IsRunning;

    private void NoteViolation()
    {
        var hasRules = Trace.Invariants is not null || HasErrors;
        var hasStopped = EventCount > 0 && !Guard.Loop.IsRunning;

        // Searches, checks and rounds of controls give their own verdicts.
        if (hasRules && hasStopped && Limit is null && !NotebookHost.IsInControl)
            Unread.Update(Trace.Invariants?.PeekAtViolation() ?? FailedAssertion);
    }
}
