using static System.Net.WebUtility;
using Setting = System.Collections.Generic.Dictionary<string, string>;

namespace Fundamentals.Kernel.Widgets;

/// <summary>The outcome map as a still table. FrontEnd/shared/controls/outcomes.ts is the interactive one.</summary>
internal sealed class OutcomeTable
{
    private const int MaxCells = 256;

    private readonly Dictionary<string, PanelState.Ending> _known = new(StringComparer.Ordinal);
    private bool _isWanted;

    public bool CanShow(PanelState shown) => _isWanted && shown.Inputs.Length > 0 && SizeOf(shown) <= MaxCells;

    public void Record(Setting asked, PanelState result)
    {
        var actual = result.Positions();
        var outcome = result.Outcome ?? new(result.HasFailed ? "error" : "no outcome", "none", "");
        if (result.Goal?.IsMet == true)
            outcome = outcome with { Kind = "win" };
        var isInRange = asked.All(control => actual.GetValueOrDefault(control.Key, control.Value) == control.Value);
        _known[KeyOf(asked)] = isInRange ? outcome : new("out of range", "none", "");
        _known[KeyOf(actual)] = outcome;
        _isWanted |= result.Outcome is not null;
    }

    public IEnumerable<Setting> Untried(PanelState shown) => CanShow(shown)
        ? RowsOf(shown).SelectMany(row => row).Where(setting => !_known.ContainsKey(KeyOf(setting)))
        : [];

    public string ToHtml(PanelState shown)
    {
        if (!CanShow(shown))
        {
            return _isWanted && SizeOf(shown) > MaxCells
                ? $"<p>An outcome map holds {MaxCells} settings, not {SizeOf(shown)}. Use a larger step.</p>"
                : "";
        }

        var (rows, current) = (RowsOf(shown), KeyOf(shown.Positions()));
        var (down, across) = shown.Inputs is [var first, var second, ..] ? (first, second) : (null, shown.Inputs[0]);
        string Heading(PanelState.Input? axis, Setting setting) =>
            axis is null ? "<td></td>" : $"<th>{HtmlEncode($"{axis.Name} = {setting[axis.Name]}")}</th>";
        var head = string.Concat(rows[0].Select(setting => Heading(across, setting)));
        string CellAt(Setting setting) => Cell(KeyOf(setting), current, hasGoal: shown.Goal is not null);
        var body = rows.Select(row => $"<tr>{Heading(down, row[0])}{string.Concat(row.Select(CellAt))}</tr>");
        return $"""<table aria-label="Outcome map"><tr><td></td>{head}</tr>{string.Concat(body)}</table>""";
    }

    private static int SizeOf(PanelState shown) =>
        shown.Inputs.Take(2).Aggregate(1, (size, axis) => size * axis.Options.Length);

    private static string KeyOf(Setting setting) => string.Join('\0', setting);

    private static Setting[][] RowsOf(PanelState shown) => shown.Inputs is [var down, var across, ..]
        ? Array.ConvertAll(Vary(shown.Positions(), down), row => Vary(row, across))
        : [Vary(shown.Positions(), shown.Inputs[0])];

    private static Setting[] Vary(Setting setting, PanelState.Input axis) =>
        Array.ConvertAll(axis.Options, label => new Setting(setting, StringComparer.Ordinal) { [axis.Name] = label });

    private string Cell(string key, string current, bool hasGoal)
    {
        var (label, kind, detail) = _known.GetValueOrDefault(key) ?? new("?", "none", "");
        var (symbol, color) = kind switch
        {
            "win" => ("★ ", "#d6e8f7"),
            "safe" => ("✔ ", hasGoal ? "#ffffff" : "#cdebdf"),
            "lucky" => ("≈ ", "#ecdaf0"),
            "refused" => ("⊘ ", "#dfe3e8"),
            "harm" => ("✘ ", "#fbdcd9"),
            _ => ("", "#ffffff"),
        };
        var border = key == current ? "3px solid #1f2933" : "1px solid #9aa5b1";
        return $"""<td style="text-align:center;color:#1f2933;background:{color};border:{border}">"""
            + $"<b>{symbol}{HtmlEncode(label)}</b><br>{HtmlEncode(detail)}</td>";
    }
}
