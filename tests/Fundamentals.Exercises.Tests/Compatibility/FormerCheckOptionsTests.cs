namespace Fundamentals.Exercises.Tests.Compatibility;

public sealed class FormerCheckOptionsTests : IDisposable
{
    private readonly Folder _folder = new();

    [Fact]
    public void ProgressIn_AnotherFile_ReadsThatFile()
    {
        Func<ProgressFile, ChapterProgress>[] chapters =
        [
            Chapter00.ProgressIn, Chapter01.ProgressIn, Chapter02.ProgressIn,
            Chapter03.ProgressIn, Chapter04.ProgressIn, Chapter10.ProgressIn,
        ];
        _folder.Progress.MarkSolved("2.1");
        _folder.Progress.MarkSolved("10.1");

        Assert.Equal([0, 0, 1, 0, 0, 1], chapters.Select(progressIn => progressIn(_folder.Progress).Solved));
    }

    // The default budget outlasts this wait, so only a shorter limit stops the answer before it returns.
    [Fact]
    public void TimeLimit_ShorterThanTheDefault_StopsABlockedAnswerEarlier()
    {
        using var never = new ManualResetEventSlim();
        var options = _folder.Options with { TimeLimit = TimeSpan.FromMilliseconds(10) };

        var result = Chapter10.HowMuchMoves.Check((_, _) => never.Wait(TimeSpan.FromSeconds(4)) ? 1 : 0, options);

        Assert.Contains("stopped", result.Got);
    }

    public void Dispose() => _folder.Dispose();
}
