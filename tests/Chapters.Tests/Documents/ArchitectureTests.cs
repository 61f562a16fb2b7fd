using System.Xml.Linq;

namespace Chapters.Tests.Documents;

/// <summary>What docs/architecture.md says is true of the project files.</summary>
public sealed class ArchitectureTests
{
    private static readonly string Document = File.ReadAllText(Path.Combine(Book.Root, "docs", "architecture.md"));

    private static readonly string[] Projects =
        [.. Directory.EnumerateFiles(Path.Combine(Book.Root, "src"), "*.csproj", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];

    [Theory]
    [InlineData("Core")]
    [InlineData("Fundamentals", "Analyzers", "Core")]
    [InlineData("Controls")]
    [InlineData("Notebooks", "Controls")]
    [InlineData("Kernel", "Notebooks")]
    public void References_OfTheCoreAndTheHost_PointOneWay(string name, params string[] expected)
    {
        var project = Projects.Single(path => ShortName(path) == name);

        Assert.Equal(expected, ReferencesOf(project).Select(ShortName).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void References_FromALibraryToATool_AreOnlyThatToControls()
    {
        var references =
            from project in Projects
            where !IsTool(project) && ShortName(project) != "Cli"
            from reference in ReferencesOf(project).Where(IsTool)
            select $"{ShortName(project)} to {ShortName(reference)}";

        Assert.Equal(["Exercises to Controls"], references);
    }

    [Fact]
    public void Tables_HaveEveryFolder()
    {
        var source = Path.Combine(Book.Root, "src");
        var tools = Path.Combine(source, "Tools");
        var folders = Directory.GetDirectories(source).Except([tools]).Concat(Directory.GetDirectories(tools));

        Assert.All(folders, folder => Assert.Contains($"\n| [{Path.GetFileName(folder)}](", Document));
    }

    /// <summary>The examples are tested where their files are, and read in the document.</summary>
    [Theory]
    [InlineData("http.md", "Fundamentals.Integrations.Tests", "PaymentClient.cs")]
    [InlineData("http.md", "Fundamentals.Integrations.Tests", "PaymentTests.cs")]
    [InlineData("testing-your-service.md", "Fundamentals.Labs.Tests", "StockService.cs")]
    [InlineData("testing-your-service.md", "Fundamentals.Labs.Tests", "StockServiceTests.cs")]
    public void Examples_AreTheFilesThatAreTested(string document, string project, string file)
    {
        var code = File.ReadAllText(Path.Combine(Book.Root, "tests", project, "Example", file)).Split("Tests.Example;\n\n")[1]
            .Replace("    [Trait(\"Runs\", \"InCi\")]\n", "");

        Assert.Contains($"```csharp\n{code}```", File.ReadAllText(Path.Combine(Book.Root, "docs", document)));
    }

    private static string ShortName(string project) => Path.GetFileNameWithoutExtension(project.Replace('\\', '/'))
        .Replace("Fundamentals.", "").Replace("Shop.", "");

    private static bool IsTool(string project) => project.Replace('\\', '/').Contains("/Tools/Fundamentals.");

    private static IEnumerable<string> ReferencesOf(string project) => XDocument.Load(project)
        .Descendants("ProjectReference")
        .Select(reference => reference.Attribute("Include")!.Value);
}
