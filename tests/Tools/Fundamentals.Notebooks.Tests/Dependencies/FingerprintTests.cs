using Fundamentals.Notebooks.Dependencies;

namespace Fundamentals.Notebooks.Tests.Dependencies;

public sealed class FingerprintTests
{
    private const string Code = "var text = \"a // b\";\ntext.Length";

    [Theory]
    [InlineData("// A note.\n" + Code, true)]
    [InlineData(Code + " // A note.\n\n", true)]
    [InlineData("var text = \"a // b\"; /* A note. */\r\n\r\n    text.Length", true)]
    [InlineData("var text = \"a // c\";\ntext.Length", false)]
    [InlineData("vartext = \"a // b\";\ntext.Length", false)]
    [InlineData(Code + ";", false)]
    [InlineData(Code + " /* Unclosed.", false)]
    [InlineData("#!time\n" + Code, false)]
    [InlineData("#r \"a.dll\"\n" + Code, false)]
    public void Fingerprint_OfEditedCode_ChangesUnlessOnlyCommentsDo(string edited, bool isSame)
    {
        var token = TestContext.Current.CancellationToken;

        Assert.Equal(isSame, CellAnalyzer.Analyze(Code, token).Fingerprint == CellAnalyzer.Analyze(edited, token).Fingerprint);
    }
}
