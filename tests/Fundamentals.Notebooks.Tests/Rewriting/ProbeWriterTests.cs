using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Rewriting;

public sealed class ProbeWriterTests : IDisposable
{
    private const string Probes = """
        static class Printer
        {
            public const string Members = "static System.Math Abs\nnew System.Version\nreceiver System.Version Major";

            public static T Used<T>(T value, string member, string location, Type constructing)
            {
                Console.Write($"{member}={value};");
                return value;
            }

            public static T Then<T>(T value, object probed) => value;
        }
        """;

    private readonly SessionUnderTest _session = new();

    [Fact]
    public async Task Run_AfterOptingIn_ProbesListedMembersInEvaluationOrder()
    {
        await _session.ValueAsync(Probes);
        Assert.Equal("", await _session.StdoutAsync("Math.Abs(-1)"));
        await _session.ValueAsync("using CellProbes = Printer;");

        Assert.Equal("Math.Abs=1;", await _session.StdoutAsync("using static System.Math; $\"{Abs(-1):N1}\""));
        Assert.Equal("Math.Abs=1;", await _session.StdoutAsync("(from n in new[] { -1 } select Math.Abs(n)).Sum()"));
        Assert.Equal("new Version=1.2;Version.Major=1.2;", await _session.StdoutAsync("new Version(1, 2).Major"));
        Assert.Equal(
            "new Version=1.2;Version.Major=1.2;", await _session.StdoutAsync("Version v = new(1, 2); v?.Major"));
        Assert.Equal("Math.Abs=1;", await _session.StdoutAsync("nameof(v.Major) + MathF.Abs(-2) + Math.Abs(-1)"));
        Assert.Equal("Math.Abs=0;", await _session.StdoutAsync("new[] { -1 }.AsQueryable().Sum(n => Math.Abs(n))"));
        Assert.StartsWith(
            "Cell 10, line 1, column 25: warning CS0162",
            (await _session.RunAsync("Math.Abs(1); if (false) v = null;")).OfType<StreamOutput>().First().Text);
    }

    [Theory]
    [InlineData("void Make() { var version = new Version(1, 2); }")]
    [InlineData("Version Make() => new Version(1, 2);")]
    [InlineData("void Make() => new Version(1, 2).ToString();")]
    [InlineData("Func<object> Make = () => new Version(1, 2);")]
    [InlineData("class Holder { Version version = new(1, 2); } object Make() => new Holder();")]
    public async Task Run_ProbeDoesNotCompile_ReportsTheStatementAsUnprobed(string declaration)
    {
        await _session.ValueAsync(Probes.Replace("Used<T>(T value, string member, string location, Type constructing)",
            "Used<T>(T value, string member, string location, Type constructing) where T : struct"));
        await _session.ValueAsync("using CellProbes = Printer;");

        Assert.Equal("", await _session.StdoutAsync(declaration));
        Assert.Equal("unprobed.Statement=0;", await _session.StdoutAsync("Make();"));
    }

    public void Dispose() => _session.Dispose();
}
