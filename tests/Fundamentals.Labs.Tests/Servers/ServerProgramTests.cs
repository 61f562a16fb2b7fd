namespace Fundamentals.Labs.Tests.Servers;

[Trait("Runs", "InCi")]
public sealed class ServerProgramTests : IDisposable
{
    // Under another name, so that this machine's own etcd isn't found.
    private const string Name = "test-etcd";

    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("3.3.25", false)]
    [InlineData("3.4.0", true)]
    [InlineData("3.10.1", true)]
    [InlineData("unknown", true)]
    public void IsInstalled_Etcd_DependsOnItsVersion(string version, bool isInstalled) =>
        Assert.Equal(isInstalled, InstallEtcd(version).IsInstalled);

    [Fact]
    public void Find_OnlyAnOldVersion_SaysWhichIsNeeded()
    {
        var etcd = InstallEtcd("3.3.25");

        Assert.Contains("etcd 3.4 or later", Assert.Throws<LabException>(etcd.Find).Message);
    }

    [Fact]
    public void Find_ANewVersionBehindAnOldOne_TakesTheNewOne() =>
        Assert.Equal(_folder[$"3.5.16/{Name}"], InstallEtcd("3.3.25", "3.5.16").Find());

    public void Dispose() => _folder.Dispose();

    private ServerProgram InstallEtcd(params string[] versions)
    {
        LabServers.Require();
        foreach (var version in versions)
            _folder.WriteScript($"{version}/{Name}", $"#!/bin/sh\necho 'etcd Version: {version}'\n");
        return EtcdCluster.Program with { Name = Name, Folders = [.. versions.Select(version => _folder[version])] };
    }
}
