using System.ComponentModel;
using System.Diagnostics;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Editor;

/// <summary>VS Code's command-line program.</summary>
/// <param name="File">Its full path.</param>
internal sealed record EditorProgram(string File)
{
    // On macOS, the command is on the PATH only after the user has added it.
    private static readonly string[] Usual =
        ["code", "code-insiders", "codium", "/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code"];

    /// <summary>Finds the program that the user named, or else a usual one. Returns null if there is none.</summary>
    /// <exception cref="UserException">The named program doesn't exist.</exception>
    public static EditorProgram? Find(string? named) => named is null
        ? Usual.Select(Locate).FirstOrDefault(found => found is not null)
        : Locate(named) ?? throw new UserException($"--editor: '{named}' isn't a file or a program on the PATH.");

    /// <summary>Runs it in the workspace. Pass relative paths, because cmd.exe would misread some folder names.</summary>
    /// <exception cref="UserException">It failed.</exception>
    public async Task RunAsync(string workspace, string[] arguments, CancellationToken cancellationToken)
    {
        string problem;
        try
        {
            // The output isn't redirected, because a window that stays open would hold the pipe.
            using var process = Process.Start(new ProcessStartInfo(File, arguments) { WorkingDirectory = workspace })!;
            await process.WaitForExitAsync(cancellationToken);
            if (process.ExitCode == 0)
                return;
            problem = $"it exited with code {process.ExitCode}";
        }
        catch (Win32Exception e)
        {
            problem = e.Message.TrimEnd('.');
        }

        throw new UserException(
            [$"'{File} {string.Join(' ', arguments)}' failed: {problem}.", .. ExtensionPackage.ManualSteps(workspace).Split('\n')]);
    }

    private static EditorProgram? Locate(string name)
    {
        // On Windows, the file without an extension is a script for Git Bash.
        string[] endings = OperatingSystem.IsWindows() && !Path.HasExtension(name) ? [".cmd", ".exe"] : [""];
        var folders = Path.GetFileName(name) != name
            ? [Environment.CurrentDirectory]
            : (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        return folders.SelectMany(folder => endings.Select(ending => Path.GetFullPath(Path.Combine(folder, name + ending))))
            .FirstOrDefault(System.IO.File.Exists) is { } file ? new(file) : null;
    }
}
