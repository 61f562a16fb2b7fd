using System.Net;
using System.Text.Json.Nodes;
using Fundamentals.Book.Episodes;
using Fundamentals.Book.Pages;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live.Episodes;

/// <summary>Plays an episode's screens with a reader's own moves.</summary>
internal sealed class EpisodePlayer(IPage page, string notebook, Hand hand)
{
    public IReadOnlyList<Screen> Screens { get; } = EpisodeShapeTests.EpisodeOf(notebook).Screens;

    public ILocator GoOn => page.Locator(".screen button.go-on");

    private ILocator Panel => page.Locator(".screen control-panel");

    /// <summary>Waits for a screen, and wins it if it has a game.</summary>
    public async Task PlayAsync(Screen screen)
    {
        await Expect(page.Locator(".screen h1")).ToHaveTextAsync(screen.Words.Title);
        Assert.False(await page.Locator(".screen .edited").IsVisibleAsync(), $"{screen.Id} counts as edited.");
        if (screen.Fix is { } fix)
            await hand.RunAsync(fix.Answer);
        else if (screen.Goal is { } goal)
            await SetAsync(goal, ResultOf(screen.Cell, move: ""));
        else if (screen.Kind == ScreenKind.Round)
            await AttackAsync(screen.Cell);
        await Expect(GoOn).ToBeVisibleAsync();
        await Expect(page.Locator(".screen :is([aria-busy=true], .chart:not([data-drawn]))")).ToHaveCountAsync(0);
    }

    private async Task AttackAsync(string cell)
    {
        List<string> picks = [];
        foreach (var pick in ResultOf(cell, "answer")["attack"]!["picks"]!.AsArray().Select(each => $"{each}"))
        {
            var spots = ResultOf(cell, string.Join('\n', picks))["attack"]!["board"]!["spots"]!.AsArray();
            var (spot, offer) = spots.SelectMany(each => each!["offers"]!.AsArray(), (spot, offer) => (spot!, offer!))
                .First(each => $"{each.Item2["pick"]}" == pick);
            await hand.OpenMenuAsync($"{spot["text"]}", (string?)spot["group"]);
            await hand.PressAsync(hand.MenuItem($"{offer["text"]}"));
            picks.Add(pick);
            await Expect(Panel.Locator(".chip")).ToHaveCountAsync(picks.Count);
        }
    }

    private async Task SetAsync(IReadOnlyDictionary<string, string> goal, JsonNode start)
    {
        foreach (var (name, label) in goal)
        {
            var input = start["inputs"]!.AsArray().Single(each => $"{each!["name"]}" == name)!;
            var options = input["options"]!.AsArray().Select(option => $"{option}").ToList();
            var field = Panel.GetByLabel(name, new() { Exact = true });
            if ($"{input["kind"]}" == "order")
            {
                foreach (var step in label.Split(" → "))
                    await hand.PressAsync(field.GetByRole(AriaRole.Button, new() { Name = step, Exact = true }));
            }
            else if (await field.GetAttributeAsync("role") == "radiogroup")
            {
                await hand.ChooseAsync(field.GetByRole(AriaRole.Radio), options.IndexOf(label));
            }
            else
            {
                await hand.SlideAsync(field, options.IndexOf(label), options.Count);
            }
        }
    }

    private JsonNode ResultOf(string cell, string move)
    {
        var recording = JsonNode.Parse(new Recordings(Book.PathOf(notebook)).Read(cell)!)!;
        var pieces = recording["moves"]![move]!.AsArray();
        var html = string.Concat(pieces.Select(piece => recording["pieces"]![(int)piece!]));
        return JsonNode.Parse(WebUtility.HtmlDecode(html.Split('"')[1]))!;
    }
}
