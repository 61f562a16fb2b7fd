using static Fundamentals.Analyzers.Tests.AnalyzedCode;

namespace Fundamentals.Analyzers.Tests;

public sealed class UnionMatchesTests
{
    private const string Types = """
        record Pay;
        record Refund;
        union Command(Pay, Refund);
        record Envelope(object Body);
        """;

    [Theory]
    [InlineData("bool Test(Message m) => m.Body is «Command»;")]
    [InlineData("bool Test(Message m) => m.Body is not «Command» command;")]
    [InlineData("object Read(Message m) => («Command»)m.Body;")]
    [InlineData("int Read(Message m) => m.Body switch { «Command» => 1, _ => 0 };")]
    [InlineData("void Read(Message m) { switch (m.Body) { case «Command» command: break; } }")]
    [InlineData("void TimerFired(INode node, object timer) { if (timer is «Command») return; }")]
    public void Cell_ThatTestsABodyForAUnion_GetsAWarning(string code) =>
        Assert.Equal("SIM005", Assert.Single(AssertCells(Types, code)).Id);

    [Theory]
    [InlineData("bool Test(Message m) => m.Body is Pay;")]
    [InlineData("bool Test(Message m) => m.Is(out Command command);")]
    [InlineData("bool Test(Envelope envelope) => envelope.Body is Command;")]
    public void Cell_ThatTestsForACaseOrAnotherValue_GetsNoWarning(string code) =>
        Assert.Empty(AssertCells(Types, code));

    [Fact]
    public async Task Project_ThatTestsABodyForAUnion_GetsAWarning() => Assert.Single(
        await AssertProjectAsync(Types, "_ = new Message(1, \"a\", \"b\", new Pay()).Body is «Command»;"));
}
