using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Tests.Session;

public sealed class CellStatusTests
{
    private const string ReportTwice = """
        var show = (Action<string>)AppContext.GetData("Notebook.ShowStatus");
        show("starting");
        show("halfway");
        """;

    private readonly List<string?> _sent = [];
    private readonly Clock _clock = new();
    private readonly CellStatus _status;

    public CellStatusTests() => _status = new CellStatus(_sent.Add, _clock);

    [Fact]
    public void Show_EveryMillisecond_WaitsHalfASecondAndThenSendsFourPerSecond()
    {
        _clock.Milliseconds = 7_000;

        for (var elapsed = 0; elapsed <= 1_100; elapsed++)
        {
            _status.Show($"{elapsed}");
            _clock.Milliseconds++;
        }

        Assert.Equal(["500", "750", "1000"], _sent);
    }

    [Fact]
    public void Show_Null_ClearsAtOnceButOnlyWhatWasShown()
    {
        _status.Show("too soon");
        _status.Show(null);
        _clock.Milliseconds = 500;
        _status.Show("shown");
        _status.Show(null);
        _status.Show("too soon again");
        _status.Show(null);

        Assert.Equal(["shown", null], _sent);
    }

    [Fact]
    public async Task Hook_InACell_ReachesTheStatusLineOnlyUntilTheCellEnds()
    {
        using var session = new SessionUnderTest();
        List<CellOutput> outputs = [];
        _clock.MillisecondsPerReading = 300;

        await session.Session.RunAsync(ReportTwice, 1, outputs.Add, _status, TestContext.Current.CancellationToken);
        _status.Show("from a thread that was left running");

        Assert.Equal(["halfway", null], _sent);
        Assert.Empty(outputs);
    }

    [Fact]
    public async Task Hook_WithoutAStatusLine_PutsNothingOut()
    {
        using var session = new SessionUnderTest();

        Assert.Empty(await session.RunAsync(ReportTwice));
    }

    private sealed class Clock : TimeProvider
    {
        public long Milliseconds { get; set; }

        public long MillisecondsPerReading { get; set; }

        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp()
        {
            Milliseconds += MillisecondsPerReading;
            return Milliseconds;
        }
    }
}
