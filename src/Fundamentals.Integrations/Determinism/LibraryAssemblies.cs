using System.Reflection;
using System.Runtime.CompilerServices;

namespace Fundamentals.Integrations;

/// <summary>
/// Tells the reader's own libraries, which are scanned, from code that has probes or a list of members.
/// </summary>
internal static class LibraryAssemblies
{
    // What the notebook host calls a compiled cell.
    private const string CellPrefix = "Cells-";

    private static readonly string[] Known =
        SimulationProbes.KnownAssemblies.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static readonly ConditionalWeakTable<Assembly, object> Cache = [];

    public static bool Declare(Type? type) =>
        type is not null && (bool)Cache.GetValue(type.Assembly, static assembly => IsLibrary(assembly.GetName().Name));

    /// <summary>Tells whether a library declares the type or one of its base classes.</summary>
    public static bool Implement(Type? type) => type is not null && (Declare(type) || Implement(type.BaseType));

    private static bool IsLibrary(string? name) => name is not null
        && !name.StartsWith(CellPrefix, StringComparison.Ordinal)
        && !Array.Exists(Known, known => HasPrefix(name, known))
        && !IsFramework(name);

    // Packages such as System.Reactive only share the prefix. A browser has no runtime folder, but no packages either.
    private static bool IsFramework(string name) => HasPrefix(name, "System")
        && (Path.GetDirectoryName(typeof(object).Assembly.Location) is not { Length: > 0 } runtime
            || File.Exists(Path.Combine(runtime, name + ".dll")));

    private static bool HasPrefix(string name, string prefix) =>
        name == prefix || name.StartsWith(prefix + ".", StringComparison.Ordinal);
}
