using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Browser;

/// <summary>The libraries that came with the page, and no others: cells are compiled against them as they lie in memory.</summary>
internal sealed class LoadedLibraries : SessionReferences
{
    private readonly Dictionary<string, PortableExecutableReference> _all;

    /// <summary>Loads all of them.</summary>
    /// <param name="files">Their files.</param>
    /// <param name="workingDirectory">The folder that relative paths start from.</param>
    public LoadedLibraries(IEnumerable<string> files, string workingDirectory)
        : base(workingDirectory)
    {
        _all = files.Select(file => Path.GetFileNameWithoutExtension(file)).ToDictionary(name => name, Reference, StringComparer.OrdinalIgnoreCase);
        Framework = [.. _all.Values];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<MetadataReference> Framework { get; }

    /// <inheritdoc/>
    public override string? Objection(string reference, string? baseFilePath)
    {
        if (reference.StartsWith("nuget:", StringComparison.OrdinalIgnoreCase))
            return "NuGet packages cannot be restored in a browser. To use one, run this chapter on your own computer.";
        return _all.ContainsKey(NameOf(reference)) ? null : $"{Path.GetFileName(reference)} is not among the libraries that came with this page. To use it, run this chapter on your own computer.";
    }

    /// <inheritdoc/>
    public override ImmutableArray<PortableExecutableReference> ResolveReference(string reference, string? baseFilePath, MetadataReferenceProperties properties) =>
        [_all[NameOf(reference)]];

    /// <inheritdoc/>
    public override PortableExecutableReference? ResolveMissingAssembly(MetadataReference definition, AssemblyIdentity referenceIdentity) =>
        _all.GetValueOrDefault(referenceIdentity.Name);

    /// <inheritdoc/>
    protected override Assembly Load(AssemblyName name) => Assembly.Load(name);

    // As in "../artifacts/bin/Fundamentals.dll", or in "System.Net.Http.Json".
    private static string NameOf(string reference)
    {
        var name = Path.GetFileName(reference);
        return name.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) ? name[..^4] : name;
    }

    private static unsafe PortableExecutableReference Reference(string name) =>
        Assembly.Load(name).TryGetRawMetadata(out var start, out var length)
            ? AssemblyMetadata.Create(ModuleMetadata.CreateFromMetadata((nint)start, length)).GetReference()
            : throw new InvalidOperationException($"The library {name} has no metadata.");
}
