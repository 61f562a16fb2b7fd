using static Fundamentals.Analyzers.Tests.AnalyzedCode;

namespace Fundamentals.Analyzers.Tests;

public sealed class SimulatedCodeTests
{
    [Fact]
    public void Analyze_MembersOfANode_Warn() => AssertCells("""
        class Shop(Peers peers) : Protocol(peers)
        {
            Guid id = «Guid.NewGuid»();
            DateTime Opened { get; } = «DateTime.Now»;
            DateTime Time => «DateTime.Now»;
            public Shop() : this(null) => «Thread.Sleep»(1);
            protected override void Receive(Message message) => Reply(message, «Random.Shared».Next());

            static readonly DateTime Loaded = DateTime.Now;
            public static DateTime Unused() => DateTime.Now;
        }
        class Tagged(Guid tag) : IStateMachine { public void Receive(INode node, Message message) { } }
        class Order() : Tagged(«Guid.NewGuid»());
        """);

    [Theory]
    [InlineData("async Task Shop(Client ann) => await «Task.Delay»(1);")]
    [InlineData("void Beat(INode node) => node.Note($\"{«DateTime.Now»}\");")]
    [InlineData("Func<StoreClient, Task> script = ann => «Task.Delay»(1);")]
    public void Analyze_FunctionThatTakesAClientOrNode_Warns(string code) => AssertCells(code);

    [Theory]
    [InlineData("sim.At(1.Seconds, () => «Guid.NewGuid»());")]
    [InlineData("void Tick(object state) => «Guid.NewGuid»(); sim.CreateTimer(Tick, null, 1.Seconds, 1.Seconds);")]
    [InlineData("sim.AddNode(\"shop\", () => { «Guid.NewGuid»(); return null; });")]
    [InlineData("sim.AddService(\"shop\", app => app.MapGet(\"/\", call => HttpReply.OfJson(«Guid.NewGuid»())));")]
    public void Analyze_CallbackOfTheSimulation_Warns(string code) => AssertCells(code);

    [Theory]
    [InlineData("var watch = Stopwatch.StartNew(); sim.Run(); Console.Write(watch.Elapsed);")]
    [InlineData("var watch = Stopwatch.StartNew(); sim.RunWhile(() => watch.Elapsed < 1.Seconds);")]
    [InlineData("TimeSpan Time(Client ann) { var w = Stopwatch.StartNew(); ann.Simulation.Run(); return w.Elapsed; }")]
    [InlineData("Parallel.For(0, 9, _ => new Simulation((ulong)Random.Shared.Next()).Run());")]
    [InlineData("sim.At(Random.Shared.Next(9).Seconds, () => { });")]
    public void Analyze_CodeAroundTheRun_IsSilent(string code) => AssertCells(code);
}
