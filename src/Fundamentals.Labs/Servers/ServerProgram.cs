using System.Collections.ObjectModel;

namespace Fundamentals.Labs;

/// <summary>A program that people install with their system's packages.</summary>
/// <param name="Name">What it is called on the command line.</param>
/// <param name="Apt">The package that brings it on Debian and Ubuntu.</param>
/// <param name="Brew">The package that brings it with Homebrew.</param>
public sealed record ServerProgram(string Name, string Apt, string Brew)
{
    // Not everybody has these in their PATH.
    private static readonly string[] Others = ["/usr/sbin", "/usr/local/sbin", "/usr/local/bin", "/opt/homebrew/bin"];

    // Where Debian and Homebrew keep the versions of PostgreSQL apart.
    private static readonly string[] ByVersion = ["/usr/lib/postgresql", "/opt/homebrew/opt"];

    // Programs that are taken for absent, with commas between, to see what labs do without them.
    private const string AbsentVariable = "FUNDAMENTALS_ABSENT";

    /// <summary>Gets folders where it is looked for first.</summary>
    public IReadOnlyList<string> Folders { get; init; } = [];

    /// <summary>Gets the environment variables to set for it.</summary>
    /// <remarks>Of your own, it inherits only those that any program needs, such as PATH and HOME.</remarks>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Gets the oldest version that counts as installed, or null if any does.</summary>
    internal Version? MinimumVersion { get; init; }

    /// <summary>Gets a value indicating whether it is on this machine, in a version that the labs can use.</summary>
    public bool IsInstalled => !IsBeingInstalled && Search() is not null;

    /// <summary>Gets a value indicating whether the dev container is still installing it.</summary>
    internal bool IsBeingInstalled => Apt?.Split(' ').Any(PendingPackages.Contains) == true;

    /// <summary>Finds its file.</summary>
    /// <exception cref="LabException">It is missing or too old. The message says how to get it.</exception>
    public string Find()
    {
        if (OperatingSystem.IsWindows())
            throw new LabException($"{Name} is only supported on Linux and macOS in these labs. On Windows, open this notebook in WSL, a dev container or a codespace.");
        ThrowIfBeingInstalled();
        if (Search() is { } file)
            return file;
        throw FindAllVersions().FirstOrDefault() is { } oldFile ? TooOld(oldFile) : Absent(Name);
    }

    /// <summary>Call this before looking for the program, because its file appears before it's ready to run.</summary>
    internal void ThrowIfBeingInstalled()
    {
        if (IsBeingInstalled)
            throw new LabException(
                $"{Name} is still being installed in this container. Wait a minute, then run this cell again.");
    }

    /// <summary>Says how to get it, or something else that its package brings.</summary>
    internal LabException Absent(string what) => new(
        $"{what} is not installed. Install it with {(OperatingSystem.IsMacOS() ? $"`brew install {Brew}`" : $"`sudo apt-get install {Apt}` (Debian, Ubuntu)")}, then run this cell again.");

    private LabException TooOld(string file) => new(
        $"{file} is too old. Put {Name} {MinimumVersion} or later on the PATH, then run this cell again.");

    private string? Search() => FindAllVersions().FirstOrDefault(file => !IsTooOld(file));

    // A program that reports no version is started anyway, so that its log can say what is wrong with it.
    private bool IsTooOld(string file) =>
        MinimumVersion is not null && ProgramVersion.Of(file) is { } version && version < MinimumVersion;

    private IEnumerable<string> FindAllVersions() => Of(AbsentVariable, ',').Contains(Name) ? [] : Folders
        .Concat(Of("PATH", Path.PathSeparator))
        .Concat(Others)
        .Concat(ByVersion.Where(Directory.Exists).SelectMany(Directory.EnumerateDirectories).OrderDescending(StringComparer.Ordinal).Select(version => Path.Combine(version, "bin")))
        .Select(folder => Path.Combine(folder, Name))
        .Where(File.Exists);

    private static string[] Of(string variable, char separator) => (Environment.GetEnvironmentVariable(variable) ?? "").Split(separator, StringSplitOptions.RemoveEmptyEntries);
}
