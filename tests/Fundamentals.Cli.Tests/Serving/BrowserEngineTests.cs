using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Serving;

public sealed class BrowserEngineTests
{
    [Fact]
    public void LastChange_IsThatOfTheNewestFileOutsideNodeModules()
    {
        using var folder = new TemporaryFolder();
        var day = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        File.SetLastWriteTimeUtc(folder.Write("a.cs", ""), day);
        File.SetLastWriteTimeUtc(folder.Write("FrontEnd/live/b.ts", ""), day.AddDays(1));
        File.SetLastWriteTimeUtc(folder.Write("FrontEnd/node_modules/c/c.js", ""), day.AddDays(2));
        Directory.CreateDirectory(folder["empty"]);

        Assert.Equal(day.AddDays(1), BrowserEngine.LastChange(new DirectoryInfo(folder.Path)));
    }
}
