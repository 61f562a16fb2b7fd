using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Controls;

/// <summary>An attack that opens on its map, and the steps through it that every front end must support.</summary>
internal static class AttackedQuorum
{
    public const string Attack = """
        NetworkAttack.Run(sim =>
        {
            string[] cities = ["Paris", "Oslo", "Tokyo"];
            foreach (var city in cities)
            {
                var held = "old";
                sim.AddDurableService(city, db => { db.Map("new", () => { held = "new"; }); db.Show(() => held); });
            }
            var ann = sim.AddUser("Ann", app => Task.WhenAll(cities.Select(city => app.Call(city, "new"))));
            sim.Never("Ann gets an error", () => ann.IsFinished && ann.IsServed is false);
            sim.RunFor(10.Seconds);
        }, new() { Picture = new() { OpensOnMap = true } });
        """;

    /// <param name="panel">The attack, before any click, on a page that allows motion.</param>
    public static async Task WinAndWatchAsync(ILocator panel)
    {
        var film = panel.Locator(".whole .film");
        await ClickAsync(panel, ".on-arrow circle");
        await Button(panel, "Lose it").ClickAsync();

        // The verdict doesn't wait for the film, which ends by itself.
        await panel.Locator("[data-tone=win]").WaitForAsync();
        await film.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await film.WaitForAsync(new() { State = WaitForSelectorState.Hidden });

        await Button(panel, "Back").PressAsync("Home");
        await Expect(film.Locator("text:text-is('old'):visible")).ToHaveCountAsync(3);
        await Button(panel, "Step").ClickAsync();
        await Expect(panel.Locator(".beat")).ToContainTextAsync("is lost");
        await Button(panel, "Step").ClickAsync();
        await Expect(film.Locator("text:text-is('old'):visible")).ToHaveCountAsync(1);
        await Expect(panel.Locator(".beat")).ToContainTextAsync("Oslo receives");

        // The arrows of the still picture aren't all there yet, so a click only brings that back.
        await panel.Locator(".whole .spots").ClickAsync();
        await Expect(film).ToBeHiddenAsync();
        await Expect(panel.Locator(".menu")).ToBeHiddenAsync();

        await Button(panel, "Timeline").ClickAsync();
        await panel.Locator(".chip").ClickAsync();
        await panel.Locator("diagram-view:has(img[alt^='Without a fault']) .whole .on-arrow circle").First.WaitForAsync();
        await Expect(Button(panel, "Timeline")).ToHaveAttributeAsync("aria-pressed", "true");

        await Button(panel, "Map").ClickAsync();
        await ClickAsync(panel, ".on-bar .box");
        await Expect(panel.Locator(".menu")).ToContainTextAsync("Crash");
    }

    private static ILocator Button(ILocator panel, string name) =>
        panel.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    // The layer around the handles takes the clicks, as it does those beside them.
    private static async Task ClickAsync(ILocator panel, string handles)
    {
        var handle = panel.Locator($".whole {handles}").First;
        await handle.WaitForAsync();
        await panel.Locator("diagram-view").ScrollIntoViewIfNeededAsync();
        await handle.ClickAsync(new() { Force = true });
    }
}
