using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Rewriting;

public sealed class DiscardedResultsTests
{
    private const string Library = """
        class DisplayWhenDiscardedAttribute : Attribute;
        int calls;
        [DisplayWhenDiscarded] string Grade(int score) => $"grade {score}, call {++calls}";
        [DisplayWhenDiscarded] void Log() { }
        string Unmarked() => "unmarked";
        """;

    [Fact]
    public async Task Run_MarkedCall_IsDisplayedOnceAndOnlyAsATopLevelStatement()
    {
        using var session = new SessionUnderTest();
        await session.ValueAsync(Library);
        (string Code, string[] Shown)[] cases =
        [
            ("Grade(1);", ["grade 1, call 1"]),
            ("Grade(1)", ["grade 1, call 1"]),
            ("Grade(1); // Done.\nGrade(\n2);\nGrade(3)", ["grade 1, call 1", "grade 2, call 2", "grade 3, call 3"]),
            ("display(Grade(1));", ["grade 1, call 1"]),
            ("var grade = Grade(1); grade = Grade(2); _ = Grade(3); Grade(4).Trim();", []),
            ("for (var i = 0; i < 3; i++) Grade(i);\nvoid Test() { Grade(1); }\nTest();", []),
            ("Unmarked(); Log();", []),
        ];

        foreach (var (code, shown) in cases)
        {
            var outputs = await session.RunAsync($"calls = 0;\n{code}");

            Assert.Equal(shown, outputs.Select(TextOf));
        }
    }

    [Fact]
    public async Task Run_ErrorAfterAMarkedCall_IsReportedAsIfNothingWasRewritten()
    {
        using var session = new SessionUnderTest();
        await session.ValueAsync(Library);

        var error = await session.ErrorAsync("Grade(1); missing++;");

        var report = string.Join('\n', error.Traceback);
        Assert.Contains("Grade(1); missing++;", report);
        Assert.DoesNotContain("display", report);
    }

    private static string? TextOf(CellOutput output) => output switch
    {
        DisplayOutput display => display.Data.Text,
        ResultOutput result => result.Data.Text,
        _ => output.ToString(),
    };
}
