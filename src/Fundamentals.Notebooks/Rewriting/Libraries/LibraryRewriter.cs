using Fundamentals.Notebooks.Session;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>
/// Adds a <see cref="ProbeSet"/>'s probes to a compiled library, in memory. A probe inside the library fires however
/// its method is reached: by a cell, by another library, through an interface or by reflection.
/// </summary>
internal static class LibraryRewriter
{
    /// <summary>Rewrites a library; null if it needs no probes.</summary>
    /// <param name="path">The library's file, which is not changed.</param>
    /// <param name="probes">What to observe.</param>
    /// <param name="find">Finds the file of an assembly that the library refers to.</param>
    /// <exception cref="NotSupportedException">The library can't be rewritten. The message says why.</exception>
    public static AssemblyImage? AddProbes(string path, ProbeSet probes, Func<string, string?> find)
    {
        using var resolver = new Resolver(find);
        try
        {
            using var module = ModuleDefinition.ReadModule(path, new()
            {
                AssemblyResolver = resolver,
                InMemory = true,
                SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
                ThrowIfSymbolsAreNotMatching = false,
            });
            return AddProbes(module, probes.WithAllGroups()) ? Write(module) : null;
        }
        catch (Exception failure) when (failure is not (ThreadInterruptedException or NotSupportedException))
        {
            // Cecil throws many kinds of exception for metadata that it can't read, such as an obfuscator's.
            throw new NotSupportedException(failure.Message, failure);
        }
    }

    private static bool AddProbes(ModuleDefinition module, ProbeSet probes)
    {
        var methods = module.GetTypes().SelectMany(type => type.Methods).ToList();
        var references = new ProbeReferences(module, probes.Class);
        var planner = new CallPlanner(module, probes);
        var isChanged = false;
        foreach (var method in methods)
        {
            if (method.HasPInvokeInfo && probes.ProbesNativeCalls)
                isChanged |= NativeMethods.Wrap(method, references);
            else if (method.HasBody)
                isChanged |= new MethodRewriter(method, planner, references).AddProbes();
        }

        return isChanged;
    }

    private static AssemblyImage Write(ModuleDefinition module)
    {
        // A ReadyToRun image still has all its IL. Its precompiled code has no probes, so it is dropped.
        if (module.Attributes.HasFlag(ModuleAttributes.ILLibrary))
        {
            module.Attributes = (module.Attributes | ModuleAttributes.ILOnly) & ~ModuleAttributes.ILLibrary;
            module.Architecture = TargetArchitecture.I386;
        }

        using MemoryStream code = new(), symbols = new();
        var hasSymbols = module.HasSymbols;
        module.Write(code, hasSymbols
            ? new() { SymbolStream = symbols, SymbolWriterProvider = new PortablePdbWriterProvider() }
            : new WriterParameters());
        return new(code.ToArray(), hasSymbols ? symbols.ToArray() : null);
    }

    // A library may refer to an optional assembly that isn't there, so a missing one is null rather than an error.
    private sealed class Resolver(Func<string, string?> find) : IAssemblyResolver
    {
        private readonly Dictionary<string, AssemblyDefinition> _opened = new(StringComparer.Ordinal);

        public AssemblyDefinition? Resolve(AssemblyNameReference name)
        {
            if (!_opened.TryGetValue(name.Name, out var assembly) && find(name.Name) is { } path)
                _opened[name.Name] = assembly = AssemblyDefinition.ReadAssembly(path, new() { AssemblyResolver = this });
            return assembly;
        }

        public AssemblyDefinition? Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

        public void Dispose()
        {
            foreach (var assembly in _opened.Values)
                assembly.Dispose();
        }
    }
}
