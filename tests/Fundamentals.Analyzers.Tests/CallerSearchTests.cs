using static Fundamentals.Analyzers.Tests.AnalyzedCode;

namespace Fundamentals.Analyzers.Tests;

public sealed class CallerSearchTests
{
    [Fact]
    public void Analyze_HelperInTheSameCell_WarnsOnceAtTheApi() => AssertCells("""
        DateTime Stamp(int depth) => depth == 0 ? «DateTime.UtcNow» : Stamp(depth - 1);
        DateTime Stamp(string unused) => DateTime.UtcNow;
        T Log<T>(T value) { Stamp(3); return value; }
        sim.AddClient("ann", async ann => Log(Log(1)));
        """);

    [Fact]
    public void Analyze_HelperInAnEarlierCell_WarnsAtEachSimulatedCall()
    {
        var warnings = AssertCells(
            "DateTime Stamp() => DateTime.UtcNow;",
            "string Receipt() => $\"{Stamp()}\";",
            "sim.At(1.Seconds, () => «Receipt»());",
            "Receipt(); sim.Run();",
            "void Pay() => «Receipt»(); sim.AddClient(\"ann\", async ann => Pay());");

        Assert.Equal(
            "DateTime.UtcNow (reached through Receipt) runs on the wall clock, not on virtual time, so the results "
            + "may be wrong. In a simulation, use app.Now, node.Now or sim.GetUtcNow().",
            Assert.Single(warnings).GetMessage());
    }

    [Fact]
    public void Analyze_HelperThatWasDefinedAgain_UsesTheNewDefinition() => AssertCells(
        "DateTime Stamp() => DateTime.UtcNow;",
        "DateTime Stamp() => sim.GetUtcNow().UtcDateTime;",
        "sim.At(1.Seconds, () => Stamp());");

    [Fact]
    public void Analyze_ConstructorsAndPropertiesOfAHelperClass_AreFollowed() => AssertCells(
        """
        class Order
        {
            public Guid Id { get; } = Guid.NewGuid();
            public TimeSpan Age => DateTime.Now - default(DateTime);
        }
        var before = new Order();
        """,
        "sim.At(1.Seconds, () => { Order order = «new()»; _ = («new Order()», before.Id, before.«Age»); });");

    [Theory]
    [InlineData("interface IClock { DateTime Read(); }", "public")]
    [InlineData("abstract class IClock { public abstract DateTime Read(); }", "public override")]
    public void Analyze_CallThroughAnAbstraction_WarnsUntilThereIsASecondImplementation(string type, string modifiers) =>
        AssertCells(
            $$"""{{type}} class SystemClock : IClock { {{modifiers}} DateTime Read() => DateTime.UtcNow; }""",
            "IClock clock = null; sim.At(1.Seconds, () => clock.«Read»());",
            $$"""class FakeClock : IClock { {{modifiers}} DateTime Read() => default; }""",
            "sim.At(1.Seconds, () => clock.Read());");

    [Fact]
    public void Analyze_GeneratorOrDelegateCreatedBeforeTheRun_WarnsUnlikeAPlainValue() => AssertCells(
        """
        var dice = new Random();
        Func<Guid> newId = () => Guid.NewGuid();
        var (started, roll) = (DateTime.UtcNow, dice.Next());
        var ids = Enumerable.Range(0, 3).Select(_ => newId()).ToList();
        """,
        "sim.At(1.Seconds, () => Console.Write((«dice».Next(), «newId»(), started, roll, ids[0])));");

    [Fact]
    public void Analyze_HazardPassedToAHelperThatSimulatesIt_Warns() => AssertCells(
        "void Experiment(Action work) => sim.At(1.Seconds, () => work());",
        "Experiment(() => «Guid.NewGuid»());",
        "Experiment(() => { });");

    [Fact]
    public void Analyze_HazardPassedToAHelperOnlyOutsideTheRun_IsSilent() => AssertCells("""
        int Roll(Random dice) => dice.Next(6);
        Roll(new Random());
        sim.At(1.Seconds, () => Roll(dice: new Random(1)));
        """);

    [Fact]
    public void Analyze_GeneratorPassedToANodeOrStoredInAField_Warns() => AssertCells("""
        class Shop(Random dice) : IStateMachine { public void Receive(INode node, Message message) { } }
        class Picker { Random dice; public Picker(Random dice) => this.dice = dice; public int Pick() => dice.Next(); }
        sim.AddNode("shop", new Shop(«new Random()»));
        var picker = new Picker(«Random.Shared»);
        sim.At(1.Seconds, () => picker.Pick());
        """);

    [Fact]
    public void Analyze_HelperSharedWithAnExperimentThatIsTimed_IsSilent() => AssertCells("""
        TimeSpan Measure(Action work) { var watch = Stopwatch.StartNew(); work(); return watch.Elapsed; }
        Measure(() => { sim.AddClient("ann", ann => ann.Delay(1.Seconds)); sim.Run(); });
        """);
}
