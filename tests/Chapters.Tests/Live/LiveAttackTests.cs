using Chapters.Tests.Controls;
using Chapters.Tests.Pages;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveAttackTests(LiveEngine engine)
{
    [Fact]
    public async Task Attack_ClickedAndThenFixed_KeepsItsFaultsAndFollowsTheReadersRole()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        var cells = open.Page.Locator(".cell[data-key]:has(> .code)");
        var design = cells.Nth(1);
        var attack = cells.Nth(2);
        await design.Locator(".edit").ClickAsync();
        await attack.Locator(".edit").ClickAsync();
        await design.Locator(".cm-content").FillAsync(AttackedPayment.Design);
        await RunAsync(attack, AttackedPayment.Attack);
        var panel = attack.Locator(".outputs > control-panel");

        await AttackedPayment.BreakAndFixAsync(panel, code => RunAsync(design, code));

        await RunAsync(design, AttackedPayment.Design.Edit("ledger.Add(id);", "while (true) { }"));
        await attack.Locator(".run.stop").ClickAsync();
        await RunAsync(design, AttackedPayment.Design);
        await panel.Locator("[data-tone=harm]").WaitForAsync();

        await RunAsync(attack, "A mistake in the attack's own cell.");
        await attack.Locator(".error").WaitForAsync();
        await RunAsync(attack, AttackedPayment.Attack);
        await Expect(panel.Locator(".chip")).ToHaveCountAsync(2);
        await panel.GetByRole(AriaRole.Button, new() { Name = "Copy as C#" }).ClickAsync();
        await Expect(panel.Locator(".menu pre")).ToContainTextAsync("sim.Never(\"Ann pays twice\", () => ledger.Count > 1);");
        Assert.Empty(await Axe.ComplaintsAroundControlsAsync(open, "attack"));

        await open.Page.ReloadAsync();
        await attack.Locator(".cm-content", new() { HasText = "NetworkAttack" }).WaitForAsync();
        await attack.Locator(".run").ClickAsync();
        await Expect(panel.Locator(".earlier")).ToContainTextAsync("You won");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Map_TakesClicks_PlaysTheFirstWin_AndKeepsTheReadersTab()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        await open.Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        var attack = open.Page.Locator(".cell[data-key]:has(> .code)").Nth(2);
        await attack.Locator(".edit").ClickAsync();
        await RunAsync(attack, AttackedQuorum.Attack);

        await AttackedQuorum.WinAndWatchAsync(attack.Locator(".outputs > control-panel"));

        Assert.Empty(await Axe.ComplaintsAroundControlsAsync(open, "map"));
        Assert.Empty(open.Problems);
    }

    private static async Task RunAsync(ILocator cell, string code)
    {
        await cell.Locator(".cm-content").FillAsync(code);
        await cell.Locator(".run").ClickAsync();
        await cell.Locator(".run:not(.stop)").WaitForAsync();
    }
}
