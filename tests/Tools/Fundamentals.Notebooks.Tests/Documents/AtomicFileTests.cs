using System.Text;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Notebooks.Tests.Documents;

public sealed class AtomicFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public void Write_SeveralAtOnce_LeaveOneOfThemWholeAndNothingElse()
    {
        string[] contents = [.. Enumerable.Range(0, 200).Select(i => new string((char)('a' + (i % 26)), 10_000 + i))];

        Parallel.ForEach(contents, content => AtomicFile.Write(_folder["x"], Encoding.UTF8.GetBytes(content)));

        Assert.Contains(_folder.Read("x"), contents);
        Assert.Equal([_folder["x"]], Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void Write_ThroughLinks_ReplacesWhatTheyLeadTo()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating a link needs privileges.");
        _folder.Write("real/notes", "old");
        File.CreateSymbolicLink(_folder["second"], Path.Combine("real", "notes"));
        File.CreateSymbolicLink(_folder["first"], "second");

        AtomicFile.Write(_folder["first"], "new"u8);

        Assert.Equal("new", _folder.Read("real/notes"));
        Assert.Equal("second", new FileInfo(_folder["first"]).LinkTarget);
    }

    [Fact]
    public void Write_FileThatOthersMayNotRead_StaysSo()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A folder there decides who may read its files.");
        _folder.Write("x", "old");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(_folder["x"], UnixFileMode.UserRead | UnixFileMode.UserWrite);

        AtomicFile.Write(_folder["x"], "new"u8);

        Assert.Equal("new", _folder.Read("x"));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, OperatingSystem.IsWindows() ? default : File.GetUnixFileMode(_folder["x"]));
    }

    public void Dispose() => _folder.Dispose();
}
