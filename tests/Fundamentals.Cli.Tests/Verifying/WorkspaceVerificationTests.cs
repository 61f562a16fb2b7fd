using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Tests.Verifying;

public sealed class WorkspaceVerificationTests
{
    [Fact]
    public void FirstDifference_ChartThatAnEditorRewrote_IsNone()
    {
        var saved = Chart(new(MimeBundle.Plotly, """{"layout":{"autosize":true}}"""), new(MimeBundle.Png, "AAAA"));
        var now = Chart(new(MimeBundle.Plotly, """{"layout":{}}"""), new(MimeBundle.Html, "<div></div>"));

        Assert.Null(WorkspaceVerification.FirstDifference(Code(saved), Code(now)));

        static DisplayOutput Chart(params KeyValuePair<string, string>[] forms) =>
            new(MimeBundle.From([.. forms, new(MimeBundle.PlainText, "Latency")]));
    }

    [Fact]
    public void FirstDifference_TextSavedInPiecesAndWithoutItsWarning_IsNone()
    {
        var saved = Code(Printed("one "), Printed("two"));
        var now = Code(new StreamOutput(StreamName.Stderr, "warning"), Printed("one two"));

        Assert.Null(WorkspaceVerification.FirstDifference(saved, now));
    }

    [Fact]
    public void FirstDifference_SavedErrorThatIsGone_IsReported() => Assert.Contains(
        "saved: TimeoutException",
        WorkspaceVerification.FirstDifference(Code(new ErrorOutput("TimeoutException", "", [])), Code(Printed("ok"))));

    [Fact]
    public void FirstDifference_ControlSavedAtAnotherSetting_IsNone()
    {
        const string controls = "application/vnd.fundamentals.controls+json";

        Assert.Null(WorkspaceVerification.FirstDifference(Code(Control("W = 2")), Code(Control("W = 1"))));

        static DisplayOutput Control(string text) =>
            new(MimeBundle.From([new(controls, "{}"), new(MimeBundle.PlainText, text)]));
    }

    [Theory]
    [InlineData("Run()", "", "2 solved", true)]
    [InlineData("Chapter00.Progress\n", "", "2 solved", false)]
    [InlineData("Run()", "varies", "none solved", false)]
    [InlineData("Run()", "measures", "2 solved", false)]
    [InlineData("Run()", "measures", "none solved", true)]
    public void FirstDifference_OtherText_IsReportedUnlessTheCellMayVary(
        string source, string tag, string now, bool isReported)
    {
        var cell = Parse(source, tag);

        var difference = WorkspaceVerification.FirstDifference(
            cell.WithOutputs([Printed("1 solved")], 1), cell.WithOutputs([Printed(now)], 1));

        Assert.Equal(isReported, difference is not null);
    }

    private static StreamOutput Printed(string text) => new(StreamName.Stdout, text);

    private static Cell Code(params CellOutput[] outputs) => Parse("Run()").WithOutputs(outputs, 1);

    private static Cell Parse(string source, params string[] tags) =>
        NotebookDocument.Parse(NotebookText.Of(NotebookText.Code(source, tags)), "a.ipynb").Cells[0];
}
