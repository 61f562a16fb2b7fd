using Fundamentals.Exercises.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

[Trait("Runs", "InCi")]
public sealed class CartPageTests
{
    private const string Wrong = "wrong pages", Median = "median wait", Data = "data per page";
    private const string Refused = "errors (refused)", Silent = "errors (silent)", Longest = "longest wait";

    private static readonly CartDesign NoEviction = new() { EvictsOn = _ => false };

    private static readonly Dictionary<string, CartDesign> Sound = new()
    {
        ["a batch and eviction"] = new(),
        ["a retry after eviction"] = new() { Attempts = 2, Timeout = 500.Milliseconds },
        ["parallel calls"] = new() { BatchSize = 1, Attempts = 2 },
        ["eviction and a TTL"] = new() { Ttl = 4.Seconds },
        ["only a short TTL"] = NoEviction with { Ttl = 1.Seconds },
        ["a refresh in the background"] = NoEviction with { RefreshPeriod = 1.Seconds },
        ["sorted entries"] = new() { Render = entries => string.Join(',', entries.Order()) },
        ["another spelling of the query"] = new() { Fields = "&fields=Id%2C Name&fields=Cents" },
    };

    private static readonly Dictionary<string, (CartDesign Design, string[] Missed)> NearlyRight = new()
    {
        ["small batches in a row"] = (new() { BatchSize = 3, IsSequential = true }, [Median]),
        ["a lookup for every page"] = (new() { Ttl = TimeSpan.Zero }, [Median]),
        ["a lookup for every page after the move"] = (new() { CachesOnlyTheFirstAddress = true }, [Median]),
        ["whole books"] = (new() { Fields = "" }, [Data]),
        ["no price"] = (new() { Fields = "&fields=name" }, [Wrong]),
        ["cached prices"] = (new() { CachesPrices = true }, [Wrong]),
        ["an empty cart after an error"] = (new() { Fallback = "" }, [Wrong]),
        ["only five books"] = (new() { Render = entries => string.Join(", ", entries.Take(5)) }, [Wrong]),
        ["evicting only on errors"] = (new() { EvictsOn = error => error is HttpRequestException }, [Silent]),
        ["evicting only on timeouts"] = (new() { EvictsOn = error => error is TaskCanceledException }, [Refused]),
        ["retrying the old address"] = (NoEviction with { Attempts = 2 }, [Refused, Silent]),
        ["retrying it forever"] = (NoEviction with { Attempts = int.MaxValue }, [Refused, Silent, Longest, Data]),
        ["a long timeout"] = (new() { Timeout = 1.Seconds }, [Longest]),
        ["a timeout below the round trip"] = (new() { Timeout = 50.Milliseconds }, [Refused, Silent]),
    };

    private static readonly Dictionary<string, (Action<Service> Design, string Feedback)> Broken = new()
    {
        ["a constant"] = (app => app.Map((int[] _) => "Dune: 1000"), "“Dune: 1000, Emma: 1100, Ulysses: 1200”"),
        ["null"] = (app => app.Map((int[] _) => (string?)null), "wrong on 30 of 30 pages"),
        ["an array"] = (new CartDesign { Render = entries => entries.ToArray() }.Start, "isn't a string"),
        ["an exception"] = (new CartDesign { Render = _ => throw new FormatException() }.Start, "FormatException"),
        ["an exception in the startup"] = (_ => throw new FormatException(), "FormatException"),
        ["no handler"] = (_ => { }, "handler"),
        ["an unknown field"] = (new CartDesign { Fields = "&fields=price" }.Start, "no field “price”"),
        ["an unknown parameter"] = (new CartDesign { Fields = "&select=name" }.Start, "no parameter “select”"),
        ["an unknown book"] = (new CartDesign { Fields = ",99" }.Start, "no book with the ID “99”"),
        ["a fixed address"] = (CallFixedAddress, "catalog-42"),
    };

    public static TheoryData<string> SoundNames => [.. Sound.Keys];

    public static TheoryData<string> NearlyRightNames => [.. NearlyRight.Keys];

    public static TheoryData<string> BrokenNames => [.. Broken.Keys];

    [Fact]
    public void Check_TheOriginal_ShowsRightPagesButMissesEveryOtherBudget()
    {
        var result = Check(((RepairIt<Action<Service>>)Chapter01.RepairCartPage).Original);

        Assert.Equal([Refused, Silent, Median, Longest, Data], ListMissed(result));
        Assert.Contains("The customer has no page", $"{result}");
    }

    [Theory]
    [MemberData(nameof(SoundNames))]
    public void Check_ASoundDesign_PassesWithAChart(string name)
    {
        var result = Check(Sound[name].Start);

        Assert.Empty(ListMissed(result));
        Assert.Equal(CheckStatus.Solved, result.Status);
    }

    [Theory]
    [MemberData(nameof(NearlyRightNames))]
    public void Check_ANearlyRightDesign_MissesOnlyItsOwnBudgets(string name)
    {
        var (design, missed) = NearlyRight[name];

        var result = Check(design.Start);

        Assert.Equal(missed, ListMissed(result));
        Assert.Equal(CheckStatus.Wrong, result.Status);
    }

    [Fact]
    public void Check_ASlowRetry_ShowsTheCallToTheSilentServer()
    {
        var result = Check(new CartDesign { Attempts = 2, Timeout = 700.Milliseconds }.Start);

        Assert.Matches("to catalog-58.*The page waits for this call", $"{result}");
    }

    [Fact]
    public void Check_AWrongPageBeforeTheMove_LeavesTheMoveOutOfTheLog()
    {
        var result = Check(new CartDesign { CachesPrices = true }.Start);

        Assert.Contains("This page is wrong", $"{result}");
        Assert.DoesNotContain("a fault starts", $"{result}");
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(10)]
    public void Check_OnlyALongTtl_NeverPassesByLuck(int seconds) =>
        Assert.NotEmpty(ListMissed(Check((NoEviction with { Ttl = seconds.Seconds }).Start)));

    [Theory]
    [MemberData(nameof(BrokenNames))]
    public void Check_ABrokenAnswer_SaysWhatHappened(string name)
    {
        var (design, feedback) = Broken[name];

        var result = Check(design);

        Assert.Contains(feedback, $"{result.Message} {result.Expected} {result.Got}");
        Assert.NotEqual(CheckStatus.Solved, result.Status);
    }

    private static void CallFixedAddress(Service app) =>
        app.Map((int[] _) => app.Http().GetStringAsync("http://catalog-42/books?ids=1"));

    private static string[] ListMissed(CheckResult result)
    {
        Assert.True(result.Chart is not null, $"{result}");
        return [.. result.Chart.AltText.Split(". ").Where(row => row.Contains('>')).Select(row => row.Split(':')[0])];
    }

    private static CheckResult Check(Action<Service> design)
    {
        using var folder = new Folder();
        return Chapter01.RepairCartPage.Check(() => design, folder.Options);
    }
}
