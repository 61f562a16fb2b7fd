using Fundamentals.Playground.Clusters;
using Fundamentals.Playground.Missions;
using Fundamentals.Playground.Page;

namespace Fundamentals.Book.Pages;

/// <summary>The playground's page, and its compact version on the front page. Scripts draw both.</summary>
internal static class PlaygroundPage
{
    /// <summary>The page's path within the book.</summary>
    public const string File = "playground.html";

    private const string Guide = "docs/playground.md";
    private const string MissionsFragment = "#missions";

    private const string Description =
        "Crash nodes, cut the network and drop messages in a running cluster, and see whether its clients notice.";

    public static string Render(BookPlan plan)
    {
        const string Fallback = """
            <h1>Playground</h1>
            <p>The playground runs a simulator in your browser, so it needs JavaScript and a web server.
            Start the book with the <code>serve</code> command and open the address that it prints.</p>
            """;
        var body = $"<main id=\"main\" class=\"playground\">\n{Embed(plan, "pg", Fallback)}</main>";
        return PageFrame.Wrap(plan, File, "Playground", body, PageAbilities.Playground, Description);
    }

    /// <summary>Renders the first mission.</summary>
    /// <param name="plan">The book.</param>
    /// <param name="fallback">The HTML to show where scripts can't start the simulator.</param>
    public static string RenderCompact(BookPlan plan, string fallback) => Embed(plan, "pg compact", fallback);

    /// <summary>
    /// Notebooks link to the guide, which also works on GitHub and in an editor: to a preset's heading, or to the
    /// missions' heading with a mission's title as the link's text. In a book with a playground, such a link opens the
    /// preset or the mission instead.
    /// </summary>
    /// <returns>The link's address on the page, or null if it isn't such a link.</returns>
    public static string? RunAddress(BookPlan plan, string page, string target, string fragment, string? text) =>
        plan.HasPlayground && plan.NameOf(target) == Guide && FindRun(fragment, text) is { } run
            ? $"{plan.Address(page, File)}#{run}"
            : null;

    private static string? FindRun(string fragment, string? text)
    {
        if (fragment == MissionsFragment && Mission.All.FirstOrDefault(each => each.Title == text) is { } mission)
            return $"mission={mission.Id}";
        return Preset.All.Any(preset => $"#{preset.Id}" == fragment) ? $"preset={fragment[1..]}" : null;
    }

    private static string Embed(BookPlan plan, string className, string fallback)
    {
        // The serializer escapes "<", so the data can't end its script element.
        var catalog = PlaygroundHost.CatalogJson([.. plan.Chapters.Select(page => page.File[..^".html".Length])]);
        return $"""
            <div class="{className}">{fallback}</div>
            <script type="application/json" id="playground-data">{catalog}</script>

            """;
    }
}
