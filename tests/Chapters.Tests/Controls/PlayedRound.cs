using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Controls;

/// <summary>Wins a round in a real front end, with its cell's <c>goal</c> or else with Show me.</summary>
internal static class PlayedRound
{
    /// <summary>Gets those of today's chapters that have a game.</summary>
    public static TheoryData<string> Chapters =>
        [.. Rotation.Chapters.Select(row => row.Data).Where(chapter => AllIn(chapter).Any())];

    /// <summary>Lists a chapter's games, each with the text of its goal.</summary>
    public static IEnumerable<(Cell Cell, string Goal)> AllIn(string chapter) =>
        from cell in Book.Load(chapter).Cells
        from state in cell.Bundles().Select(ControlBundle.StateOf)
        let goal = (string?)(state?["goal"]?["text"] ?? state?["attack"]?["board"]?["goal"])
        where goal is not null
        select (cell, goal);

    public static ILocator ShowMe(ILocator panel) =>
        panel.GetByRole(AriaRole.Button, new() { Name = "Show me", Exact = true });

    /// <summary>Says whether there was anything to win.</summary>
    public static async Task<bool> TryToWinAsync(ILocator panel, Cell cell)
    {
        if (cell.Metadata["goal"] is JsonObject goal)
        {
            foreach (var (name, label) in goal)
                await SetAsync(panel, name, $"{label}");
            await panel.Locator(".verdict.met").WaitForAsync();
            return true;
        }

        if (await ShowMe(panel).CountAsync() == 0)
            return false;
        await ShowMe(panel).ClickAsync();
        await panel.Locator("[data-tone=win]").WaitForAsync();
        return true;
    }

    private static async Task SetAsync(ILocator panel, string name, string label)
    {
        var input = JsonElement.Parse((await panel.GetAttributeAsync("data-state"))!).GetProperty("inputs")
            .EnumerateArray().Single(each => each.GetProperty("name").GetString() == name);
        var position = input.GetProperty("options").Deserialize<List<string>>()!.IndexOf(label);
        var field = panel.GetByLabel(name, new() { Exact = true });
        if (input.GetProperty("kind").GetString() == "toggle")
            await field.SetCheckedAsync(position == 1);
        else if (input.GetProperty("kind").GetString() == "order")
            await ClickStepsAsync(field, label.Split(" → "));
        else if (await field.GetAttributeAsync("role") == "radiogroup")
            await field.GetByRole(AriaRole.Radio).Nth(position).CheckAsync();
        else
            await field.FillAsync($"{position}");
    }

    private static async Task ClickStepsAsync(ILocator field, string[] steps)
    {
        foreach (var step in steps)
            await field.GetByRole(AriaRole.Button, new() { Name = step, Exact = true }).ClickAsync();
    }
}
