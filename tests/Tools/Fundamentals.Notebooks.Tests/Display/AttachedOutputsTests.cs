using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Display;

public sealed class AttachedOutputsTests
{
    private const string Library = """
        class DisplayAboveAttribute : Attribute;
        class Verdict(string? chart)
        {
            [DisplayAbove] internal string? Chart => chart;
            internal string Unmarked => "unmarked";
            public override string ToString() => "verdict";
        }
        """;

    [Theory]
    [InlineData("new Verdict(\"chart\")", "chart", "verdict")]
    [InlineData("display(new Verdict(\"chart\"));", "chart", "verdict")]
    [InlineData("display(new Verdict(\"chart\"), \"text/plain\");", "verdict")]
    [InlineData("new Verdict(null)", "verdict")]
    public async Task Run_MarkedProperty_GetsAnOutputAboveItsOwner(string code, params string[] shown)
    {
        using var session = new SessionUnderTest();
        await session.ValueAsync(Library);

        var outputs = await session.RunAsync(code);

        var bundles = outputs.Select(output => (output as DisplayOutput)?.Data ?? ((ResultOutput)output).Data);
        Assert.Equal(shown, bundles.Select(bundle => bundle.Text));
    }
}
