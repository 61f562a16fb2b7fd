using System.Globalization;
using System.Xml.Linq;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class SystemDiagramTests
{
    private static readonly Dictionary<string, Action<SystemDiagram>> Mistakes = new()
    {
        ["names so far: a, b and c"] = system => system.Arrow("a", "typo"),
        ["'a' and 'd' are both at (0, 0)"] = system => system.Store("d", (0, 0)),
        ["Use a column from 0 to 4"] = system => system.Store("d", (5, 0)),
        ["a row from 0 to 3"] = system => system.Store("d", (0, -1)),
        ["'a' is used twice"] = system => system.Region("a", "b"),
        ["'right' overlaps 'left'"] = system => system.Region("left", "a", "b").Database("right", "b", "c"),
        ["two separate things"] = system => system.Region("r", "a").Arrow("r", "a"),
        ["already have two arrows"] = system => system.Arrow("a", "b").Arrow("b", "a").Arrow("a", "b"),
        ["nested 3 deep"] = system =>
            system.Region("r", "a").Database("d", "a").Transaction("t", "a").Region("s", "a", "b"),
        ["No box holds 'x'"] = system => system.Stale("x"),
        ["Name one of the boxes"] = system => system.Region("r", "a").Crash("r"),
    };

    public static TheoryData<string> Advice => [.. Mistakes.Keys];

    [Theory]
    [MemberData(nameof(Advice))]
    public void Describe_AMistake_SaysWhatToChange(string advice) =>
        Assert.Contains(advice, Assert.Throws<ArgumentException>(() => Mistakes[advice](ThreeInARow())).Message);

    [Fact]
    public void Draw_ThreeRegions_ShowsEverythingInItsPlace()
    {
        var diagram = new SystemDiagram("One gift card, three replicas", "About 10 ms after Ann freezes her card.")
            .Service("Ann", (0, 0), "is told “Frozen”")
            .Service("Checkout", (2, 0), "approves the order")
            .Store("replica 1", (0, 1), "frozen")
            .Store("replica 2", (1, 1), "active")
            .Store("replica 3", (2, 1), "active")
            .Stale("active")
            .Region("Frankfurt", "Ann", "replica 1")
            .Region("Washington", "replica 2")
            .Region("Tokyo", "Checkout", "replica 3")
            .Arrow("Ann", "replica 1", "frozen", "The nearest replica has the write.")
            .Arrow("Ann", "replica 2", "frozen", "The others don't have it yet.", ArrowStyle.InFlight)
            .Arrow("Ann", "replica 3", "frozen", style: ArrowStyle.InFlight)
            .Arrow("replica 3", "Checkout", "active", "The checkout reads a stale value.")
            .Draw();

        var svg = new SvgLayout(diagram);
        svg.AssertLegible("Three regions");
        Assert.Equal(4, svg.Texts.Count(text => text.Value == "frozen"));
        Assert.True(svg["Ann"].Right < svg["replica 2"].Left && svg["Ann"].Bottom < svg["replica 1"].Top);
        Assert.Equal(2, svg.StripedCount);
        Assert.Contains("3 The checkout reads a stale value.", svg.Prose);
        Assert.Contains("“replica 2” holds “active” (out of date)", diagram.AltText);
        Assert.Contains("“Tokyo” contains Checkout and replica 3", diagram.AltText);
    }

    [Fact]
    public void Draw_ABoxBetweenTheEnds_RoutesTheArrowAroundIt()
    {
        var diagram = ThreeInARow().Arrow("a", "c").Draw();

        // Only the arrow is drawn with a line this thick.
        var heights = XElement.Parse(diagram.Svg).Elements()
            .Where(shape => (string?)shape.Attribute("stroke-width") == "2.5")
            .Select(line => double.Parse(line.Attribute("d")!.Value.Split(' ')[^1], CultureInfo.InvariantCulture));
        var middle = new SvgLayout(diagram)["b"].Baseline - 5;
        Assert.Contains(heights, y => Math.Abs(y - middle) > 22);
    }

    [Fact]
    public void Draw_ACrash_IsMarkedOnItsBoxAndNumberedAfterEarlierArrows()
    {
        var system = ThreeInARow().Arrow("a", "b", sentence: "It calls.").Crash("c", "now", "It stays down.");

        var svg = new SvgLayout(system.Draw());

        Assert.Contains("c 2 crashes now", svg.Prose);
        Assert.EndsWith("1 It calls. 2 It stays down.", svg.Prose);
    }

    [Fact]
    public void Draw_ALostMessage_IsRedAndDescribedAsLost()
    {
        const string red = "#b9241a";
        var delivered = ThreeInARow().Arrow("a", "b", "write").Draw();
        var lost = ThreeInARow().Arrow("a", "b", "write", style: ArrowStyle.Lost).Draw();

        Assert.Contains("a → b: write, lost", lost.AltText);
        Assert.Contains(red, lost.Svg);
        Assert.DoesNotContain(red, delivered.Svg);
    }

    [Fact]
    public void Draw_ManyMessages_CountsTheOnesItOmits()
    {
        var messages = Enumerable.Range(1, 10_000).Select(number => $"m{number}");

        var svg = new SvgLayout(new SystemDiagram("Backlog").Queue("q", (0, 0), messages).Draw());

        Assert.Equal("Backlog q m1 m2 m3 9,997 more", svg.Prose);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public void Draw_RandomSystems_IsLegibleAndLosesNoLabel()
    {
        for (var seed = 1; seed <= Sweep.Of(2000); seed++)
        {
            var (system, labels) = RandomSystem(new Random(seed));

            var diagram = system.Draw();

            var svg = new SvgLayout(diagram);
            svg.AssertLegible($"Seed {seed}");
            Assert.True(svg.Width <= 840, $"Seed {seed} is {svg.Width} wide.");
            Assert.Empty(svg.ElementNames.Except(["style", "rect", "path", "text"]));
            Assert.DoesNotContain("NaN", diagram.Svg);
            Assert.All(labels, label => Assert.Contains(label, svg.Prose));
            Assert.Equal(diagram.Svg, system.Draw().Svg);
        }
    }

    private static SystemDiagram ThreeInARow() =>
        new SystemDiagram("A system").Service("a", (0, 0)).Service("b", (1, 0)).Service("c", (2, 0));

    /// <summary>Makes random calls, and skips those that the diagram refuses.</summary>
    private static (SystemDiagram System, List<string> Labels) RandomSystem(Random random)
    {
        string[] texts = ["x", "order 1", "<script>&\"", "more words than fit in a box", new('W', 300), "注文\0\n"];
        string Text() => texts[random.Next(texts.Length)];
        string? Sentence() => random.Next(3) == 0 ? Text() : null;
        var (columns, rows) = (random.Next(1, 6), random.Next(1, 5));
        (int, int) Place() => (random.Next(columns), random.Next(rows));
        List<string> names = ["first"], labels = [];
        string Known() => names[random.Next(names.Count)];

        var system = new SystemDiagram(Text(), Text()).Store("first", Place(), "x").Stale("x");
        Func<string, SystemDiagram>[] parts =
        [
            name => system.Service(name, Place(), Sentence()),
            name => system.Store(name, Place(), random.GetItems(texts, random.Next(7))),
            name => system.Queue(name, Place(), Text()),
            name => system.Region(name, Known(), Known()),
            name => system.Database(name, Known(), Known()),
            name => system.Transaction(name, Known()),
        ];
        foreach (var name in Enumerable.Range(0, random.Next(30)).Select(number => $"{number} {Text()}"))
        {
            if (Accepts(() => parts[random.Next(parts.Length)](name)))
                names.Add(name);
        }

        foreach (var label in Enumerable.Range(10, random.Next(25)).Select(number => $"L{number}"))
        {
            var style = (ArrowStyle)random.Next(4);
            if (Accepts(() => system.Arrow(Known(), Known(), $"{label} {Text()}", Sentence(), style)))
                labels.Add(label);
        }

        Accepts(() => system.Crash(Known(), Text(), Sentence()));
        return (system, labels);
    }

    private static bool Accepts(Func<SystemDiagram> call)
    {
        try
        {
            call();
            return true;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
