using System.Collections.Immutable;
using Fundamentals.Notebooks.Documents;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Scripting;

namespace Fundamentals.Book.Pages;

/// <summary>Finds what <c>#r</c> names for code that is only shown: libraries, and no devices or pipes.</summary>
/// <param name="folder">The folder that paths start from.</param>
internal sealed class ReadableReferences(string folder) : MetadataReferenceResolver
{
    private readonly ScriptMetadataResolver _resolver = ScriptMetadataResolver.Default.WithBaseDirectory(folder);

    public override bool ResolveMissingAssemblies => _resolver.ResolveMissingAssemblies;

    public override PortableExecutableReference? ResolveMissingAssembly(MetadataReference definition, AssemblyIdentity referenceIdentity) =>
        _resolver.ResolveMissingAssembly(definition, referenceIdentity);

    public override ImmutableArray<PortableExecutableReference> ResolveReference(string reference, string? baseFilePath, MetadataReferenceProperties properties)
    {
        var path = Path.Combine(folder, reference);
        return File.Exists(path) && !InputFile.HasContent(path) ? [] : _resolver.ResolveReference(reference, baseFilePath, properties);
    }

    public override bool Equals(object? other) => other is ReadableReferences { _resolver: var resolver } && resolver.Equals(_resolver);

    public override int GetHashCode() => _resolver.GetHashCode();
}
