using Chapters.Tests.Determinism;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Designs;

/// <summary>The fault search on real bugs. Each script in this folder defines <c>Run(sim, isFixed)</c>.</summary>
public sealed class DesignSearchTests
{
    private const string Xunit = """
        class FactAttribute : Attribute;
        static class Assert { public static void Null(string? failure) => Console.Write(failure is null ? "passes" : "fails"); }
        """;

    private static readonly string Folder = Path.Combine(Book.Root, "tests", "Chapters.Tests", "Designs");

    public static TheoryData<string> Scripts => [.. Directory.GetFiles(Folder, "*.csx").Select(path => Path.GetFileName(path))];

    [Theory]
    [MemberData(nameof(Scripts))]
    [Trait("Runs", "InCi")]
    public async Task Search_WithoutOptions_FindsTheBugPrintsItsTestAndPassesTheFix(string script)
    {
        using var session = await StartAsync(File.ReadAllText(Path.Combine(Folder, script)));

        var test = await session.TextOfAsync("""var bug = FaultSearch.Run(sim => Run(sim, false)); Console.Write(bug.ToTest("Test"));""");

        Assert.Contains("scenario = sim => Run(sim, false);", test);
        Assert.Equal("fails", await session.TextOfAsync($"{test}\nTest();"));
        Assert.Equal("passes", await session.TextOfAsync($"{test.Edit("sim, false", "sim, true")}\nTest();"));
        Assert.Matches("(?s)Fault: .*Invariant broken", await session.TextOfAsync("Console.Write(Lifelines.Of(bug));"));
        Assert.StartsWith("No failure", await session.TextOfAsync("Console.Write(FaultSearch.Run(sim => Run(sim, true)));"));
    }

    private static async Task<CSharpSession> StartAsync(string design)
    {
        var session = new CSharpSession(new() { WorkingDirectory = Book.FolderOf("17-design.ipynb") });
        foreach (var cell in (string[])["#!import \"setup.csx\"", Xunit, design])
            Assert.Equal("", await session.TextOfAsync(cell));
        return session;
    }
}
