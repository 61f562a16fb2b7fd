using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Tests.Documents;

public sealed class InputFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public void ReadText_File_GivesItsTextWithoutTheMark()
    {
        File.WriteAllBytes(_folder["a"], [0xEF, 0xBB, 0xBF, (byte)'x', 0xC3, 0xBC]);

        Assert.Equal("xü", InputFile.ReadText(_folder["a"]));
        Assert.True(InputFile.HasContent(_folder["a"]));
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    [InlineData("utf-32")]
    public void ReadText_MarkOfAnotherEncoding_IsFollowed(string encoding)
    {
        File.WriteAllText(_folder["a"], "Müller", System.Text.Encoding.GetEncoding(encoding));

        Assert.Equal("Müller", InputFile.ReadText(_folder["a"]));
    }

    [Theory]
    [InlineData("610A4DFC6C", "not valid UTF-8, because line 2 contains 0xFC")]
    [InlineData("EFBBBF4DFC6C", "not valid UTF-8, because line 1 contains 0xFC")]
    [InlineData("FFFE610000D86100", "not valid UTF-16")]
    public void ReadText_InvalidBytes_AreAnErrorThatNamesTheCause(string bytes, string cause)
    {
        File.WriteAllBytes(_folder["a"], Convert.FromHexString(bytes));

        Assert.Contains(cause, Assert.Throws<IOException>(() => InputFile.ReadText(_folder["a"])).Message);
    }

    [Fact]
    public void ReadText_TooLarge_IsAnErrorThatSaysHowMuchIsRead()
    {
        using (var file = File.Create(_folder["a"]))
            file.SetLength((InputFile.MaxMegabytes * 1024L * 1024) + 1);

        Assert.Equal($"The file '{_folder["a"]}' is larger than 256 MB, which is the size limit.", Assert.Throws<IOException>(() => InputFile.ReadText(_folder["a"])).Message);
        Assert.False(InputFile.HasContent(_folder["a"]));
    }

    [Fact]
    public async Task ReadText_DeviceOrPipe_IsEmptyAndNotOpened()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Has neither as a file.");
        using var make = System.Diagnostics.Process.Start("mkfifo", [_folder["pipe"]]);
        await make.WaitForExitAsync(TestContext.Current.CancellationToken);
        File.CreateSymbolicLink(_folder["link"], "/dev/zero");

        foreach (var path in new[] { _folder["pipe"], _folder["link"], "/dev/zero" })
        {
            Assert.Empty(await Task.Run(() => InputFile.ReadText(path), TestContext.Current.CancellationToken).WaitAsync(Patience.Limit, TestContext.Current.CancellationToken));
            Assert.False(InputFile.HasContent(path));
        }
    }

    public void Dispose() => _folder.Dispose();
}
