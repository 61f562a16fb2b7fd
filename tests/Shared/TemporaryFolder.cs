namespace Fundamentals.Tests.Shared;

/// <summary>A folder of a test's own, gone when the test is.</summary>
/// <param name="prefix">The start of its name.</param>
internal sealed class TemporaryFolder(string prefix = "fundamentals-") : IDisposable
{
    /// <summary>A prefix with the characters of ordinary folder names that mean something to MSBuild, XML, URLs or shells.</summary>
    public const string Awkward = "Zoë O'Brien & 李, C# (home) ";

    public string Path { get; } = Directory.CreateTempSubdirectory(prefix).FullName;

    /// <summary>Gets the full path of something in the folder.</summary>
    public string this[string name] => System.IO.Path.Combine(Path, name.Replace('/', System.IO.Path.DirectorySeparatorChar));

    public string Write(string name, string content)
    {
        var path = this[name];
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
        return path;
    }

    /// <summary>Writes a file that its owner can run, and returns its full path.</summary>
    public string WriteScript(string name, string content)
    {
        var path = Write(name, content);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return path;
    }

    public string Read(string name) => File.ReadAllText(this[name]);

    public bool Has(string name) => File.Exists(this[name]);

    public void Dispose()
    {
        // A cell may have left the process in the folder.
        if (Environment.CurrentDirectory.StartsWith(Path, StringComparison.Ordinal))
            Directory.SetCurrentDirectory(System.IO.Path.GetTempPath());
        Directory.Delete(Path, recursive: true);
    }
}
