using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Kernelspecs;

namespace Fundamentals.Cli.Tests.Kernelspecs;

public sealed class KernelInstallerTests : IDisposable
{
    private const string Name = "fundamentals-csharp";
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task InstallAsync_Nothing_WritesTheSpecAndTheProgram()
    {
        var installed = await InstallAsync();

        Assert.False(installed.Replaced);
        Assert.Equal(_folder[$"{Name}/kernel-1/Fundamentals.Kernel.dll"], installed.Program);
        Assert.Equal("program", File.ReadAllText(installed.Program));
        var host = DotnetHost.WithFallback(DotnetHost.Path);
        var expected = new JsonObject
        {
            ["argv"] = new JsonArray([.. host, installed.Program, "--connection-file", "{connection_file}"]),
            ["display_name"] = "C# (Fundamentals)",
            ["language"] = "C#",
            ["interrupt_mode"] = "message",
            ["env"] = new JsonObject { ["DOTNET_EnableDiagnostics"] = "0", ["DOTNET_GCgen0size"] = "400000" },
            ["metadata"] = new JsonObject { ["product"] = "Fundamentals", ["plotly.js"] = $"kernel-1/{PlotlyJs.FileName}" },
        };
        Assert.True(JsonNode.DeepEquals(expected, JsonNode.Parse(_folder.Read($"{Name}/kernel.json"))));
        Assert.Equal(PlotlyJs.Source, _folder.Read($"{Name}/kernel-1/{PlotlyJs.FileName}"));
        Assert.True(Path.IsPathRooted(DotnetHost.Path) && File.Exists(DotnetHost.Path), DotnetHost.Path);
    }

    [Fact]
    public async Task InstallAsync_ThreeTimes_KeepsTheProgramThatMayBeRunning()
    {
        await InstallAsync();
        await InstallAsync();
        var third = await InstallAsync();

        Assert.True(third.Replaced);
        Assert.Equal(["kernel-2", "kernel-3", "kernel.json"], Entries(Name));
        Assert.Contains("kernel-3", _folder.Read($"{Name}/kernel.json"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"argv":["python"],"display_name":"Other","language":"python"}""")]
    [InlineData("""{"metadata":{"product":"Another"}}""")]
    [InlineData("not json")]
    public async Task InstallAsync_OverAnotherProduct_LeavesItUnlessForced(string spec)
    {
        _folder.Write($"{Name}/kernel.json", spec);

        var error = await Assert.ThrowsAsync<UserException>(() => InstallAsync());

        Assert.Equal($"{_folder[Name]} belongs to another product and was left unchanged. Choose another --name, or replace it with --force.", error.Message);
        Assert.Equal(spec, _folder.Read($"{Name}/kernel.json"));
        Assert.Equal(["kernel.json"], Entries(Name));
        Assert.True((await InstallAsync(force: true)).Replaced);
        Assert.Contains("Fundamentals", _folder.Read($"{Name}/kernel.json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task InstallAsync_IntoAFolderOfOtherFiles_LeavesIt()
    {
        _folder.Write($"{Name}/notes.txt", "mine");

        await Assert.ThrowsAsync<UserException>(() => InstallAsync());

        Assert.Equal(["notes.txt"], Entries(Name));
    }

    [Fact]
    public async Task InstallAsync_PublishThatFails_LeavesNothingOfItself()
    {
        var failing = new KernelInstaller(new FailingPublisher());

        await Assert.ThrowsAsync<UserException>(() => failing.InstallAsync(_folder.Path, Name, force: false, TestContext.Current.CancellationToken));

        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public async Task InstallAsync_AnotherOneMeanwhile_StaysWhenThisOneFails()
    {
        var failing = new KernelInstaller(new FailingPublisher { Meanwhile = () => InstallAsync() });

        await Assert.ThrowsAsync<UserException>(() => failing.InstallAsync(_folder.Path, Name, force: false, TestContext.Current.CancellationToken));

        Assert.Equal(["kernel-2", "kernel.json"], Entries(Name));
        Assert.Contains("kernel-2", _folder.Read($"{Name}/kernel.json"), StringComparison.Ordinal);
        Assert.True(_folder.Has($"{Name}/kernel-2/Fundamentals.Kernel.dll"));
    }

    [Fact]
    public async Task InstallAsync_AfterOneThatWasKilled_TakesItsPlace()
    {
        Assert.True(InstalledFiles.TryBegin(_folder[$"{Name}/kernel-1"]));
        Assert.False(InstalledFiles.TryBegin(_folder[$"{Name}/kernel-1"]));
        _folder.Write($"{Name}/kernel-1/half.dll", "half");

        await InstallAsync();

        Assert.True(KernelInstaller.Uninstall(_folder.Path, Name));
        Assert.False(Directory.Exists(_folder[Name]));
    }

    [Fact]
    public async Task InstallAsync_PublishThatFailsOverAnEarlierOne_KeepsTheEarlier()
    {
        await InstallAsync();
        var before = _folder.Read($"{Name}/kernel.json");

        await Assert.ThrowsAsync<UserException>(() =>
            new KernelInstaller(new FailingPublisher()).InstallAsync(_folder.Path, Name, force: false, TestContext.Current.CancellationToken));

        Assert.Equal(before, _folder.Read($"{Name}/kernel.json"));
        Assert.Equal(["kernel-1", "kernel.json"], Entries(Name));
    }

    [Fact]
    public async Task Uninstall_Installed_RemovesAllOfIt()
    {
        await InstallAsync();

        Assert.True(KernelInstaller.Uninstall(_folder.Path, Name));
        Assert.False(Directory.Exists(_folder[Name]));
        Assert.False(KernelInstaller.Uninstall(_folder.Path, Name));
    }

    [Fact]
    public void Uninstall_AnotherProduct_LeavesIt()
    {
        _folder.Write($"{Name}/kernel.json", "{}");

        Assert.Throws<UserException>(() => KernelInstaller.Uninstall(_folder.Path, Name));

        Assert.True(_folder.Has($"{Name}/kernel.json"));
    }

    [Fact]
    public async Task Uninstall_WithFilesOfTheUser_LeavesThose()
    {
        await InstallAsync();
        _folder.Write($"{Name}/notes.txt", "mine");

        Assert.True(KernelInstaller.Uninstall(_folder.Path, Name));

        Assert.Equal(["notes.txt"], Entries(Name));
    }

    [Fact]
    public async Task Uninstall_FilesOfTheUserAmongThePrograms_LeavesThose()
    {
        _folder.Write($"{Name}/kernel-1/Fundamentals.Kernel.dll", "of an earlier version, which kept no list");
        _folder.Write($"{Name}/kernel.json", /*lang=json,strict*/ """{"metadata":{"product":"Fundamentals"}}""");
        _folder.Write($"{Name}/kernel-mine/work", "mine");
        _folder.Write($"{Name}/kernel-7/work", "mine");
        Assert.Equal(_folder[$"{Name}/kernel-8/Fundamentals.Kernel.dll"], (await InstallAsync()).Program);
        _folder.Write($"{Name}/kernel-8/notes", "mine");

        Assert.True(KernelInstaller.Uninstall(_folder.Path, Name));

        Assert.Equal(
            ["kernel-7/work", "kernel-8/notes", "kernel-mine/work"],
            Directory.GetFiles(_folder[Name], "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(_folder[Name], file).Replace('\\', '/')).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Uninstall_FolderWithoutAKernelOfOurs_LeavesIt()
    {
        _folder.Write($"{Name}/kernel-src/work", "mine");

        Assert.Throws<UserException>(() => KernelInstaller.Uninstall(_folder.Path, Name));

        Assert.Equal("mine", _folder.Read($"{Name}/kernel-src/work"));
    }

    public void Dispose() => _folder.Dispose();

    private Task<InstalledKernel> InstallAsync(bool force = false) =>
        new KernelInstaller(new FakePublisher()).InstallAsync(_folder.Path, Name, force, TestContext.Current.CancellationToken);

    private string[] Entries(string name) =>
        [.. Directory.GetFileSystemEntries(_folder[name]).Select(entry => Path.GetFileName(entry)).Order(StringComparer.Ordinal)];

    private sealed class FakePublisher : IKernelPublisher
    {
        public Task<string?> PublishAsync(string folder, CancellationToken cancellationToken)
        {
            Directory.CreateDirectory(folder);
            File.WriteAllText(Path.Combine(folder, "Fundamentals.Kernel.dll"), "program");
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(folder, "runtimes")).FullName, "native"), "library");
            return Task.FromResult<string?>(null);
        }
    }

    private sealed class FailingPublisher : IKernelPublisher
    {
        public Func<Task> Meanwhile { get; init; } = () => Task.CompletedTask;

        public async Task<string?> PublishAsync(string folder, CancellationToken cancellationToken)
        {
            // The folder is written to at the end of a build.
            await Meanwhile();
            Directory.CreateDirectory(folder);
            File.WriteAllText(Path.Combine(folder, "half.dll"), "half");
            throw new UserException("no");
        }
    }
}
