using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Tests.Session;

public sealed class BoundedOutputTests
{
    private static readonly OutputSize Limit =
        new(Characters: 10_000, long.MaxValue, Blocks: 20, RichCharacters: 50_000);

    private readonly OutputCollector _client = new(cellCount: 1);
    private readonly BoundedOutput _output;
    private int _messages;
    private Action? _received;

    public BoundedOutputTests() => _output = new(output =>
    {
        _messages++;
        _client.Add(0, output);
        _received?.Invoke();
    }, Limit);

    [Fact]
    public void Add_OneEndlessLine_KeepsBothEndsAndCountsTheRest()
    {
        foreach (var character in $"first{new string('x', 99_991)}last")
            Write($"{character}");

        Assert.Equal(
            [$"first{new string('x', 9_996)}", Note("85,999 characters"), $"{new string('x', 3_996)}last"], End());
    }

    [Fact]
    public void Add_AlternatingStreams_KeepsFewBlocksEachOnItsStream()
    {
        for (var i = 0; i < 1_000; i++)
            Write($"{i:D3}\n", i % 2 == 0 ? StreamName.Stdout : StreamName.Stderr);

        Assert.Equal(
            [.. Numbers(0, 21, "\n"), Note("969 lines (3,876 characters)"), .. Numbers(990, 10, "\n")], End());
        Assert.Equal(new StreamOutput(StreamName.Stderr, "999\n"), _client.OutputsOf(0)[^1]);
    }

    [Fact]
    public void Add_ManyDisplays_KeepsTheLastOnesUpToDateAndThenTheResult()
    {
        for (var i = 0; i < 1_000; i++)
            Display($"{i:D3}", $"id-{i}");
        Display("new first", "id-0", isUpdate: true);
        Display("new last", "id-999", isUpdate: true);
        _output.Add(new ResultOutput(MimeBundle.FromText("result")));
        Write("later");

        Assert.Equal(
            [
                "new first", .. Numbers(1, 20), Note("969 displayed values"),
                .. Numbers(990, 9), "new last", "result", "later",
            ],
            End());
    }

    [Fact]
    public void Add_LargePictures_CountsTheirData()
    {
        for (var i = 0; i < 10; i++)
            _output.Add(new DisplayOutput(As.Png(new byte[30_000])));

        Assert.Equal(Note("7 displayed values"), End()[2]);
    }

    [Theory]
    [InlineData("write")]
    [InlineData("display")]
    [InlineData("update")]
    [InlineData("result")]
    public void Add_OneHugeText_LeavesOutItsMiddleWithoutSplittingACharacter(string kind)
    {
        var text = $"<{Faces(50_000)}>";
        if (kind == "update")
            Display("small", "id");

        _output.Add(kind switch
        {
            "write" => new StreamOutput(StreamName.Stdout, text),
            "result" => new ResultOutput(MimeBundle.FromText(text)),
            _ => new DisplayOutput(MimeBundle.FromText(text), "id", IsUpdate: kind == "update"),
        });

        Assert.Equal([$"<{Faces(2_499)}\n… 93,002 characters left out …\n{Faces(1_000)}>"], End());

        static string Faces(int count) => string.Concat(Enumerable.Repeat("😀", count));
    }

    [Theory]
    [InlineData(MimeBundle.Html)]
    [InlineData(MimeBundle.Plotly)]
    public void Add_HugeRichForm_IsReplacedByANote(string type)
    {
        var content = $"[{string.Join(',', new int[30_000])}]";

        _output.Add(new ResultOutput(MimeBundle.From([new(type, content), new(MimeBundle.PlainText, "Zeros")])));

        Assert.Equal([$"Zeros\n… 60,001 characters of {type} left out …"], End());
        Assert.Null(Assert.IsType<ResultOutput>(_client.OutputsOf(0)[0]).Data.TextOf(type));
    }

    [Fact]
    public void Add_FloodOfUpdates_SkipsMostAndEndsWithTheLast()
    {
        Display("start", "id");
        for (var i = 1; i <= 20_000; i++)
            Display($"{i}", "id", isUpdate: true);

        Assert.Equal(["20000"], End());
        Assert.InRange(_messages, 1, 10_000);
    }

    [Fact]
    public void Add_FloodOfFrames_SkipsMostAndEndsWithTheLast()
    {
        for (var i = 1; i <= 20_000; i++)
        {
            _output.Add(new ClearOutput(Wait: true));
            Write($"frame {i}");
            Display("picture", $"id-{i}");
            Display($"picture {i}", $"id-{i}", isUpdate: true);
        }

        Assert.Equal(["frame 20000", "picture 20000"], End());
        Assert.InRange(_messages, 1, 10_000);
    }

    [Fact]
    public void Add_ClearAfterTheLimit_StartsAgain()
    {
        for (var i = 0; i < 100; i++)
            Display("old", $"id-{i}");

        _output.Add(new ClearOutput(Wait: false));
        Write("new");

        Assert.Equal(["new"], End());
    }

    [Fact]
    public async Task Add_ThenSilenceWhileTheCellRuns_ShowsTheLatestOutputInTheNote()
    {
        var isShown = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        _received = () =>
        {
            if (Shown()[^1] is var note && note.EndsWith("Your name?", StringComparison.Ordinal))
                isShown.TrySetResult(note);
        };

        for (var i = 0; i < 100; i++)
            Display("value", $"id-{i}");
        Write("Your name?");

        var text = await isShown.Task.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        Assert.Contains(": 70 displayed values left out so far.", text, StringComparison.Ordinal);
    }

    private static string Note(string amount) => $"… Output limit reached: {amount} left out …";

    private static IEnumerable<string> Numbers(int first, int count, string suffix = "") =>
        Enumerable.Range(first, count).Select(i => $"{i:D3}{suffix}");

    private void Write(string text, StreamName stream = StreamName.Stdout) =>
        _output.Add(new StreamOutput(stream, text));

    private void Display(string text, string id, bool isUpdate = false) =>
        _output.Add(new DisplayOutput(MimeBundle.FromText(text), id, isUpdate));

    private List<string> End()
    {
        _output.End();
        return Shown();
    }

    private List<string> Shown() => [.. _client.OutputsOf(0).Select(output => output switch
    {
        DisplayOutput display => display.Data.Text!,
        ResultOutput result => result.Data.Text!,
        _ => ((StreamOutput)output).Text,
    })];
}
