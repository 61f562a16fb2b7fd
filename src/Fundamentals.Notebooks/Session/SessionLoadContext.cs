using System.Reflection;
using System.Runtime.Loader;
using Fundamentals.Notebooks.Rewriting.Libraries;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Where a session's assemblies live: the cells themselves and what they refer to with <c>#r</c>. What the host has
/// loaded already is shared, so that a type is one type on both sides, except for libraries that get probes.
/// </summary>
/// <remarks>
/// Files are read, not mapped: a build may replace one while a session runs, and writing over a mapped file would end
/// the process.
/// </remarks>
internal sealed class SessionLoadContext() : AssemblyLoadContext("C# session")
{
    private readonly Dictionary<string, string> _files = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _natives = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<string> _folders = [];
    private readonly Lock _lock = new();

    /// <summary>Gets or sets the sink of the session's cell that started last, for what belongs to no cell in particular.</summary>
    public OutputSink? LatestSink { get; set; }

    /// <summary>Gets what adds probes to libraries; null if they all load unchanged.</summary>
    public ProbedLibraries? Libraries { get; private set; }

    /// <summary>Creates a context whose libraries get probes once <see cref="Libraries"/> is started.</summary>
    public static SessionLoadContext WithProbes()
    {
        var context = new SessionLoadContext();
        var rewriter = new LibraryRewriter(name => context.Find(name) ?? HostAssemblies.Value.GetValueOrDefault(name));
        context.Libraries = new(rewriter.AddProbes);
        return context;
    }

    /// <summary>Makes an assembly, and the assemblies and native libraries beside it unless said otherwise, loadable.</summary>
    public void AddFile(string path, bool withFolder = true)
    {
        lock (_lock)
        {
            _files[Path.GetFileNameWithoutExtension(path)] = path;
            var folder = Path.GetDirectoryName(path)!;
            if (withFolder && !_folders.Contains(folder))
                _folders.Add(folder);
        }
    }

    /// <summary>Makes a native library loadable.</summary>
    public void AddNative(string path)
    {
        lock (_lock)
            _natives[NativeName(path)] = path;
    }

    /// <summary>Finds the file of an assembly by its simple name among what was added.</summary>
    public string? Find(string simpleName)
    {
        lock (_lock)
        {
            return _files.TryGetValue(simpleName, out var file)
                ? file
                : _folders.Select(folder => Path.Combine(folder, simpleName + ".dll")).FirstOrDefault(File.Exists);
        }
    }

    /// <summary>Loads a compiled cell.</summary>
    public Assembly LoadCell(MemoryStream image, MemoryStream symbols) => LoadFromStream(image, symbols);

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        var shared = HostHas(assemblyName) ? HostAssemblies.Value[assemblyName.Name!] : null;
        if ((shared ?? Find(assemblyName.Name!)) is not { } path)
            return null;
        var image = Libraries?.Read(assemblyName.Name!, path) ?? (shared is null ? AssemblyImage.Read(path) : null);
        return image is null ? null : Load(image);
    }

    private Assembly Load(AssemblyImage image)
    {
        using var code = new MemoryStream(image.Code);
        using var symbols = image.Symbols is null ? null : new MemoryStream(image.Symbols);
        return LoadFromStream(code, symbols);
    }

    protected override nint LoadUnmanagedDll(string unmanagedDllName)
    {
        lock (_lock)
        {
            var path = _natives.GetValueOrDefault(NativeName(unmanagedDllName))
                ?? _folders.Select(folder => Path.Combine(folder, FileOf(NativeName(unmanagedDllName)))).FirstOrDefault(File.Exists);
            return path is null ? 0 : LoadUnmanagedDllFromPath(path);
        }
    }

    private static string FileOf(string native) =>
        OperatingSystem.IsWindows() ? $"{native}.dll" : OperatingSystem.IsMacOS() ? $"lib{native}.dylib" : $"lib{native}.so";

    // What DllImport calls "x" is libx.so, libx.dylib or x.dll.
    private static string NativeName(string path)
    {
        var name = Path.GetFileName(path);
        foreach (var ending in new[] { ".so", ".dylib", ".dll" })
            name = name.EndsWith(ending, StringComparison.OrdinalIgnoreCase) ? name[..^ending.Length] : name;
        return name.StartsWith("lib", StringComparison.Ordinal) ? name[3..] : name;
    }

    // An older version than the one asked for is no use: the host's own libraries are not the session's.
    private static bool HostHas(AssemblyName wanted) =>
        HostAssemblies.Value.TryGetValue(wanted.Name!, out var path)
        && (wanted.Version is null || AssemblyName.GetAssemblyName(path).Version >= wanted.Version);

    private static readonly Lazy<Dictionary<string, string>> HostAssemblies = new(() =>
        ((string?)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .DistinctBy(path => Path.GetFileNameWithoutExtension(path), StringComparer.OrdinalIgnoreCase)
            .ToDictionary(path => Path.GetFileNameWithoutExtension(path), StringComparer.OrdinalIgnoreCase));
}
