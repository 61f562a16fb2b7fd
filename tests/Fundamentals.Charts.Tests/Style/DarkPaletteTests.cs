using System.Text.RegularExpressions;

namespace Fundamentals.Charts.Tests.Style;

public sealed partial class DarkPaletteTests
{
    [Fact]
    public void Of_Text_HasTheContrastWcagAsksFor()
    {
        Assert.True(Palette.ContrastOf(DarkPalette.Ink, DarkPalette.Paper) >= 7);
        Assert.True(Palette.ContrastOf(DarkPalette.Of(Palette.Reference), DarkPalette.Paper) >= 4.5);
        foreach (var ground in new[] { Palette.FaintGrey, Palette.FaintBlue, Palette.FaintGreen, Palette.FaintRed, Palette.Grid })
            Assert.True(Palette.ContrastOf(DarkPalette.Ink, DarkPalette.Of(ground)) >= 7, ground);
    }

    [Fact]
    public void Of_NameOfAFault_HasTheContrastWcagAsksForOnItsGround()
    {
        Assert.True(Palette.ContrastOf(Palette.Harm, Palette.FaintRed) >= 4.5);
        Assert.True(Palette.ContrastOf(DarkPalette.Of(Palette.Harm), DarkPalette.Of(Palette.FaintRed)) >= 4.5);
    }

    [Fact]
    public void Of_EveryColor_KeepsItsTextReadable() =>
        Assert.All(DarkPalette.Counterparts, pair =>
            Assert.True(Palette.ContrastOf(DarkPalette.Of(Palette.TextOn(pair.Key)), pair.Value) >= 4.5));

    [Fact]
    public void Of_LineColors_StandOut() =>
        Assert.All(Palette.Colors.Append(Palette.Harm), color =>
            Assert.True(Palette.ContrastOf(DarkPalette.Of(color), DarkPalette.Paper) >= 4.4, color));

    [Fact]
    public void Of_TextOnAColor_Stays() =>
        Assert.Equal([Palette.LightText, Palette.DarkText], new[] { Palette.LightText, Palette.DarkText }.Select(DarkPalette.Of));

    [Fact]
    public void Counterparts_TwoColors_DoNotBecomeOne()
    {
        Assert.Distinct(DarkPalette.Counterparts.Select(pair => pair.Key));
        Assert.Distinct(DarkPalette.Counterparts.Select(pair => pair.Value));
    }

    // A style sheet can't refer to the palette.
    [Fact]
    public void DiagramViewer_UsesThePalettesColors()
    {
        var styles = File.ReadAllText(Path.Combine(Repository(), "src", "Tools", "FrontEnd", "shared", "diagram", "styles.ts"));

        Assert.All([Palette.Ink, Palette.Neutral, Palette.Paper, Palette.Success], color =>
            Assert.Contains($"light-dark({color}, {DarkPalette.Of(color)})", styles));
    }

    // A colour that a chart brings along by itself has no counterpart, and would be drawn for white paper in the dark.
    [Fact]
    public void Charts_NoneHasAColorOfItsOwn()
    {
        var folder = Path.Combine(Repository(), "src", "Fundamentals.Charts");
        var literals = Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            .Where(file => !Path.GetFileName(file).EndsWith("Palette.cs", StringComparison.Ordinal))
            .SelectMany(file => Literal().Matches(File.ReadAllText(file)).Select(match => $"{Path.GetFileName(file)}: {match.Value}"));

        Assert.Empty(literals);
    }

    private static string Repository()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Fundamentals.sln")))
            folder = folder.Parent ?? throw new DirectoryNotFoundException($"There is no Fundamentals.sln above {AppContext.BaseDirectory}.");
        return folder.FullName;
    }

    [GeneratedRegex("\"#[0-9a-fA-F]{6}\"", RegexOptions.None, 1000)]
    private static partial Regex Literal();
}
