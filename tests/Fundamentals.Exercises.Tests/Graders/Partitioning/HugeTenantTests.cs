using Fundamentals.Partitioning;
using Fundamentals.Simulator;
using KeyDesign = (
    System.Func<int, int, int, int, string> GetKey,
    System.Func<int, int, System.Collections.Generic.IEnumerable<string>> ListKeys);

namespace Fundamentals.Exercises.Tests.Partitioning;

[Trait("Runs", "InCi")]
public sealed class HugeTenantTests() : AnswerTests<Func<KeyDesign>>(Chapter10.OneHugeTenant, cases: 1)
{
    private const int Huge = TenantWorkload.HugeTenant;

    protected override Answers RightAnswers =>
    [
        () => Salt(pieces: 80),
        () => Salt(pieces: 200),
        () => Salt(pieces: 16, spell: (tenant, day, piece) => $"{day}/{tenant}/{piece}"),
        () => Salt(pieces: 40, spell: (tenant, _, piece) => tenant == Huge ? $"big {piece}" : $"pool {tenant % 16}"),
        () => Salt(pieces: 32, choose: (_, orderId) => (int)(KeyHash.Default.Of($"{orderId}") % 32)),
        SaltAtRandom,
    ];

    protected override Replies WrongAnswers =>
    [
        ("On the sale day, the busiest node takes … “7#0”", () => Salt(pieces: 1)),
        ("On the sale day … “7/102”", () => Salt(pieces: 1, spell: (tenant, day, _) => $"{tenant}/{day}")),
        ("several keys hash to one node", () => Salt(pieces: 4)),
        ("takes 100% of the orders", () => ((_, _, _, _) => "all", (_, _) => ["all"])),
        ("On the wholesale day", () => Salt(pieces: 80, choose: (customer, _) => customer)),
        ("On the normal day … “0”", () => Salt(pieces: 80, spell: (_, _, piece) => $"{piece}")),
        ("The average query asks … 50 of the 50 tenants", () => Salt(pieces: 16, smallPieces: 16)),
        ("The average query asks", () => Salt(pieces: 80, smallPieces: 2)),
        ("stored under “7#79” … and 76 more", () => (Salt(pieces: 80).GetKey, Salt(pieces: 79).ListKeys)),
        ("stored under “7#-", () => Salt(pieces: 80, choose: (_, orderId) => -orderId)),
        ("doesn't list", () => ((_, _, _, orderId) => $"{orderId}", (tenant, _) => [$"{tenant}"])),
        ("Tenant 7's query lists more than 200 keys", () => Salt(pieces: int.MaxValue)),
        ("Tenant 1's query lists no keys", () => ((_, _, _, _) => "all", (_, _) => null!)),
        ("lists a key that is null", () => ((_, _, _, _) => "all", (_, _) => [null!])),
        ("The partition key of … is null", () => ((_, _, _, _) => null!, (_, _) => ["all"])),
    ];

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData(2, CheckStatus.Wrong)]
    [InlineData(8, CheckStatus.Solved)]
    [InlineData(10, CheckStatus.Solved)]
    [InlineData(16, CheckStatus.Solved)]
    [InlineData(80, CheckStatus.Solved)]
    public void Check_AnySpellingOfAKey_GetsTheSameVerdict(int pieces, CheckStatus expected) => Assert.Empty(
        from prefix in (string[])["", "t", "tenant-", "tenant:", "orders/"]
        from separator in "#-_/:|. "
        from hasDay in (bool[])[false, true]
        let result = Check(() => Salt(pieces, spell: (tenant, day, piece) =>
            prefix + string.Join(separator, hasDay ? (int[])[tenant, day, piece] : [tenant, piece])))
        where result.Status != expected
        select $"{prefix}{separator} {hasDay}: {result.Got}");

    [Theory]
    [InlineData(1, "meets 2 of 5 budgets")]
    [InlineData(80, "meets 5 of 5 budgets")]
    public void Check_PassingOrNot_DrawsTheBudgets(int pieces, string title) =>
        Assert.Contains(title, Check(() => Salt(pieces)).Chart!.AltText);

    [Fact]
    public void Check_APassWithFewPieces_MentionsTheWorstRing()
    {
        Assert.Matches("^Correct.*worst ring", Check(() => Salt(pieces: 8)).Message);
        Assert.DoesNotContain("worst ring", Check(() => Salt(pieces: 80)).Message);
    }

    private static KeyDesign SaltAtRandom()
    {
        var random = new RandomStream(seed: 1, "salt");
        return Salt(pieces: 50, choose: (_, _) => random.Next(50));
    }

    private static KeyDesign Salt(
        int pieces, int smallPieces = 1, Func<int, int, int>? choose = null, Func<int, int, int, string>? spell = null)
    {
        choose ??= (_, orderId) => orderId;
        spell ??= (tenant, _, piece) => $"{tenant}#{piece}";
        return (
            (tenant, day, customer, orderId) => spell(tenant, day, choose(customer, orderId) % CountPieces(tenant)),
            (tenant, day) => Enumerable.Range(0, CountPieces(tenant)).Select(piece => spell(tenant, day, piece)));

        int CountPieces(int tenant) => tenant == Huge ? pieces : smallPieces;
    }
}
