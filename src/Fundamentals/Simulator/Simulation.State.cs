namespace Fundamentals.Simulator;

// What the nodes hold, for diagrams and rules.
public sealed partial class Simulation
{
    // StateOf tells the rule that is being checked about a service that hasn't started yet,
    private ServiceHost? _unstarted;

    // and about one whose memory a crash has wiped.
    private ServiceHost? _wiped;

    /// <summary>Gets whether this is one of a search's many runs, which records states only on request.</summary>
    internal bool IsUnwatched { get; init; }

    /// <summary>Gets the reasons why a search shouldn't trust this run's pass, each with how to settle it.</summary>
    internal List<string> Doubts { get; } = [];

    /// <summary>Gets the rules of <see cref="Never"/> from every run of every service's startup.</summary>
    internal List<StartupRule> StartupRules { get; } = [];

    /// <summary>
    /// Records in <see cref="Trace.States"/> what each node that implements <see cref="IHasState"/> holds, for
    /// diagrams to show. The run itself doesn't change. A service's <see cref="Service.Show"/> turns this on too.
    /// </summary>
    /// <exception cref="InvalidOperationException">The simulation has already run, or its trace is off.</exception>
    public void RecordState()
    {
        if (!Trace.IsOn)
            throw new InvalidOperationException("RecordState needs the trace. Set SimulationOptions.Trace to true.");
        if (EventCount > 0 && Trace.StateLog is null)
            throw new InvalidOperationException("Call RecordState before the simulation first runs.");
        Trace.StateLog ??= new StateLog();
    }

    /// <summary>Returns what a service's <see cref="Service.Show"/> returns now, for a rule to check.</summary>
    /// <remarks>A rule that reads a service isn't checked before that service's first start.</remarks>
    /// <typeparam name="T">The type that Show returns, or <c>string</c> for a replica's value.</typeparam>
    /// <param name="service">The service's name.</param>
    /// <returns>The state, or the type's default while a crash has wiped it. A durable service keeps its state.</returns>
    /// <exception cref="SimulationException">
    /// There is no such service, it doesn't call Show, or its state has another type.
    /// </exception>
    public T? StateOf<T>(string service)
    {
        var host = FindNode(service)?.Service
            ?? throw MistakeInRule($"Check the name, or add the service first. There is no service named '{service}'.");
        if (host.App is not { } app || host.IsInStartup)
        {
            _unstarted = host;
            return default;
        }

        if (app.HasLostMemory)
        {
            _wiped = host;
            return default;
        }

        var read = app.ReadState ?? throw MistakeInRule($"Call Show in {service}'s startup, to say what it holds.");
        var shown = read();
        return (shown is T ? shown : Unions.Unwrap(shown)) switch
        {
            var state when Unions.Is<T>(state, out var typed) => typed,
            NodeState { Value: T value } => value,
            null or NodeState { Value: null } => default,
            var other => throw MistakeInRule(
                $"Read the type that Show returns, as in StateOf<{BodyType.NameOf(other)}>(\"{service}\")."),
        };
    }

    internal void RecordShownState()
    {
        if (IsUnwatched || !Trace.IsOn || Trace.StateLog is not null)
            return;
        Trace.StateLog = new StateLog();
        foreach (var node in Nodes.Where(node => node is { IsRunning: true, Service: null }))
            node.RecordState();
    }

    /// <summary>Keeps a rule from judging a service that hasn't started yet.</summary>
    private Func<bool> AsRule(Func<bool> condition) => () =>
    {
        _unstarted = null;
        _wiped = null;
        try
        {
            return condition() && _unstarted is null;
        }
        catch (Exception error) when (_unstarted is not null && error is not ThreadInterruptedException)
        {
            return false;
        }
        catch (Exception error) when (_wiped is not null && error is NullReferenceException or ArgumentNullException)
        {
            throw MistakeInRule($"Allow for null, as with ?. or sim.IsUp. A crash has wiped {_wiped.Node.Name}.");
        }
    };

    private StartupRule AddStartupRule(Service owner, string what, Func<bool> happens)
    {
        var rule = new StartupRule(owner, what.TrimEnd('.'), happens);
        if (IsUnwatched && StartupRules.Exists(rule.HasForgotten))
            Doubts.Add(rule.Doubt);
        StartupRules.Add(rule);
        return rule;
    }

    internal Node? FindNode(string name)
    {
        for (var i = 0; i < Nodes.Count; i++)
        {
            if (Nodes[i].Name == name)
                return Nodes[i];
        }

        return null;
    }

    private SimulationException MistakeInRule(string advice) => Guard.Diagnosis.OfMistake(advice, nameof(StateOf));
}
