namespace Chapters.Tests.Advice;

/// <summary>Chapter 10's short partitioners and its migration keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class PartitioningChapterTests(PartitioningChapterTests.Chapter chapter)
    : IClassFixture<PartitioningChapterTests.Chapter>
{
    private const string UnstagedRuns = """
        Func<string, string> UseRing(List<RingPoint> points) => key => FindOnRing(points, key);

        // The clients may list the nodes in different orders, unless the text says that the order matters.
        bool MovesKeysForNothing(Unstaged faults, Func<string[], Func<string, string>> build, bool isOrdered = false)
        {
            string[] old = [.. Keys.Numbered($"cluster-{faults.Seed}-", 2 + faults.Random.Next(7))];
            string[] grown = [.. old.Append("new").OrderBy(_ => isOrdered ? 0 : faults.Random.NextDouble())];
            var (before, after) = (build(old), build(grown));
            return keys.Take(200).Any(key => after(key) != before(key) && after(key) != "new");
        }

        // Customers write at any point of the plan, and retry at fir if cedar refuses.
        bool MigrationLosesAnItem(Unstaged faults, params string[] plan)
        {
            CartShard cedar = new() { IsServing = true }, fir = new();
            var (refused, items) = (new List<string>(), new List<string>());
            string CustomerOf(string item) => item[..1];
            foreach (var step in plan)
            {
                for (var writes = faults.Random.Next(4); writes > 0; writes--)
                {
                    items.Add($"{faults.Random.Next(3)}-{items.Count}");
                    if (!cedar.TryAdd(CustomerOf(items[^1]), items[^1]) && !fir.TryAdd(CustomerOf(items[^1]), items[^1]))
                        refused.Add(items[^1]);
                }
                if (step == "copy")
                    cedar.CopyTo(fir);
                cedar.IsServing &= step != "stop";
                fir.IsServing |= step == "start";
            }
            refused.ForEach(item => fir.TryAdd(CustomerOf(item), item));
            return items.GroupBy(CustomerOf).Any(cart => fir.Carts.GetValueOrDefault(cart.Key) != string.Join(", ", cart));
        }
        """;

    [Theory]
    [InlineData("MovesKeysForNothing(faults, names => UseRing(BuildRing(names)))", false)]
    [InlineData("MovesKeysForNothing(faults, names => UseRing(BuildVnodeRing(names, 20)))", false)]
    [InlineData("MovesKeysForNothing(faults, names => key => FindByRendezvous(names, key))", false)]
    [InlineData("MovesKeysForNothing(faults, names => key => FindByJumping(names, key), isOrdered: true)", false)]
    [InlineData("MovesKeysForNothing(faults, names => key => FindByJumping(names, key))", true)]
    [InlineData("MovesKeysForNothing(faults, names => key => FindByModulo(names, key), isOrdered: true)", true)]
    [InlineData("""MigrationLosesAnItem(faults, "copy", "copy", "stop", "copy", "start")""", false)]
    [InlineData("""MigrationLosesAnItem(faults, "copy", "copy", "copy", "stop", "start")""", true)]
    [InlineData("""MigrationLosesAnItem(faults, "copy", "stop", "start", "copy")""", true)]
    public async Task UnstagedRuns_GoWrong_OnlyWhereTheTextSays(string breaksGuarantee, bool goesWrong) => Assert.Equal(
        goesWrong,
        await chapter.RunAsync($"Unstaged.FailingSeeds({Sweep.Of(300, 50)}, 1.Seconds, faults => {breaksGuarantee})") != "");

    [Theory]
    [InlineData("""$"{order.Customer}/{order.Date}" """, false)]
    [InlineData("""$"{order.Customer}/{Hash(order.Id) % 4}" """, false)]
    [InlineData("order.Country.ToLower()[..1]", false)]
    [InlineData("order.Customer.ToUpper()", true)]
    public async Task AnnsPage_AsksOneNode_OnlyIfTheCustomerDeterminesTheKey(string key, bool asksOne) =>
        Assert.Equal($"{asksOne}", await chapter.RunAsync($"CanPageCompute(order => {key}).ToString()"));

    [Fact]
    public async Task FindOnRing_WithVnodes_AgreesWithTheLibrary() => Assert.Equal("0", await chapter.RunAsync("""
        var (shortRing, libraryRing) = (BuildVnodeRing(nodes, 100), ConsistentHashRing.Of(nodes));
        keys.Count(key => FindOnRing(shortRing, key) != libraryRing.NodeFor(key))
        """));

    [Theory]
    [InlineData("5", "80%", false)]
    [InlineData("6", "66%", false)]
    [InlineData("7", "85%", true)]
    [InlineData("8", "50%", false)]
    [InlineData("9", "89%", true)]
    public async Task Round1_EmptiesMostCarts_ButOnlyHalfWhenTheServersDouble(string servers, string share, bool wins)
    {
        await chapter.RunCellsAsync("grow-attack");

        var shown = await chapter.MoveAsync(("Servers", servers));

        Assert.Contains($"{share} of the customers find an empty cart", shown.Text);
        Assert.Equal(wins, shown.IsGoalMet);
    }

    [Theory]
    [InlineData("ash", "ash crashes, and the others cope")]
    [InlineData("oak", "oak crashes, and takes down the whole cluster")]
    [InlineData("oak", "(2) birch inherits 6% and crashes, overloaded at 41%")]
    [InlineData("oak", "(5) ash inherits 87% and crashes")]
    public async Task Round2_SpreadsEvenFromTheSmallestNode(string victim, string result)
    {
        await chapter.RunCellsAsync("crash-design", "crash-attack");

        var shown = await chapter.MoveAsync(("Crash", victim));

        Assert.Contains(result, shown.Text);
    }

    [Theory]
    [InlineData("2", "breakable")]
    [InlineData("100", "unbroken")]
    [InlineData("1000", "unbroken")]
    public async Task Round2_IsGreenOnlyWithManyVnodes(string vnodes, string verdict) => Assert.Equal(
        verdict, await chapter.JudgeAsync("crash-design", "Nodes = 1", $"Nodes = {vnodes}", "crash-attack"));

    [Theory]
    [InlineData("nodesWithFir", """Keys.Numbered("node-", 40)""")]
    [InlineData("100", "1000")]
    [InlineData("{productId}", "{productId}#{viewId % 2}")]
    [InlineData("{productId}", "{productId}#{viewId}")]
    [InlineData("{productId}", "{viewId % 100}")]
    public async Task Round3_WithoutAReadableSaltedCounter_IsNotGreen(string find, string replacement) =>
        Assert.Equal("breakable", await chapter.JudgeAsync("hot-design", find, replacement, "hot-attack"));

    [Fact]
    public async Task Round3_WithTheAnswersKey_IsGreen()
    {
        var key = ReaderSession.ListingOf("10-partitioning.ipynb", "hot-attack-why");

        Assert.Equal("unbroken", await chapter.JudgeAsync("hot-design", "$\"views:{productId}\"", key, "hot-attack"));
    }

    [Theory]
    [InlineData("order.Date", "breakable")]
    [InlineData("order.Country", "breakable")]
    [InlineData("order.Customer + order.Id", "breakable")]
    [InlineData("\"orders\"", "breakable")]
    [InlineData("order.Customer", "unbroken")]
    public async Task Round4_IsGreenOnlyWithTheCustomer(string key, string verdict) =>
        Assert.Equal(verdict, await chapter.JudgeAsync("key-design", "order.Id", key, "key-attack"));

    // Another name or hash function puts the pieces and the points elsewhere, so the advice has to hold for most.
    [Theory]
    [InlineData(5, 2000, 10, true)]
    [InlineData(5, 5000, 10, true)]
    [InlineData(7, 8000, 10, true)]
    [InlineData(5, 5000, 4, false)]
    [InlineData(7, 8000, 3, false)]
    public async Task Salting_CopesForNearlyEveryCounter_WithTenPiecesPerNode(int nodes, int views, int perNode, bool copes)
    {
        var count = await chapter.RunAsync($$"""
            var saltedRing = ConsistentHashRing.Of(allNodes[..{{nodes}}]);
            Enumerable.Range(0, 100).Count(name =>
            {
                var counter = new SaltedCounter($"deal-{name}", {{nodes * perNode}});
                for (var view = 0; view < {{views}}; view++)
                    counter.Increment();
                return MeasureLoad(saltedRing, counter.Pieces).All(node => node.Total <= 4000);
            })
            """);

        Assert.Equal(copes, int.Parse(count!) >= 90);
    }

    [Theory]
    [InlineData(4, 10, false)]
    [InlineData(4, 100, true)]
    [InlineData(7, 100, true)]
    [InlineData(60, 100, false)]
    [InlineData(60, 200, true)]
    public async Task Vnodes_AsRecommended_BalanceNearlyEveryRing(int nodes, int vnodes, bool isBalanced) => Assert.Equal(
        isBalanced,
        int.Parse((await chapter.RunAsync($"Enumerable.Range(0, 100).Count(seed => IsBalanced({nodes}, {vnodes}, seed))"))!) >= 90);

    [Theory]
    [InlineData(1, "fir takes keys from 1 of 4 nodes. Arcs to hand over: 1. Points: 5.")]
    [InlineData(300, "fir takes keys from 4 of 4 nodes")]
    public async Task DrawGrowth_CountsTheNodesThatGiveUpKeys(int vnodes, string expected) =>
        Assert.Contains(expected, await chapter.RunAsync($$"""
            var start = ConsistentHashRing.Of(nodes, new() { VirtualNodes = {{vnodes}} });
            DrawGrowth(start, start.Add("fir")).AltText
            """));

    [Theory]
    [InlineData("KeyHash.XxHash3(1).Of(key)", "only 20% have to", true)]
    [InlineData("ulong.Parse(key[5..])", "2,000 must move.*6,000 move for nothing", true)]
    [InlineData("(ulong)key.Length", "fir now owns 9,000 instead of 2,000", false)]
    [InlineData("0UL", "ash now owns 10,000 instead of 2,000", false)]
    [InlineData("4 * ulong.Parse(key[5..])", "ash used to own 10,000 instead of 2,500", false)]
    public async Task DrawMoves_WithAnotherHash_JudgesMovesOnlyIfTheKeysAreEven(string hash, string says, bool judges)
    {
        var text = await chapter.RunAsync(
            $"""DrawMoves("t", nodes, nodesWithFir, (list, key) => list[{hash} % (ulong)list.Length]).AltText""");

        Assert.Matches(says, text);
        Assert.Equal(judges, text!.Contains("must move", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("""[.. nodes, "fir", "elm", "pine", "yew"]""", " 0 move for nothing")]
    [InlineData("""["ash", "birch", "fir", "oak"]""", " 0 move for nothing")]
    [InlineData("""["ash", "birch", "oak", "fir"]""", @"only 25% have to.* 2,\d{3} move for nothing")]
    [InlineData("""[.. nodes, "oak"]""", "shares change.*only 15% have to.*oak gains")]
    public async Task DrawMoves_BlamesOnlyMovesThatNoNewShareNeeds(string after, string expected) => Assert.Matches(
        expected, await chapter.RunAsync($"""DrawMoves("t", nodes, {after}, FindByModulo).AltText"""));

    [Fact]
    public async Task DrawMoves_OfReorderedNodes_NeedsNoMove() => Assert.Matches(
        "order changes.* 0 must move",
        await chapter.RunAsync("""DrawMoves("t", nodes, [.. Enumerable.Reverse(nodes)], FindByModulo).AltText"""));

    [Fact]
    public async Task Salting_OfTwoCountersOnOneCluster_KeepsBothTotalsAndCopes() =>
        Assert.Equal("4000 4000 True", await chapter.RunAsync("""
            SaltedCounter[] deals = [new("deal-1", 10 * allNodes.Length), new("deal-11", 10 * allNodes.Length)];
            for (var view = 0; view < 8000; view++)
                deals[view % 2].Increment();

            // This throws if the counters have a piece's name in common.
            var allPieces = deals.SelectMany(deal => deal.Pieces).ToDictionary();
            var busiest = MeasureLoad(ConsistentHashRing.Of(allNodes), allPieces).Max(node => node.Total);
            $"{deals[0].Read()} {deals[1].Read()} {busiest <= 4000}"
            """));

    [Fact]
    public async Task FindByModulo_AndAClientWithAnotherStableHash_DisagreeAboutMostKeys() =>
        Assert.Equal("True", await chapter.RunAsync("""
            string FindByCrc(string key) =>
                nodes[System.IO.Hashing.Crc32.HashToUInt32(Encoding.UTF8.GetBytes(key)) % nodes.Length];
            $"{keys.Count(key => FindByCrc(key) != FindByModulo(nodes, key)) > keys.Count / 2}"
            """));

    public sealed class Chapter() : ReaderSession("10-partitioning.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "modulo-by-hand", "ring-by-hand", "crash-design", "vnodes", "salting", "key-design",
                "key-attack", "target-run", "rendezvous-scores", "jump-moves", "shard-server");
            await RunAsync(string.Join('\n', UnstagedFaults.Cell, UnstagedRuns));
        }
    }
}
