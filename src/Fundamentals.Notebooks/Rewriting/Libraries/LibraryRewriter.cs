using Fundamentals.Notebooks.Session;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>
/// Adds a <see cref="ProbeSet"/>'s probes to a compiled library, in memory. A probe inside the library fires however
/// its method is reached: by a cell, by another library, through an interface or by reflection.
/// </summary>
/// <param name="find">Finds the file of an assembly that a library refers to.</param>
internal sealed class LibraryRewriter(Func<string, string?> find)
{
    // Libraries load in bursts and refer to the same assemblies, which take longer to open than most take to rewrite.
    private readonly WeakReference<LibraryResolver?> _resolver = new(null);
    private readonly Lock _lock = new();

    /// <summary>Rewrites a library; null if it needs no probes.</summary>
    /// <param name="path">The library's file, which is not changed.</param>
    /// <param name="probes">What to observe.</param>
    /// <exception cref="NotSupportedException">The library can't be rewritten. The message says why.</exception>
    public AssemblyImage? AddProbes(string path, ProbeSet probes)
    {
        try
        {
            lock (_lock)
            {
                using var module = Read(path);
                return AddProbes(module, probes) ? Write(module) : null;
            }
        }
        catch (Exception failure) when (failure is not (ThreadInterruptedException or NotSupportedException))
        {
            // Cecil throws many kinds of exception for metadata that it can't read, such as an obfuscator's.
            throw new NotSupportedException(failure.Message, failure);
        }
    }

    private ModuleDefinition Read(string path)
    {
        if (!_resolver.TryGetTarget(out var resolver))
            _resolver.SetTarget(resolver = new(find));
        return ModuleDefinition.ReadModule(path, new()
        {
            AssemblyResolver = resolver,
            SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
            ThrowIfSymbolsAreNotMatching = false,
        });
    }

    private static bool AddProbes(ModuleDefinition module, ProbeSet probes)
    {
        var references = new ProbeReferences(module, probes.Class);
        var planner = new CallPlanner(module, probes);
        var isChanged = false;
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).ToList())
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
}
