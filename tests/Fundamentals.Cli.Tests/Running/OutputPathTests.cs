using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Tests.Running;

public sealed class OutputPathTests
{
    [Fact]
    public void Check_ATildeThatTheShellLeft_MeansTheHomeFolder()
    {
        var (home, folder) = (Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), Path.GetTempPath());

        Assert.Equal(Path.Combine(home, "course"), OutputPath.Check("DIR", "~/course", folder));
        Assert.Equal(Path.Combine(folder, "~course"), OutputPath.Check("DIR", "~course", folder));
    }
}
