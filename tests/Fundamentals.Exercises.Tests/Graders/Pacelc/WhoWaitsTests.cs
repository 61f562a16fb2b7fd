using QuorumPlan = System.Collections.Generic.Dictionary<string, (int W, int R)>;

namespace Fundamentals.Exercises.Tests.Pacelc;

[Trait("Runs", "InCi")]
public sealed class WhoWaitsTests
{
    [Theory]
    [InlineData("card", "2/2")]
    [InlineData("price", "3/1")]
    [InlineData("consent", "1/3 2/2 2/3")]
    [InlineData("reviews", "1/1 2/1")]
    public void Check_EverySettingOfOneKindOfData_PassesOnlyTheSoundOnes(string key, string sound)
    {
        var passing =
            from w in Enumerable.Range(1, 3)
            from r in Enumerable.Range(1, 3)
            where CheckSolutionWith(key, w, r).Status == CheckStatus.Solved
            select $"{w}/{r}";

        Assert.Equal(sound, string.Join(' ', passing));
    }

    [Theory]
    [InlineData("card", 2, 1, "in Tokyo, but still sees an active card", "on a healthy network")]
    [InlineData("card", 1, 2, "1 + 2 ≤ 3", "on a healthy network")]
    [InlineData("card", 3, 1, "“Freeze card” fails in Frankfurt", "while Tokyo is cut off")]
    [InlineData("card", 1, 3, "waits 239 ms for “Checkout”", "on a healthy network")]
    [InlineData("price", 2, 1, "still offers the old price", "on a healthy network")]
    [InlineData("price", 2, 2, "in Tokyo waits 169 ms for “Product page”", "on a healthy network")]
    [InlineData("consent", 1, 2, "sends an email", "on a healthy network")]
    [InlineData("reviews", 3, 1, "waits 239 ms for “Post review”", "on a healthy network")]
    public void Check_OneWrongSetting_StatesTheHarmAndDrawsIt(string key, int w, int r, string harm, string network)
    {
        var result = CheckSolutionWith(key, w, r);

        Assert.Contains(harm, result.Message);
        Assert.Equal($"“{key}” with W = {w} and R = {r}, {network}", result.Tried);
        Assert.Contains("3 of 4 kinds of data", result.Chart!.AltText);
    }

    [Theory]
    [InlineData(1, "approves a thief's order")]
    [InlineData(2, "waits 169 ms")]
    [InlineData(3, "waits 239 ms")]
    public void Check_OneQuorumForEverything_Fails(int quorum, string harm)
    {
        var result = Check(quorums =>
        {
            foreach (var data in ShopData.All)
                quorums[data.Key] = (quorum, quorum);
        });

        Assert.Contains(harm, result.Message);
    }

    [Theory]
    [InlineData(1, 3, "errors for “Set price”, “Newsletter job”")]
    [InlineData(2, 2, "errors for “Set price”")]
    public void Check_ASoundAnswer_SaysWhatFailsInTheConnectedCities(int w, int r, string cost)
    {
        var result = CheckSolutionWith("consent", w, r);

        Assert.Contains($"Another city is cut off: {cost} (before", $"{result}");
        Assert.NotNull(result.Chart);
    }

    [Theory]
    [InlineData("cart", 2, 2, "no data called “cart”")]
    [InlineData("card", 0, 3, "from 1 to 3")]
    [InlineData("card", 1, 4, "from 1 to 3")]
    public void Check_AnImpossibleSetting_SaysWhatIsAllowed(string key, int w, int r, string message) =>
        Assert.Contains(message, CheckSolutionWith(key, w, r).Message);

    [Fact]
    public void Check_AnUnfinishedAnswer_SaysWhatHappened()
    {
        Assert.Equal(CheckStatus.NotSolved, Check(_ => throw new NotSolvedException()).Status);
        Assert.Contains("no quorums for “price”", Check(quorums => quorums["card"] = (2, 2)).Message);
        Assert.Contains("no quorums for “card”", Check(null!).Message);
        Assert.Contains("KeyNotFoundException", Check(quorums => quorums["card"] = quorums["price"]).Message);
    }

    private static CheckResult CheckSolutionWith(string key, int w, int r) => Check(quorums =>
    {
        quorums["card"] = (W: 2, R: 2);
        quorums["price"] = (W: 3, R: 1);
        quorums["consent"] = (W: 1, R: 3);
        quorums["reviews"] = (W: 1, R: 1);
        quorums[key] = (w, r);
    });

    private static CheckResult Check(Action<QuorumPlan> configure)
    {
        using var folder = new Folder();
        return Chapter03.ChooseWhoWaits.Check(() => configure, folder.Options);
    }
}
