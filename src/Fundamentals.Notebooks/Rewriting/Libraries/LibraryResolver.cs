using Mono.Cecil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Opens the assemblies that a library refers to. One that is missing may be optional, so it is null.</summary>
/// <remarks>Files are read, not kept open, because a build may replace them.</remarks>
internal sealed class LibraryResolver(Func<string, string?> find) : IAssemblyResolver
{
    private readonly Dictionary<string, AssemblyDefinition> _opened = new(StringComparer.Ordinal);

    public AssemblyDefinition? Resolve(AssemblyNameReference name)
    {
        if (!_opened.TryGetValue(name.Name, out var assembly) && find(name.Name) is { } path)
        {
            assembly = AssemblyDefinition.ReadAssembly(path, new() { AssemblyResolver = this, InMemory = true });
            _opened[name.Name] = assembly;
        }

        return assembly;
    }

    public AssemblyDefinition? Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

    public void Dispose() => _opened.Clear();
}
