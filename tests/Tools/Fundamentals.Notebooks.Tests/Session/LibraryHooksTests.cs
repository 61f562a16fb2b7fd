using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Tests.Session;

public sealed class LibraryHooksTests : IDisposable
{
    private const string Observe = """
        var observe = (Func<Action, IDisposable>)AppContext.GetData("Notebook.ObserveSteps")!;
        """;

    private readonly SessionUnderTest _session = new();

    public void Dispose() => _session.Dispose();

    [Fact]
    public async Task ObserveSteps_ObserverThrows_EndsAnInfiniteLoop()
    {
        var turns = await _session.ValueAsync(Observe + """
            var turns = 0;
            using (observe(() => throw new TimeoutException()))
            {
                try { while (true) turns++; } catch (TimeoutException) { }
            }
            for (var i = 0; i < 3; i++) turns++;
            turns
            """);

        Assert.Equal("3", turns);
    }

    [Fact]
    public async Task WarnAtCellEnd_AsksAfterTheCell_AndShowsEachWarningOnce()
    {
        const string Cell = """
            var warn = (Func<Func<string>, bool>)AppContext.GetData("Notebook.WarnAtCellEnd");
            var isRead = false;
            warn(() => isRead ? null : "read");
            warn(() => "unread");
            warn(() => "unread");
            isRead = true;
            """;
        var outputs = new List<CellOutput>();

        await _session.Session.RunAsync(Cell, 1, outputs.Add)
            .WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);

        Assert.Equal(new StreamOutput(StreamName.Stderr, "Warning: unread\n"), Assert.Single(outputs));
    }

    [Fact]
    public async Task Display_OfTheFormattingLibrary_ShowsTheValueUnderTheCell()
    {
        var outputs = new List<CellOutput>();

        await _session.Session.RunAsync("System.DisplayExtensions.DisplayAs(\"<b>hi</b>\", \"text/html\");", 1, outputs.Add)
            .WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);

        // Once another test has loaded a notebook extension, .NET Interactive also prints the value.
        Assert.Equal("<b>hi</b>", Assert.Single(outputs.OfType<DisplayOutput>()).Data.TextOf(MimeBundle.Html));
    }
}
