using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Notebooks.Session;

/// <summary>Finds the files that <c>#r</c> names, and those that they need in turn.</summary>
internal sealed class DirectiveResolver(string workingDirectory, SessionLoadContext loadContext) : SessionReferences(workingDirectory)
{
    private readonly Dictionary<string, PortableExecutableReference> _known = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTime> _written = new(StringComparer.Ordinal);

    public override IReadOnlyList<MetadataReference> Framework => FrameworkReferences.All;

    /// <summary>
    /// Tells why a file that a directive names would not be what runs: the session goes on with the code that it took first. That
    /// holds of what lies beside the file, too, which it may call. Null if all is as it was.
    /// </summary>
    public override string? Objection(string reference, string? baseFilePath)
    {
        var path = FullPath(reference, baseFilePath);
        var (folder, name) = (Path.GetDirectoryName(path), Path.GetFileName(path));
        if (_known.Keys.FirstOrDefault(file => Path.GetDirectoryName(file) == folder && IsAnother(file, file)) is { } rebuilt)
            return $"{Path.GetFileName(rebuilt)} was rebuilt after this session loaded it. To use the new one, restart the kernel first.";
        return !_known.ContainsKey(path) && _known.Keys.FirstOrDefault(file => Path.GetFileName(file) == name && IsAnother(file, path)) is { } other
            ? $"{name} is already loaded, from {other}. To use the one in {folder}, restart the kernel first."
            : null;
    }

    public override ImmutableArray<PortableExecutableReference> ResolveReference(string reference, string? baseFilePath, MetadataReferenceProperties properties)
    {
        var path = FullPath(reference, baseFilePath);
        if (File.Exists(path))
            return [Open(path)];
        // Such as "System.Net.Http.Json": referred to already, but not in every program that runs C# notebooks.
        return FrameworkReferences.Find(reference) is { } framework ? [framework] : [];
    }

    public override PortableExecutableReference? ResolveMissingAssembly(MetadataReference definition, AssemblyIdentity referenceIdentity) =>
        FrameworkReferences.Find(referenceIdentity.Name) ?? (loadContext.Find(referenceIdentity.Name) is { } path ? Open(path) : null);

    /// <summary>Makes a reference to a file, or to the framework's own assembly if the file is a copy of it that is no newer.</summary>
    /// <param name="path">The file.</param>
    /// <param name="isLoadable">Whether it is also the file to load.</param>
    // The same object for the same file: Roslyn shares the symbols of references that are the same object.
    public PortableExecutableReference Open(string path, bool isLoadable = true)
    {
        if (!_known.TryGetValue(path, out var reference))
        {
            reference = FrameworkReferences.FromFile(path);
            _known.Add(path, reference);
            _written.Add(path, File.GetLastWriteTimeUtc(path));
            if (isLoadable)
                loadContext.AddFile(path);
        }

        return FrameworkReferences.ReplacementOf(reference, Path.GetFileNameWithoutExtension(path)) ?? reference;
    }

    protected override Assembly Load(AssemblyName name) => loadContext.LoadFromAssemblyName(name);

    // A build that changes nothing gives the same module again.
    private bool IsAnother(string known, string file)
    {
        if (!File.Exists(file) || known == file && File.GetLastWriteTimeUtc(file) == _written[known])
            return false;
        try
        {
            using var image = new PEReader(File.OpenRead(file));
            var reader = image.GetMetadataReader();
            return reader.GetGuid(reader.GetModuleDefinition().Mvid) != ((AssemblyMetadata)_known[known].GetMetadata()).GetModules()[0].GetModuleVersionId();
        }
        catch (BadImageFormatException)
        {
            // The compiler says what is wrong with it.
            return false;
        }
    }
}
