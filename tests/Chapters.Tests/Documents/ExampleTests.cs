using System.Xml.Linq;
using Chapters.Tests.Controls;
using Chapters.Tests.Determinism;
using Fundamentals.Faults;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;
using Fundamentals.Simulator;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Chapters.Tests.Documents;

/// <summary>The manual's listings and New Notebook's template. PackageTests builds some with the package.</summary>
public sealed class ExampleTests
{
    private const string Xunit = "class FactAttribute : Attribute;";

    private static readonly Listings Guide = Listings.ModelingGuide;

    [Fact]
    public void Readme_AsAProgram_CompilesWithOnlyTheTwoLibraries()
    {
        var runtime = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetDirectoryName(path) == runtime)
            .Append(typeof(FaultSearch).Assembly.Location)
            .Append(typeof(IStateMachine).Assembly.Location)
            .Select(path => MetadataReference.CreateFromFile(path));
        string[] files = ["global using System;", Listings.Readme.Code.Single()];

        var program = CSharpCompilation.Create("Example", files.Select(file => CSharpSyntaxTree.ParseText(file)), references);

        Assert.Empty(program.GetDiagnostics(TestContext.Current.CancellationToken));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Readme_InANewNotebook_PrintsTheOutputShownAndDrawsTheRun()
    {
        using var session = await StartAsync();

        var output = await session.TextOfAsync(Listings.Readme.Code.Single());

        Assert.Equal(Listings.Readme.Text[0], output.ReplaceLineEndings("\n"));
        Assert.Contains("Ann is charged twice", await session.TextOfAsync("Console.Write(Lifelines.Of(search));"));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task CoreReadme_EachExample_PrintsTheOutputShown()
    {
        var readme = new Listings("src/Fundamentals.Core/README.md");
        using var session = await StartAsync();

        List<string> outputs = [];
        foreach (var example in readme.Code)
            outputs.Add((await session.TextOfAsync(example)).ReplaceLineEndings("\n"));

        Assert.NotEmpty(outputs);
        Assert.Equal(readme.Text, outputs);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task ModelingGuide_StepByStep_FindsBothBugsAndThenPasses()
    {
        var search = Guide.Code[2];
        var test = Guide.Code[3];
        using var session = await StartAsync(Xunit, Guide.Code[0]);

        var attack = await ShownAttack.RunAsync(session, Guide.Code[1]);
        Assert.Equal("calm", attack.Status);
        Assert.Contains("every saved order ships", (await attack.ClickAsync("“Ship", "Lose")).Finding);
        Assert.Equal($"{Guide.Text[0]}fails", await SearchAndTestAsync(Guide.Code[0]));
        Assert.Equal($"{Guide.Text[1]}fails", await SearchAndTestAsync(Guide.Edited(diffs: 2)));
        var repaired = await SearchAndTestAsync(Guide.Edited(diffs: 3));
        Assert.Matches("(?s)^No failure.*passes$", repaired);
        Assert.Contains(Guide.Text[2], repaired);
        Assert.Matches("(?s)api crashes.*for good.*fails$", await SearchAndTestAsync(Guide.Edited(diffs: 4)));
        Assert.Matches("(?s)^No failure.*passes$", await SearchAndTestAsync(Guide.Edited(diffs: 6)));

        async Task<string> SearchAndTestAsync(string design)
        {
            await RunAsync(session, design, search, test);
            var text = await session.TextOfAsync("""
                Console.WriteLine(search);
                try
                {
                    new CheckoutTests().Checkout_UnderFaults_ShipsEachOrderOnce();
                    Console.Write("passes");
                }
                catch (SimulationException)
                {
                    Console.Write("fails");
                }
                """);
            return text.ReplaceLineEndings("\n");
        }
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task ControlsGuide_AttackCopiedAsCode_ReplaysTheRun()
    {
        using var session = await StartAsync();
        var attack = await ShownAttack.RunAsync(session, new Listings("docs/controls.md").Code[1]);

        var win = await attack.ClickAsync("“receipt 1”", "Lose");

        Assert.StartsWith("Ann is charged twice", await ResultOfAsync(session, win.Code, MimeBundle.PlainText));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task NewNotebook_DrawsItsBug_AndPassesWithTheSuggestedRepair()
    {
        var template = Path.Combine(Book.Root, "src/Fundamentals.Cli/Editor/Extension/new-notebook.ipynb");
        var cells = NotebookDocument.Load(template).Cells;
        var design = cells.Single(cell => cell.Id == "scenario").Source;
        var advice = cells.Single(cell => cell.Id == "repair").Source;
        using var session = await StartAsync();

        Assert.Matches("(?s)placed twice.*<img .*orders gains", await ResultOfAsync(session, design, MimeBundle.Html));
        Assert.Contains("replace `List<Order>` with `HashSet<Order>`", advice);
        await RunAsync(session, design.Edit("List<Order>", "HashSet<Order>"));

        var verdict = await session.TextOfAsync("Console.Write(search);");
        Assert.StartsWith("No failure", verdict);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task DiagramGuide_FirstListing_DrawsThePictureShown()
    {
        using var session = await StartAsync();

        var drawn = await ResultOfAsync(session, new Listings("docs/diagrams.md").Code[0], "image/svg+xml");

        await AssertIsShownAsync("lifelines.svg", drawn);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task DiagramGuide_SecondListing_DrawsTheReadmesMap()
    {
        using var session = await StartAsync(new Listings("docs/diagrams.md").Code[1]);

        var drawn = await session.TextOfAsync("Console.Write(map.ToLoopingSvg());");

        await AssertIsShownAsync("map.svg", drawn);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task DiagramGuide_PlotlyListing_DrawsAChartWithItsTitle()
    {
        using var session = await StartAsync();
        var listing = new Listings("docs/diagrams.md").Code.Single(code => code.Contains("withTitle"));

        Assert.StartsWith("Chart \"Latency under load\"", await ResultOfAsync(session, listing, "text/plain"));
    }

    [Theory]
    [InlineData("docs/services.md")]
    [InlineData("docs/http.md")]
    public void Guide_ReferencesTheCurrentPackage(string page) => Assert.Equal(
        typeof(FaultSearch).Assembly.GetName().Version!.ToString(3),
        XElement.Parse($"<Project>{new Listings(page).ProjectSettings}</Project>").Descendants("PackageReference").Single()
            .Attribute("Version")!.Value);

    private static async Task AssertIsShownAsync(string name, string drawn)
    {
        var picture = Path.Combine(Book.Root, "docs", "images", name);
        if (Environment.GetEnvironmentVariable("FUNDAMENTALS_ACCEPT_SNAPSHOTS") == "1")
            await File.WriteAllTextAsync(picture, drawn, TestContext.Current.CancellationToken);
        var shown = await File.ReadAllTextAsync(picture, TestContext.Current.CancellationToken);
        Assert.True(shown == drawn, $"To redraw {picture}, run this test with FUNDAMENTALS_ACCEPT_SNAPSHOTS=1.");
    }

    private static async Task<CSharpSession> StartAsync(params string[] cells)
    {
        var session = new CSharpSession(new() { WorkingDirectory = Book.FolderOf("00-start-here.ipynb") });
        await RunAsync(session, ["#!import \"setup.csx\"", .. cells]);
        return session;
    }

    private static async Task<string> ResultOfAsync(CSharpSession session, string cell, string mimeType)
    {
        List<CellOutput> outputs = [];
        var result = await session.RunAsync(cell, 2, outputs.Add).WaitAsync(Patience.Limit);
        Assert.Empty(result.Error?.Traceback ?? []);
        return outputs.OfType<ResultOutput>().Single().Data.Data[mimeType].ToString().ReplaceLineEndings("\n");
    }

    private static async Task RunAsync(CSharpSession session, params string[] cells)
    {
        foreach (var cell in cells)
            Assert.Equal("", await session.TextOfAsync(cell));
    }
}
