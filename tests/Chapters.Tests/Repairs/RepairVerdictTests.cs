namespace Chapters.Tests.Repairs;

/// <summary>A verdict depends on the statement, and not on the solution's timing or spelling.</summary>
[Trait("Runs", "InCi")]
public sealed class RepairVerdictTests
{
    private const string Spin = "while (app.Name != \"\") await app.Delay(TimeSpan.Zero);";

    public static TheoryData<string> Alternatives => [.. SoundAlternatives.All.Keys];

    [Theory]
    [MemberData(nameof(Alternatives))]
    public Task Check_AnAlternativeThatTheTextCallsSound_Passes(string name) =>
        SoundAlternatives.All[name]().AssertPassesAsync();

    [Theory]
    [InlineData("1.5", "PayRequest(order)", """PayRequest($"pay:{order}")""")]
    [InlineData("1.5", "PayRequest(order)", "PayRequest(order.ToUpper())")]
    [InlineData("17.5", "1.Seconds", "1.Minutes")]
    public Task Check_AHarmlessEdit_Passes(string exercise, string find, string replacement) =>
        Solutions.Of(exercise).Edit(find, replacement).AssertPassesAsync();

    [Theory]
    [InlineData("1.5", "PayRequest(order)", """PayRequest($"{order} at {shop.Now}")""", "2 charges for order 7")]
    [InlineData("1.5", "PayRequest(order)", """PayRequest($"{shop.Now}")""", "2 charges for order 7")]
    [InlineData("1.5", "PayRequest(order)", """PayRequest("pay")""", "confirmed without a charge")]
    [InlineData("17.5", "1.Seconds", "4.Minutes", "order is pending")]
    [InlineData("18.4", "if (put.Row.WrittenAt > Find(put.Key).WrittenAt)", "", "a load misses the saved number")]
    [InlineData("11.4", "Math.Max(received, transfer.TotalSeats)", "transfer.TotalSeats", "a fifth seat is sold")]
    [InlineData("12.6", "if (isNew)", "if (!isNew) return;", "✘ The warehouse doesn't acknowledge")]
    [InlineData("13.4", "catch (Exception)", "catch (TimeoutException)", "✘ The customer sees no reservation")]
    [InlineData("13.4", "await date", "await Task.WhenAny(app.Delay(1.Hours))", "✘ This request gets no response")]
    [InlineData("1.6", "??=", "=", "tried:    no fault")]
    [InlineData("11.4", "if (buyers.Contains(buy.Customer))", "if (buy is null)", "✘ Ann gets no ticket")]
    public async Task Check_AFlaw_FailsWithItsDamage(string exercise, string find, string replacement, string damage)
    {
        var verdict = await Solutions.Of(exercise).Edit(find, replacement).CheckAsync();

        Assert.StartsWith("✘", verdict);
        Assert.Contains(damage, verdict);
    }

    [Fact]
    public async Task Check_AJobThatDoesHarmAfterAnHour_Fails()
    {
        var answer = Solutions.Of("17.5")
            .Insert("""shop.Every(1.Hours, () => shop.Send("Stock", "release"));""", before: "shop.Map(");

        Assert.Contains("a paid order lacks its charge or copy", await answer.CheckAsync());
    }

    [Fact]
    public async Task Check_ABoxOfficeThatRepeatsItsTotalOnlyOnRequest_Fails()
    {
        var answer = Solutions.Of("11.4")
            .Delete("office.Every(5.Seconds, () => office.Send(peer, new Transfer(given)));")
            .Insert("office.Send(peer, new Transfer(given));", before: "if (CountSeatsLeft() == 0 ||");

        Assert.Contains("Only 3 of the 4 seats", await answer.CheckAsync());
    }

    [Fact]
    public async Task Check_ReplicasThatAcceptALateCopy_Fails()
    {
        var answer = SoundAlternatives.All["4.6, waiting for both replicas"]()
            .Delete("if (copy.Version > held.Version)");

        Assert.Contains("Ann's saved edit vanishes", await answer.CheckAsync());
    }

    [Theory]
    [InlineData("$\"v{held.Version}\"")]
    [InlineData("$\"{held} of at most 2 books\"")]
    public async Task Check_AShowThatHidesTheCart_AsksForAnother(string shown)
    {
        var verdict = await Solutions.Of("0.4").Edit("$\"{held}\"", shown).CheckAsync();

        Assert.Matches("^○ .*\n.*which cart left holds", verdict);
    }

    [Theory]
    [InlineData("16.4", "book.Stock - 1", "book.Stock - 1, Version = book.Version + 1", "new SaveBook(sold)")]
    [InlineData("16.4", "if (isSaved)", "while (!isSaved) await app.Call(\"store\", new SaveBook(sold));", "while (!")]
    [InlineData("12.6", "var batch", Spin + "var batch", "TimeSpan.Zero")]
    [InlineData("1.6", "address = null; //", Spin + "//", "TimeSpan.Zero")]
    [InlineData("8.4", "var maxWait", Spin + "var maxWait", "TimeSpan.Zero")]
    [InlineData("13.4", "var date", Spin + "var date", "TimeSpan.Zero")]
    [InlineData("2.5", "continue;", Spin, "TimeSpan.Zero")]
    [InlineData("18.7", "await user.Delay(5.Seconds)", "while (true) await user.Delay(TimeSpan.Zero)", "TimeSpan.Zero")]
    public async Task Check_AnEndlessLoop_ShowsItsTurns(string exercise, string find, string replacement, string turn)
    {
        var verdict = await Solutions.Of(exercise).Edit(find, replacement).CheckAsync();

        Assert.Matches("^✘ .*\n.*(loops without|The same kind of message)", verdict);
        Assert.True(verdict.Contains(turn, StringComparison.Ordinal), verdict);
    }

    [Theory]
    [InlineData("12.6", "app.Every(")]
    [InlineData("1.6", "app.Map(")]
    [InlineData("8.4", "app.Map(")]
    [InlineData("13.4", "app.MapPost(")]
    public async Task Check_AHarmlessExceptionWithoutAFault_PassesAndSaysSo(string exercise, string place)
    {
        var answer = Solutions.Of(exercise).Insert(
            "var runs = 0; app.Every(1.Seconds, () => { if (++runs == 1) throw new FormatException(); });", place);

        Assert.Matches("^✔ .*\n.*Even without a fault, .* throws FormatException", await answer.CheckAsync());
    }
}
