using System.Collections.Concurrent;
using System.Collections.Immutable;
using Fundamentals.Notebooks.Documents;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Scripting;

namespace Fundamentals.Book.Pages;

/// <summary>Finds what <c>#r</c> names for code that is only shown: libraries, and no devices or pipes.</summary>
/// <remarks>
/// Use one instance for many pages. Roslyn keeps a library's contents and symbols with its reference, so a new
/// reference for each page would load every library again.
/// </remarks>
internal sealed class ReadableReferences : MetadataReferenceResolver
{
    private readonly ConcurrentDictionary<string, PortableExecutableReference> _files = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string?, AssemblyIdentity), PortableExecutableReference?> _dependencies = [];

    public override bool ResolveMissingAssemblies => true;

    public override PortableExecutableReference? ResolveMissingAssembly(
        MetadataReference definition, AssemblyIdentity referenceIdentity) => _dependencies.GetOrAdd(
            (Path.GetDirectoryName(definition.Display), referenceIdentity),
            _ => ScriptMetadataResolver.Default.ResolveMissingAssembly(definition, referenceIdentity));

    public override ImmutableArray<PortableExecutableReference> ResolveReference(
        string reference, string? baseFilePath, MetadataReferenceProperties properties)
    {
        var path = Path.Combine(Path.GetDirectoryName(baseFilePath) ?? string.Empty, reference);
        if (File.Exists(path))
            return InputFile.HasContent(path) ? [FromFile(Path.GetFullPath(path))] : [];
        var byName = ScriptMetadataResolver.Default.ResolveReference(reference, baseFilePath, properties);
        return [.. byName.Select(library => FromFile(library.FilePath!))];
    }

    /// <summary>Gets the shared reference to a library.</summary>
    /// <param name="path">The library's full path.</param>
    public PortableExecutableReference FromFile(string path) =>
        _files.GetOrAdd(path, file => MetadataReference.CreateFromFile(file));

    public override bool Equals(object? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => _files.GetHashCode();
}
