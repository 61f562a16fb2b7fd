using System.Text.Json;
using Chapters.Tests.Pages;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>VS Code in a browser, with a new profile, our extension and a new workspace.</summary>
internal sealed class CodeServer : IAsyncDisposable
{
    /// <summary>The variables that hold the paths of two versions.</summary>
    public const string Current = "FUNDAMENTALS_CODE_SERVER", Old = "FUNDAMENTALS_OLD_CODE_SERVER";

    // conda-forge's launcher splits arguments at spaces, so only the workspace can have an awkward name.
    private readonly TemporaryFolder _folder = new();
    private readonly string _program;
    private readonly int _port = Ports.Free();
    private ProgramRun? _server;
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    public CodeServer(string variable = Current)
    {
        _program = Environment.GetEnvironmentVariable(variable) ?? "";
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && File.Exists(_program),
            $"Set {variable} to the path of code-server. The scripts in .ci install it.");
        Chromium.Require();
    }

    public string Workspace => _folder["Zoë O'Brien & co"];

    /// <summary>Gets the folder of our extension, once it's installed.</summary>
    public string Extension => Directory.GetDirectories(_folder["extensions"], "fundamentals.course-*").Single();

    /// <summary>Gets the Marketplace, if the editor is to have one.</summary>
    public EmptyGallery? Gallery { get; init; }

    /// <summary>Gets the user's <c>files.autoSave</c>. The default is the desktop's.</summary>
    public string AutoSave { get; init; } = "off";

    /// <summary>Gets a value indicating whether every folder is trusted from the start.</summary>
    public bool IsTrusted { get; init; }

    public ViewportSize WindowSize { get; init; } = new() { Width = 1360, Height = 900 };

    /// <summary>Gets the IDs of the processes that run this profile's copy of the engine.</summary>
    public IReadOnlyList<int> Engines =>
    [
        .. Directory.GetDirectories("/proc").Select(Path.GetFileName).Where(name => name!.All(char.IsAsciiDigit))
            .Select(int.Parse!).Where(id => CommandOf(id) is var command
                && command.Contains("--editor") && command.Contains(_folder["extensions"])),
    ];

    private string[] Profile => ["--user-data-dir", _folder["data"], "--extensions-dir", _folder["extensions"]];

    private (string, string)[] Variables =>
    [
        ("PATH", $"{_folder["path"]}:{Path.GetDirectoryName(_program)}:{Environment.GetEnvironmentVariable("PATH")}"),
        ("XDG_CONFIG_HOME", _folder["config"]),
        ("XDG_DATA_HOME", _folder["share"]),
        ("EXTENSIONS_GALLERY", Gallery?.Setting ?? "{}"),
    ];

    /// <summary>Does what <c>code</c> does, without its builds.</summary>
    public async Task InstallAsync()
    {
        var course = new Repository(Book.Root);
        var files = WorkspaceContents.Of(course);
        new Workspace(Workspace).Update([.. files, .. ExtensionPackage.Of(course, files)], [], CancellationToken.None);
        using var run = new ProgramRun(_program, [.. Profile, "--install-extension", ExtensionPackage.Name], Workspace, Variables);
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
    }

    /// <summary>Renames a chapter's "Going deeper", so that the extension doesn't fold it.</summary>
    public void KeepUnfolded(string chapter)
    {
        var path = Path.Combine(Workspace, chapter);
        File.WriteAllText(path, File.ReadAllText(path).Replace("## Going deeper", "## More"));
    }

    /// <summary>Adds Jupyter's renderers, keymap and a kernel. Call it before installing.</summary>
    public void AddJupyterStandIn() => JupyterStandIn.AddTo(_folder);

    /// <summary>Puts a shell script first on the editor's PATH.</summary>
    public void AddProgram(string name, string script) => _folder.WriteScript($"path/{name}", $"#!/bin/sh\n{script}");

    /// <summary>Gives commands a key each. Call it before opening.</summary>
    public void BindKeys(params (string Key, string Command)[] bindings) => _folder.Write(
        "data/User/keybindings.json",
        JsonSerializer.Serialize(bindings.Select(binding => new { key = binding.Key, command = binding.Command })));

    /// <summary>Writes a <c>code</c> command that installs into this profile, and prints what else it's asked to do.</summary>
    public string WriteCodeCommand()
    {
        static string Quote(string text) => $"'{text.Replace("'", @"'\''")}'";
        var variables = string.Join(' ', Variables.Select(variable => $"{variable.Item1}={Quote(variable.Item2)}"));
        return _folder.WriteScript("bin/code", $"""
            #!/bin/sh
            [ "$1" != . ] || exec echo "code $*"
            {variables} exec {string.Join(' ', Profile.Prepend(_program).Select(Quote))} "$@"
            """);
    }

    /// <summary>Opens the workspace and a notebook, if given, as the command does. By default, it isn't trusted yet.</summary>
    public async Task<EditorWindow> OpenAsync(string? notebook)
    {
        string[] options =
        [
            "--bind-addr", $"127.0.0.1:{_port}", "--auth", "none", "--disable-telemetry", "--disable-update-check",
            "--session-socket", Path.Combine(Path.GetTempPath(), $"code-server-{_port}.sock"),
            .. IsTrusted ? ["--disable-workspace-trust"] : Array.Empty<string>(),
        ];
        // The flag alone doesn't stop the built-in extensions from trying to send telemetry.
        _folder.Write("data/User/settings.json", $$"""
            {
              "telemetry.telemetryLevel": "off", "chat.disableAIFeatures": true,
              "files.autoSave": "{{AutoSave}}", "remote.autoForwardPorts": false,
              "terminal.integrated.gpuAcceleration": "off"
            }
            """);
        _server = new ProgramRun(_program, [.. Profile, .. options], _folder.Path, Variables);
        _playwright = await Playwright.CreateAsync();
        _browser = await OfflineBrowser.LaunchAsync(_playwright);
        await _server.SaysAsync("HTTP server listening");

        var page = await _browser.NewPageAsync(new() { ViewportSize = WindowSize });
        page.SetDefaultTimeout((float)Patience.Limit.TotalMilliseconds);
        var payload = notebook is null ? "" : $"&payload={Uri.EscapeDataString(PayloadToOpen(notebook))}";
        await page.GotoAsync($"http://127.0.0.1:{_port}/?folder={Uri.EscapeDataString(Workspace)}{payload}");
        return new EditorWindow(page, Workspace);
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();
        _playwright?.Dispose();
        _server?.Dispose();
        _folder.Dispose();
    }

    private string PayloadToOpen(string notebook)
    {
        var path = string.Join('/', Path.Combine(Workspace, notebook).Split('/').Select(Uri.EscapeDataString));
        return JsonSerializer.Serialize<string[][]>([["openFile", $"vscode-remote://127.0.0.1:{_port}{path}"]]);
    }

    private static string CommandOf(int process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/cmdline");
        }
        catch (IOException)
        {
            return "";
        }
    }
}
