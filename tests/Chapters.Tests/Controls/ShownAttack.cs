using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Controls;

/// <summary>One result of a cell's <c>NetworkAttack.Run</c>, and a way to click it as a reader would.</summary>
internal sealed class ShownAttack(ShownControls controls)
{
    /// <summary>Gets one of the statuses in board.ts, such as "broken" or "holds".</summary>
    public string Status => $"{Board["status"]}";

    public string Finding => $"{Board["finding"]}";

    /// <summary>Gets the picture's text alternative, the finding and the lesson.</summary>
    public string Text => controls.Text;

    public string Code => $"{Board["code"]}";

    /// <summary>Gets the menu, with entries such as "“OK” from Payments to Shop, at 20 ms: Lose it".</summary>
    public IEnumerable<(string Text, string Pick)> Offers =>
        from spot in Spots
        from offer in spot!["offers"]!.AsArray()
        select ($"{spot["text"]}: {offer!["text"]}", $"{offer["pick"]}");

    public XElement Timeline => controls.Timeline;

    public bool OpensOnMap => controls.OpensOnMap;

    public JsonArray Spots => Board["spots"]!.AsArray();

    private JsonObject Board => controls.Attack!.Board ?? throw new InvalidOperationException(controls.Text);

    private string[] Picks => controls.Attack!.Picks;

    public static async Task<ShownAttack> RunAsync(CSharpSession session, string code)
    {
        List<CellOutput> outputs = [];
        await session.RunAsync(code, 1, outputs.Add, TestContext.Current.CancellationToken);
        return new(Assert.Single(ShownControls.In(session, outputs)));
    }

    /// <summary>Chooses the first entry of the menu that contains both texts.</summary>
    public Task<ShownAttack> ClickAsync(string spot, string action)
    {
        var (_, pick) = Offers.FirstOrDefault(offer => offer.Text.Contains(spot) && offer.Text.Contains(action));
        Assert.True(pick is not null, $"The menu has only:\n{string.Join('\n', Offers.Select(offer => offer.Text))}");
        return AddAsync(pick);
    }

    public Task<ShownAttack> ShowMeAsync() => SetAsync(Picks, wantsAnswer: true);

    /// <inheritdoc cref="ShownControls.JudgeAsync"/>
    public Task<ShownControls.Verdict> JudgeAsync() => controls.JudgeAsync();

    public Task<ShownAttack> AddAsync(string pick) => SetAsync([.. Picks, pick]);

    /// <summary>Strikes with an earlier attack's faults, as a front end does after an edit.</summary>
    public Task<ShownAttack> ReplayAsync(ShownAttack earlier) => SetAsync(earlier.Picks);

    private async Task<ShownAttack> SetAsync(string[] picks, bool wantsAnswer = false) =>
        new(await controls.MoveAsync([new("attack", JsonSerializer.Serialize(new { picks, wantsAnswer }))]));
}
