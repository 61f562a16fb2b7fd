using System.Net;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>
/// Writes a run's log as HTML without scripts. Its styles are inline, because the book removes style sheets. Text
/// keeps the page's color and backgrounds are translucent, so it suits light and dark pages.
/// </summary>
internal static class LogHtml
{
    private const string Amber = "background-color:rgba(230,159,0,.28)";
    private const string Red = "background-color:rgba(230,50,30,.16)";
    private const string Gray = "background-color:rgba(128,128,128,.16)";
    private const string Rule = "border-top:1px solid rgba(128,128,128,.3)";
    private const string Dim = "opacity:.8";
    private const string Code = "font-family:ui-monospace,Menlo,Consolas,monospace;font-size:12px";

    // In characters. The rest of a longer statement is in its tooltip.
    private const int MaxCode = 90;
    private const int MaxWho = 24;

    public static string Of(LogView log)
    {
        var whole = log.WholeTitle is { } title ? $"<details><summary>{title}</summary>{Rows(log.Whole)}</details>" : "";
        var legend = log.Whole.Exists(line => line.Code.StartsWith('↳'))
            ? $""" <span style="{Dim}">(↳ continues a line)</span>"""
            : "";
        return """<div class="run-log" style="font-size:13px;line-height:18px;margin:8px 0;overflow-wrap:anywhere">"""
            + $"<div><strong>{log.Title}</strong>{legend}</div>{Rows(log.Open)}{whole}</div>";
    }

    private static string Rows(List<ShownRow> lines)
    {
        var timeWidth = lines.Select(line => line.Time.Length).DefaultIfEmpty().Max();
        var whoWidth = lines.Select(line => $"{line.Flow?.Node} {line.Flow?.Label}".Length).DefaultIfEmpty().Max();
        return string.Concat(lines.Select(line =>
            line.Skipped > 0 ? Gap(line.Skipped) : Row(line, timeWidth, Math.Min(whoWidth, MaxWho))));
    }

    private static string Gap(int rows) =>
        $"""<div style="{Dim};font-size:10px;line-height:12px">{LogText.Gap(rows)}</div>""";

    // On a phone, the code wraps below the time and the node.
    private static string Row(ShownRow line, int timeWidth, int whoWidth)
    {
        var isHarm = line.Facts.Any(fact => fact.Kind is FactKind.Harm or FactKind.Exception);
        var style = "display:flex;flex-wrap:wrap" + (line.Flow is null ? "" : $";{Rule}") + (isHarm ? $";{Red}" : "");
        var who = line.Flow is { } flow ? $"<b>{Encode(flow.Node)}</b> {flow.Label}" : "";
        var function = line.Function is { } name ? $""" <i style="{Dim};float:right">&ensp;in {Encode(name)}</i>""" : "";
        var facts = string.Join(' ', line.Facts.Select(Fact));
        return $"""<div style="{style}"><span style="width:{timeWidth}ch">{line.Time} </span>"""
            + $"""<span style="width:{whoWidth}ch">{who} </span>"""
            + $"""<div style="flex:1 1 300px;padding-left:28px">{Statement(line)}{facts}{function}</div></div>""";
    }

    private static string Statement(ShownRow line)
    {
        if (line.Code == "")
            return "";
        var isLong = line.Code.Length > MaxCode;
        var tooltip = isLong ? $" title=\"{Encode(line.Code)}\"" : "";
        var code = isLong ? line.Code[..MaxCode] + "…" : line.Code;
        return $"""<span style="{Dim};display:inline-block;width:28px;margin-left:-28px">{line.Number} </span>"""
            + $"""<span style="{Code}"{tooltip}>{Encode(code)}</span>&ensp;""";
    }

    private static string Fact(LogFact fact)
    {
        var text = Encode(LogText.Of(fact));
        return fact.Kind switch
        {
            FactKind.Harm or FactKind.Contrast or FactKind.Exception => $"""<b style="display:inline-block">{text}</b>""",
            FactKind.Meanwhile or FactKind.Remark => $"""<i style="display:inline-block">{text}</i>""",
            FactKind.Fault => $"""<b style="{Amber};display:inline-block;padding:0 4px">{text}</b>""",
            _ => $"""<span style="{Gray};display:inline-block;padding:0 4px">{text}</span>""",
        };
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
