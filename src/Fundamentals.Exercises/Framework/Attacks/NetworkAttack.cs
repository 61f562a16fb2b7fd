using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Controls;
using Fundamentals.Exercises.Attacks;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Lets you be the network: click a run's messages and nodes until one of its rules breaks.</summary>
public static class NetworkAttack
{
    /// <summary>
    /// Draws a scenario, and runs it again with each fault that you click. After you edit its code, the same faults
    /// strike again, and then the fault search judges it. Where clicks can't work, it shows a failing run and the
    /// code that replays it.
    /// </summary>
    /// <param name="scenario">
    /// As for <see cref="FaultSearch"/>. It must end with <see cref="Simulation.RunFor"/>. A mistake in it appears in
    /// place of the picture.
    /// </param>
    /// <param name="options">The goal, the faults on the menu, and what the expected runs teach.</param>
    /// <param name="scenarioCode">How the copied code names the scenario. The compiler fills this in.</param>
    /// <exception cref="ArgumentException">The options list no fault, or one that can't be clicked.</exception>
    /// <exception cref="InvalidOperationException">The kernel is older than this library.</exception>
    public static void Run(
        Action<Simulation> scenario, AttackOptions? options = null,
        [CallerArgumentExpression(nameof(scenario))] string scenarioCode = "Scenario")
    {
        AsyncVoid.Refuse(scenario, AsyncVoid.ScenarioAdvice);
        options ??= new AttackOptions();
        options.RequireClickableFaults(nameof(options));
        RequireCurrentKernel();
        Play(scenario, scenarioCode, options);
    }

    /// <summary>
    /// Gives a panel's <see cref="ControlPanel.AttackGoal"/> its rules. An edit that no setting breaks is green if
    /// this scenario also survives the fault search.
    /// </summary>
    /// <param name="ui">The panel, after its call of <see cref="ControlPanel.AttackGoal"/>.</param>
    /// <param name="scenario">As for <see cref="Run"/>. It calls the panel's design, but reads no control.</param>
    /// <param name="options">What the round assumes, and how a failing run is drawn.</param>
    /// <exception cref="ArgumentException">The options list no fault, or one that can't be clicked.</exception>
    /// <exception cref="InvalidOperationException">
    /// The panel has no such goal yet, or the kernel is older than this library.
    /// </exception>
    public static void Confirm(ControlPanel ui, Action<Simulation> scenario, AttackOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(ui);
        ArgumentNullException.ThrowIfNull(scenario);
        options ??= new AttackOptions();
        options.RequireClickableFaults(nameof(options));
        RequireCurrentKernel();
        AddJudge(ui, scenario, options);
    }

    /// <summary>
    /// Gives the rules to a round about load or data, in which there are no messages for the fault search to strike.
    /// An edit that no setting breaks is green if it does no harm in any of these cases.
    /// </summary>
    /// <param name="ui">The panel, after its call of <see cref="ControlPanel.AttackGoal"/>.</param>
    /// <param name="cases">Runs the design in each situation. Make it lazy, because only a verdict reads it.</param>
    /// <param name="coverage">What the cases cover, for a green verdict, such as "every node's crash".</param>
    /// <exception cref="InvalidOperationException">
    /// The panel has no such goal yet, or the kernel is older than this library.
    /// </exception>
    public static void Confirm(ControlPanel ui, IEnumerable<DesignCase> cases, string coverage)
    {
        ArgumentNullException.ThrowIfNull(ui);
        ArgumentNullException.ThrowIfNull(cases);
        ArgumentException.ThrowIfNullOrWhiteSpace(coverage);
        RequireCurrentKernel();
        AddJudge(ui, cases, coverage);
    }

    /// <summary>
    /// Varies a scenario's data, so that a hard-coded answer fails. The reader sees the run with every call's first
    /// value. The same faults also strike the run with every call's second value, and so on.
    /// </summary>
    /// <param name="values">One value for each variant. A list that is shorter than another call's starts over.</param>
    /// <exception cref="ArgumentException">There is no value.</exception>
    /// <example><c>var address = NetworkAttack.Vary("Oak St", "Mill Rd");</c></example>
    public static T Vary<T>(params IReadOnlyList<T> values)
    {
        ArgumentNullException.ThrowIfNull(values);
        return values.Count > 0 ? Variants.Choose(values) : throw new ArgumentException("List a value.", nameof(values));
    }

    /// <summary>Returns the scenario in which <see cref="Vary"/> gives its other values, to replay or search it.</summary>
    /// <param name="number">The position of those values, from 0.</param>
    /// <param name="scenario">A scenario that calls <see cref="Vary"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is negative.</exception>
    public static Action<Simulation> Variant(int number, Action<Simulation> scenario)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentNullException.ThrowIfNull(scenario);
        return sim => new Variants(number).Run(scenario, sim);
    }

    // With an older kernel, a method that mentions its missing members would fail before its first line.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Play(Action<Simulation> scenario, string scenarioCode, AttackOptions options)
    {
        Game? game = null;
        ControlPanel.Interact(ui =>
        {
            // This comes first, so that the faults outlast a mistake in the scenario.
            var clicks = ui.DeclareAttack();
            game ??= new Game(scenario, scenarioCode, options);
            if (!ui.WantsVerdict)
                return game.Show(ui, clicks);
            game.Effort = ui.Effort;
            ui.Verdict = game.Judge();
            return null;
        });
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AddJudge(ControlPanel ui, Action<Simulation> scenario, AttackOptions options) =>
        ui.AddJudge(new ScenarioJudge(scenario, options));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AddJudge(ControlPanel ui, IEnumerable<DesignCase> cases, string coverage) =>
        ui.AddJudge(new CaseJudge(cases, coverage));

    // A notebook always uses the kernel's copy of the controls.
    private static void RequireCurrentKernel()
    {
        const BindingFlags Internal = BindingFlags.Instance | BindingFlags.NonPublic;
        if (typeof(ControlPanel).GetMethod(nameof(ControlPanel.AddJudge), Internal) is null)
        {
            throw new InvalidOperationException(
                "This kernel is older than the course. Run the course's `install` command again, and restart the kernel.");
        }
    }
}
