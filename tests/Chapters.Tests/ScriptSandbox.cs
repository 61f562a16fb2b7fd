namespace Chapters.Tests;

/// <summary>A copy of one folder of the repository's scripts, with its own home and stubs for slow programs.</summary>
internal sealed class ScriptSandbox : IDisposable
{
    public ScriptSandbox(string scripts)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "These scripts run on Linux.");
        Folder = new(TemporaryFolder.Awkward);
        Folder.Write("calls", "");
        Directory.CreateDirectory(Home);
        foreach (var file in Directory.EnumerateFiles(Path.Combine(Book.Root, scripts)))
            Folder.Write($"{scripts}/{Path.GetFileName(file)}", File.ReadAllText(file));
        // Only the basic tools, so that a program without a stub is missing even if this machine has it.
        Directory.CreateDirectory(Folder["bin"]);
        foreach (var tool in Tools.Split(' '))
            File.CreateSymbolicLink(Folder[$"bin/{tool}"], $"/usr/bin/{tool}");
    }

    public TemporaryFolder Folder { get; }

    public string Home => Folder["home"];

    /// <summary>Gets the command lines that the stubs have received, one per line.</summary>
    public string Calls => Folder.Read("calls");

    private static string Tools =>
        "bash cat cp dirname env find flock grep id mkdir mktemp nice rm sed sha256sum sort tail tee timeout touch";

    /// <summary>Adds or replaces a program, which records its arguments and then runs some shell code.</summary>
    public void Stub(string program, string code = "")
    {
        var name = $"bin/{program}";
        // Writing through a link would overwrite the real tool.
        File.Delete(Folder[name]);
        Folder.WriteScript(name, $"#!/bin/bash\necho \"{program} $*\" >>\"$HOME/../calls\"\n{code}\n");
    }

    public ProgramRun Start(string command) =>
        new("/bin/sh", ["-c", command], Folder.Path, ("PATH", Folder["bin"]), ("HOME", Home));

    /// <summary>Runs a command after clearing <see cref="Calls"/>.</summary>
    public async Task<(int ExitCode, string Output)> RunAsync(string command)
    {
        Folder.Write("calls", "");
        using var run = Start(command);
        var (exitCode, output, error) = await run.EndAsync();
        return (exitCode, output + error);
    }

    public void Dispose() => Folder.Dispose();
}
