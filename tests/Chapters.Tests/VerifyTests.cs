using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;

namespace Chapters.Tests;

/// <summary>What is committed is what a run gives, on this machine too.</summary>
public sealed class VerifyTests
{
    private const string FirstChapter = "00-start-here.ipynb";

    public static TheoryData<string> OtherNotebooks =>
        [.. Book.Notebooks.Select(row => row.Data).Where(name => name != FirstChapter)];

    [Fact]
    public Task Verify_FirstChapter_IsAsCommitted() => VerifyAsync(FirstChapter);

    [Theory]
    [MemberData(nameof(OtherNotebooks))]
    [Trait("Runs", "InCi")]
    public Task Verify_OtherNotebook_IsAsCommitted(string notebook) => VerifyAsync(notebook);

    private static async Task VerifyAsync(string notebook)
    {
        var execution = await ExecutedNotebook.RunAsync(notebook);

        var findings = Verification.Of(execution);

        Assert.True(findings.Count == 0, string.Join('\n', findings));
        // A committed chart has a picture instead of its HTML, so only a run shows what a notebook's editor receives.
        Assert.All(
            execution.Executed!.Cells.SelectMany(cell => cell.Bundles()).Where(bundle => bundle.Data.ContainsKey(MimeBundle.Plotly)),
            chart => Assert.Equal(
                [MimeBundle.Plotly, MimeBundle.Html, MimeBundle.PlainText], chart.Data.Keys.Except([ControlBundle.MimeType])));
    }
}
