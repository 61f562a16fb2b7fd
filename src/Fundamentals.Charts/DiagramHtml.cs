using System.Net;
using System.Text;
using Fundamentals.Faults;

namespace Fundamentals.Charts;

/// <summary>
/// Wraps a diagram in an image element. Given bare SVG, JupyterLab and nbconvert lose the alt text, and JupyterLab
/// doesn't show the image at all in an untrusted notebook.
/// </summary>
internal static class DiagramHtml
{
    private const string Class = "fundamentals-image";

    // An SVG image follows the color-scheme of its element, which VS Code doesn't set from its theme.
    private const string FollowVsCodeTheme =
        $"<style>:is(.vscode-dark,.vscode-high-contrast) .{Class}{{color-scheme:dark}}"
        + $":is(.vscode-light,.vscode-high-contrast-light) .{Class}{{color-scheme:light}}</style>";

    /// <summary>
    /// Returns HTML that fits the window. The book and the VS Code extension give its <c>diagram-view</c> a stepper.
    /// </summary>
    public static string Of(Diagram diagram)
    {
        var data = Convert.ToBase64String(Encoding.UTF8.GetBytes(diagram.Svg));
        return $"""<div class="{Class}">{FollowVsCodeTheme}<diagram-view>"""
            + $"""<img src="data:image/svg+xml;base64,{data}" alt="{WebUtility.HtmlEncode(diagram.AltText)}" """
            + """style="max-width:100%"></diagram-view></div>""";
    }

    /// <summary>Returns a search's summary and, if it found a failure, its diagram and regression test.</summary>
    public static string Of(FaultSearch search)
    {
        var text = WebUtility.HtmlEncode($"{search}").Replace("\n", "<br>", StringComparison.Ordinal);
        var summary = $"""<div role="status">{text}</div>""";
        return search.Failure is null ? summary : summary + Of(Lifelines.Of(search))
            + "<details><summary>Regression test</summary>"
            + $"<pre>{WebUtility.HtmlEncode(search.ToTest())}</pre></details>";
    }

    /// <summary>Returns the same as plain text.</summary>
    public static string TextOf(FaultSearch search) =>
        search.Failure is null ? $"{search}" : $"{search}\n\n{Lifelines.Of(search)}\n\n{search.ToTest()}";
}
