using System.Globalization;
using System.Numerics;

namespace Fundamentals.Controls;

/// <summary>Declares a cell's controls, and gives their current values. <see cref="Interact"/> provides it.</summary>
public sealed class ControlPanel
{
    /// <summary>
    /// A key among a move's positions, which no control can have, that asks for a verdict. A number as its value
    /// multiplies the judge's budget. If the result is shown, it's the picture of the harm that the judge found.
    /// </summary>
    internal const string VerdictKey = " ";

    private const int MaxOptions = 1_001;
    private const int MaxInputs = 12;
    private const int MaxSteps = 12;

    // The front ends split an order's label here.
    private const string Then = " → ";

    private readonly IReadOnlyDictionary<string, string> _positions;
    private readonly List<IRoundJudge> _judges = [];

    internal ControlPanel(IReadOnlyDictionary<string, string> positions) => _positions = positions;

    /// <summary>Gets or sets what shows live controls. It returns false where it can't.</summary>
    internal static Func<Func<ControlPanel, object?>, bool>? Host { get; set; }

    internal List<ControlInput> Inputs { get; } = [];

    /// <summary>Gets or sets the faults of an attack, which has no other inputs.</summary>
    internal AttackInput? Attack { get; set; }

    internal PanelGoal? Target { get; private set; }

    internal bool WantsVerdict => _positions.ContainsKey(VerdictKey);

    internal int Effort =>
        int.TryParse(_positions.GetValueOrDefault(VerdictKey), CultureInfo.InvariantCulture, out var factor) ? factor : 1;

    internal Verdict? Verdict { get; set; }

    internal (string Label, OutcomeKind Kind, string Detail)? Ending { get; private set; }

    /// <summary>Gets or sets what draws the picture that a host without clicks shows instead of the result.</summary>
    internal Func<(object Picture, string Advice)>? DrawStill { get; set; }

    /// <summary>
    /// Shows a function's result below the controls that it declares, and calls it again whenever one moves. Where
    /// controls aren't available, it shows the result for their start values.
    /// </summary>
    /// <param name="show">
    /// Returns a picture, a table or any other value. It should create the objects that it changes, so that its result
    /// depends only on the controls. If it returns <c>() => Draw(run)</c>, "Try all" saves the time of drawing.
    /// </param>
    /// <example><c>Interact(ui => Math.Pow(0.99, ui.Slider("Servers", 1, 100, start: 10)));</c></example>
    public static void Interact(Func<ControlPanel, object?> show)
    {
        ArgumentNullException.ThrowIfNull(show);
        if (Host?.Invoke(show) == true)
            return;
        var panel = new ControlPanel(new Dictionary<string, string>(StringComparer.Ordinal));
        var result = panel.Call(show);
        if (panel.DrawStill?.Invoke() is var (picture, advice))
        {
            picture.Display();
            Console.WriteLine(advice);
            return;
        }

        Console.WriteLine($"{panel.Describe()} To try other values, change `start` in the cell.");
        result?.Display();
    }

    /// <summary>Declares a slider over a range of numbers, and returns its value.</summary>
    /// <param name="name">Its label, which must differ from the other controls'.</param>
    /// <param name="min">The lowest value.</param>
    /// <param name="max">The highest value.</param>
    /// <param name="start">The value before it's moved. Outside the range, the nearer end is used.</param>
    /// <param name="step">
    /// The distance between values, for at most 1,000 steps. Default: 1 where that suits the range, and otherwise the
    /// power of ten that gives 10 to 100 steps.
    /// </param>
    /// <param name="unit">What follows the number, such as <c>ms</c>. Default: nothing.</param>
    /// <exception cref="ArgumentException">The name is blank or taken, or the numbers don't fit together.</exception>
    public T Slider<T>(string name, T min, T max, T start, T? step = null, string unit = "")
        where T : struct, INumber<T>
    {
        if (!(min <= max && T.IsFinite(min) && T.IsFinite(max)) || T.IsNaN(start))
            throw Invalid(name, $"starts at {start}, but its range is {min} to {max}. Use finite min <= max");

        // The range may depend on another control.
        start = T.Clamp(start, min, max);

        // Decimals, so that three steps of 0.1 are 0.3.
        var (first, last) = (decimal.CreateSaturating(min), decimal.CreateSaturating(max));
        var span = double.CreateSaturating(max) - double.CreateSaturating(min);
        var distance = step is { } given ? decimal.CreateSaturating(given) : DefaultStep<T>(span);
        if (!(distance > 0 && span / (double)distance < MaxOptions))
            throw Invalid(name, $"needs a positive step that divides its range into at most {MaxOptions - 1} parts");
        if (step is null && distance != 1)
            first = Math.Floor(first / distance) * distance;
        List<T> values = [min, start, max];
        for (var value = first; value < last && values.Count <= MaxOptions + 2;)
            values.Add(T.CreateSaturating(Math.Min(last, value += distance)));
        return Add(name, "slider", [.. values.Distinct().Order()], start, value => Label(value, unit));
    }

    /// <summary>Declares a slider over a list of values, such as 1, 10 and 100, and returns its value.</summary>
    /// <param name="name">Its label, which must differ from the other controls'.</param>
    /// <param name="values">One to 1,000 values, from left to right.</param>
    /// <param name="start">The value before it's moved, which must be in the list.</param>
    /// <param name="unit">What follows the value, such as <c>ms</c>. Default: nothing.</param>
    /// <exception cref="ArgumentException">The name is blank or taken, or the start isn't in the list.</exception>
    public T Slider<T>(string name, IEnumerable<T> values, T start, string unit = "") =>
        Add(name, "slider", Listed(name, values), start, value => Label(value, unit));

    /// <summary>Declares a choice between a few options, and returns the chosen one.</summary>
    /// <param name="name">Its label, which must differ from the other controls'.</param>
    /// <param name="options">One to 1,000 options, which are labeled with their text.</param>
    /// <param name="start">The option that is chosen at first, which must be in the list.</param>
    /// <exception cref="ArgumentException">The name is blank or taken, or the start isn't in the list.</exception>
    public T Choice<T>(string name, IEnumerable<T> options, T start) =>
        Add(name, "choice", Listed(name, options), start, option => Label(option, unit: ""));

    /// <summary>Declares a checkbox, and returns whether it's checked.</summary>
    /// <param name="name">Its label, which must differ from the other controls'.</param>
    /// <param name="start">Whether it's checked at first. Default: false.</param>
    /// <exception cref="ArgumentException">The name is blank or taken.</exception>
    public bool Toggle(string name, bool start = false) =>
        Add(name, "toggle", [false, true], start, isOn => isOn ? "on" : "off");

    /// <summary>Lets the reader click which step runs next, and returns all the steps in the chosen order.</summary>
    /// <param name="name">Its label, which must differ from the other controls'.</param>
    /// <param name="sequences">
    /// Each actor's steps, which stay in their own order. At first, one sequence runs after another. There can be up
    /// to 12 steps, with 1,000 orders.
    /// </param>
    /// <exception cref="ArgumentException">The name is blank or taken, or the steps repeat or are too many.</exception>
    /// <example><c>ui.Order("Steps", ["Ann reads", "Ann saves"], ["Bob reads", "Bob saves"])</c></example>
    public IReadOnlyList<string> Order(string name, params string[][] sequences)
    {
        ArgumentNullException.ThrowIfNull(sequences);
        string[] steps = [.. sequences.SelectMany(sequence => sequence)];
        var areDistinct = steps.Distinct(StringComparer.Ordinal).Count() == steps.Length;
        if (steps.Length is 0 or > MaxSteps || !areDistinct || Array.Exists(steps, IsUnfitLabel))
            throw Invalid(name, $"needs 1 to {MaxSteps} steps, each with a different name that has no '→'");
        List<string[]> orders = [.. Interleavings.Of(sequences).Take(MaxOptions)];
        if (orders.Count == MaxOptions)
            throw Invalid(name, $"has more than {MaxOptions - 1} orders. Merge some steps, or leave out a sequence");
        return Add(name, "order", orders, orders[0], order => string.Join(Then, order));

        static bool IsUnfitLabel(string step) =>
            string.IsNullOrWhiteSpace(step) || step.Contains('→', StringComparison.Ordinal);
    }

    /// <summary>Shows something for the reader to achieve, and whether this run achieves it.</summary>
    /// <param name="text">The task, such as "Find a load that never recovers."</param>
    /// <param name="isMet">Whether the run has achieved it.</param>
    /// <exception cref="ArgumentException">The text is blank.</exception>
    /// <exception cref="InvalidOperationException">The panel already has a goal.</exception>
    public void Goal(string text, bool isMet) => Goal(text, isMet, success: "");

    /// <summary>Shows something for the reader to achieve, and what they have found when a run achieves it.</summary>
    /// <param name="text">The task, such as "Find a load that never recovers."</param>
    /// <param name="isMet">Whether the run has achieved it.</param>
    /// <param name="success">A sentence that takes the task's place while it's met.</param>
    /// <exception cref="ArgumentException">The text is blank.</exception>
    /// <exception cref="InvalidOperationException">The panel already has a goal.</exception>
    public void Goal(string text, bool isMet, string success) => SetGoal(text, isMet, success, isAttack: false);

    /// <summary>
    /// Shows a goal that the reader meets by breaking a design. After an edit, the panel tries every setting against
    /// the new code. Only the rules that <c>NetworkAttack.Confirm</c> adds can make it green.
    /// </summary>
    /// <param name="text">The task, such as "Sell the seat twice."</param>
    /// <param name="isMet">Whether the run has broken the design.</param>
    /// <param name="success">A sentence that takes the task's place while it's met. Default: nothing.</param>
    /// <exception cref="ArgumentException">The text is blank.</exception>
    /// <exception cref="InvalidOperationException">The panel already has a goal.</exception>
    public void AttackGoal(string text, bool isMet, string success = "") =>
        SetGoal(text, isMet, success, isAttack: true);

    /// <summary>
    /// Names this run's outcome. The panel then shows an outcome map, with a cell for each setting of its first two
    /// controls.
    /// </summary>
    /// <param name="label">A word or two, such as "stale".</param>
    /// <param name="kind">The cell's color and symbol.</param>
    /// <param name="detail">A second, smaller line, such as "waits 98 ms". Default: nothing.</param>
    /// <exception cref="ArgumentException">The label is blank, or the kind is unknown.</exception>
    /// <exception cref="InvalidOperationException">The run already has an outcome.</exception>
    public void Outcome(string label, OutcomeKind kind, string detail = "")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentNullException.ThrowIfNull(detail);
        if (!Enum.IsDefined(kind))
            throw new ArgumentOutOfRangeException(nameof(kind), kind, "Use Safe, Lucky, Refused or Harm.");
        if (Ending is { } first)
            throw new InvalidOperationException($"This run's outcome is already '{first.Label}'. Call Outcome once.");
        Ending = (label, kind, detail);
    }

    /// <summary>Makes this the panel of an attack, and returns what the reader has clicked.</summary>
    internal AttackInput DeclareAttack() => Attack = AttackInput.Parse(_positions.GetValueOrDefault(AttackInput.Key));

    /// <summary>Adds rules that an edit must keep.</summary>
    internal void AddJudge(IRoundJudge judge)
    {
        if (Target is not { IsAttack: true })
            throw new InvalidOperationException("Call ui.AttackGoal before Confirm, which decides its verdict.");
        _judges.Add(judge);
    }

    internal object? Call(Func<ControlPanel, object?> show, bool isShown = true)
    {
        using var call = new ControlCall();
        var result = show(this);
        if (WantsVerdict && Target is { IsAttack: true })
        {
            Verdict = Judge(show);
            result = Verdict.Draw ?? result;
        }

        if (isShown && result is Func<object?> draw)
            result = draw();
        return result is Task
            ? throw new InvalidOperationException("Interact can't await. Await first, and give it a function without async.")
            : result;
    }

    internal string Describe(bool hasFailed = false)
    {
        if (Attack is not null)
            return Attack.Board is { } board ? $"Goal: {board["goal"]} {board["finding"]} {board["lesson"]}".TrimEnd() : "";
        var values = string.Join(", ", Inputs.Select(input => $"{input.Name} = {input.Label}"));
        var goal = Target is var (text, isMet, success, _)
            ? $" Goal: {text} {(isMet && !hasFailed ? $"Reached. {success}".TrimEnd() : "Not reached yet.")}"
            : "";
        var outcome = Ending is { } ending && !hasFailed ? $" Outcome: {ending.Label}." : "";
        return $"Controls: {(values.Length == 0 ? "none" : values)}.{outcome}{goal}";
    }

    private static decimal DefaultStep<T>(double span)
        where T : INumber<T>
    {
        var isWhole = T.IsZero(T.CreateSaturating(0.5));
        return span < MaxOptions && (isWhole || span is 0 or >= 10)
            ? 1
            : decimal.CreateSaturating(Math.Pow(10, Math.Floor(Math.Log10(span)) - 1));
    }

    // A front end names an option by its label, so those that print the same get a number.
    private static IEnumerable<string> Distinguish(IEnumerable<string> labels)
    {
        var taken = new HashSet<string>(StringComparer.Ordinal);
        foreach (var label in labels)
        {
            var unique = label;
            for (var copy = 2; !taken.Add(unique); copy++)
                unique = $"{label} ({copy})";
            yield return unique;
        }
    }

    private static string Label<T>(T value, string unit)
    {
        var isNumber = value is int or long or uint or ulong or double or float or decimal;
        var text = (value as IFormattable)?.ToString(isNumber ? "#,0.###############" : null, CultureInfo.InvariantCulture);
        return $"{text ?? $"{value}"}{(unit is "" or "%" ? "" : " ")}{unit}";
    }

    private static List<T> Listed<T>(string name, IEnumerable<T> values)
    {
        ArgumentNullException.ThrowIfNull(values);
        List<T> list = [.. values.Take(MaxOptions)];
        return list.Count is 0 or MaxOptions ? throw Invalid(name, $"needs 1 to {MaxOptions - 1} values") : list;
    }

#pragma warning disable MA0015 // The problem lies between several arguments, and the message names them.
    private static ArgumentException Invalid(string name, string problem) => new($"The control '{name}' {problem}.");
#pragma warning restore MA0015

    private Verdict Judge(Func<ControlPanel, object?> show)
    {
        if (_judges.Select(judge => judge.FindMistake()).OfType<Verdict>().FirstOrDefault() is { } mistake)
            return mistake;
        var settings = new SettingSearch(show, this);
        if (settings.Objection is { } objection)
            return objection;
        if (_judges is [])
            return new(VerdictKind.Unclear, $"{settings.Coverage} This round tries nothing else, so it can't judge a fix.");
        List<string> evidence = [];
        foreach (var verdict in _judges.Select(judge => judge.Judge(Effort)))
        {
            if (verdict.Kind is not VerdictKind.Unbroken)
                return verdict;
            evidence.Add(verdict.Text);
        }

        return new(VerdictKind.Unbroken, string.Join(' ', evidence));
    }

    private void SetGoal(string text, bool isMet, string success, bool isAttack)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(text);
        ArgumentNullException.ThrowIfNull(success);
        if (Target is not null)
            throw new InvalidOperationException("Interact takes one goal. Combine the two conditions with &&.");
        Target = new(text, isMet, success, isAttack);
    }

    private T Add<T>(string name, string kind, List<T> values, T start, Func<T, string> label)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (Inputs.Exists(input => input.Name == name))
            throw Invalid(name, "is declared twice. Keep its value in a variable, or give the second another name");
        if (Inputs.Count == MaxInputs)
            throw Invalid(name, $"is one too many, because Interact takes at most {MaxInputs}");
        string[] labels = [.. Distinguish(values.Select(label))];
        var first = values.IndexOf(start);

        // After an earlier control has moved, a list that depends on it may have lost its start.
        if (first < 0 && Inputs.TrueForAll(input => input.Value == input.Start))
            throw Invalid(name, $"starts at '{label(start)}'. Change start to one of: {string.Join(", ", labels.Take(20))}");
        var added = new ControlInput(name, kind, labels, Start: 0, Value: 0);
        added = added with { Start = first < 0 ? added.MoveTo(label(start)).Value : first };
        Inputs.Add(added.MoveTo(_positions.GetValueOrDefault(name)));
        return values[Inputs[^1].Value];
    }
}
