using System.Diagnostics;

namespace Chapters.Tests;

/// <summary>The order of the dev container's setup, and what happens when a step fails.</summary>
[Trait("Runs", "InCi")]
public sealed class DevContainerScriptTests : IDisposable
{
    private const string Dotnet = """
        [ "$1" != build ] || mkdir -p artifacts/bin/Fundamentals.Cli
        [[ $* == *init ]] || exit 0
        mkdir -p my-course/.fundamentals/editor && touch my-course/.fundamentals/editor/course.vsix
        """;

    private const string AptGet = """[ "$1" != install ] || touch "$HOME/${*: -1}.installed" """;

    private static readonly string[] Hooks =
        ["onCreateCommand", "updateContentCommand", "postCreateCommand", "postStartCommand"];

    private static readonly string[] BuildOutput =
    [
        "artifacts/bin/Fundamentals.Cli/Cli.dll", "artifacts/obj/Fundamentals.Cli/Cli.dll",
        "my work/shop/Shop/bin/Shop.dll", "my work/shop/Shop/obj/Shop.dll", "team/ann/shop/Shop/obj/Shop.dll",
    ];

    private static readonly string[] ReadersFiles =
    [
        "my work/.fundamentals/workspace.json", "my work/shop/Shop/Shop.csproj", "my work/shop/Shop/shop.db",
        "my work/shop/notes/bin/script.sh", "my work/bin/script.sh", "artifacts/packages/Fundamentals.nupkg",
        "team/ann/.fundamentals/workspace.json", "team/ann/shop/Shop/Shop.csproj",
    ];

    private readonly ScriptSandbox _container = new(".devcontainer");

    public DevContainerScriptTests()
    {
        foreach (var project in new[] { "Controls", "Kernel", "Notebooks" })
            _container.Folder.Write($"src/Tools/Fundamentals.{project}/Source.cs", "");
        _container.Folder.Write("Directory.Packages.props", "");
        _container.Stub("git", "echo first-commit");
        _container.Stub("dotnet", Dotnet);
        _container.Stub("sudo", """exec "$@" """);
        _container.Stub("apt-get", AptGet);
        _container.Stub("dpkg");
        _container.Stub("dpkg-query", """[ -e "$HOME/${*: -1}.installed" ] && echo installed""");
    }

    [Fact]
    public async Task Setup_UntilTheEditorOpens_WritesOnlyTheCourseAndItsExtension()
    {
        await RunThroughAsync((string)NewContainer.Configuration["waitFor"]!);

        Assert.True(_container.Folder.Has("home/course.vsix"));
        Assert.DoesNotContain(" install", _container.Calls);
    }

    [Theory]
    [InlineData("build*")]
    [InlineData("*init")]
    public async Task Setup_AfterOneFailedDownload_StillWritesTheCourse(string failing)
    {
        var failOnce = $"""if [[ $* == {failing} && ! -e "$HOME/failed" ]]; then touch "$HOME/failed"; exit 1; fi""";
        _container.Stub("dotnet", $"{failOnce}\n{Dotnet}");

        await RunAsync("onCreateCommand");

        Assert.True(_container.Folder.Has("home/failed"));
        Assert.True(_container.Folder.Has("home/course.vsix"));
    }

    [Fact]
    public async Task Setup_WhenTheBuildKeepsFailing_SaysToRebuildTheContainer()
    {
        _container.Stub("dotnet", "exit 1");

        var (exitCode, output) = await _container.RunAsync("bash .devcontainer/on-create.sh");

        Assert.NotEqual(0, exitCode);
        Assert.Contains("Rebuild Container", output);
    }

    [Fact]
    public async Task Prebuild_WhichEndsAfterUpdateContent_LeavesNothingToInstall()
    {
        await RunThroughAsync("updateContentCommand");
        Assert.Contains("-- install", _container.Calls);
        Assert.Matches("apt-get install .* etcd-server", _container.Calls);
        Assert.Single(_container.Calls.Split('\n'), call => call.EndsWith("-- init", StringComparison.Ordinal));

        await RunAsync("updateContentCommand", "postStartCommand");

        Assert.DoesNotMatch("dotnet|apt-get", _container.Calls);
    }

    [Fact]
    public async Task UpdateContent_AfterANewCommit_WritesTheCourseAgain()
    {
        await RunThroughAsync("updateContentCommand");
        _container.Stub("git", "echo second-commit");

        await RunAsync("updateContentCommand");

        Assert.Contains("-- init", _container.Calls);
    }

    [Theory]
    [InlineData("onCreateCommand")]
    [InlineData("postStartCommand")]
    public async Task Hook_AfterAnotherUserHasBuilt_DeletesOnlyBuildOutputAndBuildsAgain(string hook)
    {
        WriteBuiltClone();
        _container.Stub("id", "echo 4242");

        await RunAsync(hook);

        Assert.DoesNotContain(BuildOutput, _container.Folder.Has);
        Assert.All(ReadersFiles, file => Assert.True(_container.Folder.Has(file)));
        Assert.Contains("dotnet build src/Fundamentals.Cli", _container.Calls);
    }

    [Fact]
    public async Task Setup_WithTheContainersOwnBuild_KeepsIt()
    {
        WriteBuiltClone();

        await RunAsync(Hooks);

        Assert.All(BuildOutput, file => Assert.True(_container.Folder.Has(file)));
    }

    [Fact]
    public async Task Setup_WhenGitRefusesTheFolder_StillSucceeds()
    {
        _container.Stub("git", "echo 'fatal: detected dubious ownership' >&2; exit 128");

        Assert.DoesNotContain("fatal", await RunAsync(Hooks));
    }

    [Theory]
    [InlineData("dotnet", "*-- install", "install-kernel.sh", 8)]
    [InlineData("apt-get", "*etcd-server", "install-servers.sh", 7)]
    public async Task Setup_WhenOneInstallFails_FinishesTheOthersAndRetriesOnTheNextStart(
        string program, string failing, string script, int servers)
    {
        var working = program == "dotnet" ? Dotnet : AptGet;
        _container.Stub(program, $"[[ $* != {failing.Replace(" ", "\\ ")} ]] || exit 1\n{working}");

        var output = await RunThroughAsync("updateContentCommand");

        Assert.Contains($"To try again, run: bash \"{_container.Folder[$".devcontainer/{script}"]}\"", output);
        Assert.True(_container.Folder.Has("home/course.vsix"));
        Assert.Contains("-- install", _container.Calls);
        Assert.Equal(servers, Directory.GetFiles(_container.Home, "*.installed").Length);

        _container.Stub(program, working);
        Assert.DoesNotContain("Could not", await RunAsync("postStartCommand"));
        Assert.Single(_container.Calls.Split('\n'), call => call.Contains($"{program} ") && IsInstall(call));
    }

    [Fact]
    public async Task Setup_WhenAptGetUpdateFails_StillInstallsTheServers()
    {
        _container.Stub("apt-get", $"[ \"$1\" != update ] || exit 1\n{AptGet}");

        Assert.DoesNotContain("Could not install", await RunAsync(Hooks));
        Assert.True(_container.Folder.Has("home/etcd-server.installed"));
    }

    [Fact]
    public async Task Start_AfterDpkgWasInterrupted_RepairsItFirst()
    {
        _container.Stub("dpkg", """touch "$HOME/repaired" """);
        _container.Stub("apt-get", $"[ -e \"$HOME/repaired\" ] || exit 100\n{AptGet}");

        Assert.DoesNotContain("Could not install", await RunAsync("postStartCommand"));
    }

    [Fact]
    public async Task Lab_WhileItsServerIsBeingInstalled_SaysSoUntilTheInstallerDies()
    {
        _container.Stub("apt-get", """[ "$1" != install ] || { echo waiting; exec tail -f /dev/null; }""");
        _container.Folder.Write("home/memcached.installed", "");
        using var installer = _container.Start("exec bash .devcontainer/install-servers.sh");
        await installer.SaysAsync("waiting");

        var during = await RunLabAsync("""
            await Try(lab => RaftStore.StartAsync(lab));
            await Try(lab => RedisServer.StartAsync(lab, "redis"));
            await Try(lab => PostgresPair.StartAsync(lab));
            await Try(lab => ZooKeeperCluster.StartAsync(lab));
            await Try(lab => MemcachedClient.StartAsync(lab, "cache"));
            await Try(async _ => Libmemcached.ServersFor(["key"], ["host"], LibmemcachedBehavior.None));
            """);
        using (var process = Process.GetProcessById(installer.Id))
            process.Kill(entireProcessTree: true);
        await installer.EndAsync();
        var after = await RunLabAsync("await Try(lab => PostgresPair.StartAsync(lab));");

        foreach (var server in new[] { "etcd", "redis-server", "postgres", "java", "libmemcached" })
            Assert.Contains($"[{server} is still being installed", during);
        Assert.Contains("[memcached is not installed", during);
        Assert.Contains("[postgres is not installed", after);
    }

    public void Dispose() => _container.Dispose();

    private static bool IsInstall(string call) =>
        !call.StartsWith("sudo", StringComparison.Ordinal) && call.Contains(" install");

    private void WriteBuiltClone()
    {
        foreach (var file in BuildOutput.Concat(ReadersFiles))
            _container.Folder.Write(file, "");
    }

    private Task<string> RunThroughAsync(string lastHook) => RunAsync(Hooks[..(Array.IndexOf(Hooks, lastHook) + 1)]);

    private async Task<string> RunAsync(params string[] hooks)
    {
        var commands = hooks.Select(hook => (string?)NewContainer.Configuration[hook]).OfType<string>();
        var (exitCode, output) = await _container.RunAsync(string.Join(" && ", commands));
        Assert.True(exitCode == 0, output);
        return output;
    }

    // Runs in another process, because the labs find the installer through HOME. Returns the executed notebook.
    private async Task<string> RunLabAsync(string attempts)
    {
        using var kept = new TemporaryFolder();
        var notebook = _container.Folder.Write("lab.ipynb", NotebookText.Of(NotebookText.Code($$"""
            #r "{{Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Labs", "Fundamentals.Labs.dll")}}"
            using Fundamentals.Labs;
            async Task Try(Func<Lab, Task> start)
            {
                await using var lab = new Lab();
                try { await start(lab); }
                catch (LabException e) { Console.WriteLine($"[{e.Message}]"); }
            }
            {{attempts}}
            """)));
        var tool = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var run = new ProgramRun(
            "dotnet", [tool, "verify", "--keep", kept.Path, notebook], _container.Folder.Path,
            ("HOME", _container.Home), ("FUNDAMENTALS_ABSENT", "postgres,memcached"));
        var (_, output, error) = await run.EndAsync();
        Assert.True(kept.Has("lab.ipynb"), output + error);
        return kept.Read("lab.ipynb");
    }
}
