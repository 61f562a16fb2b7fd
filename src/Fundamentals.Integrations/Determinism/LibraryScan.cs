using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// What a library method can reach through direct calls, read once from its IL and that of its callees.
/// </summary>
internal sealed class LibraryScan
{
    // Breadth first, so a large library's nearest code is read in a few milliseconds.
    private const int MaxMethods = 200;

    private static readonly string[] Known =
        SimulationProbes.KnownAssemblies.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static readonly ConditionalWeakTable<MethodBase, LibraryScan> Scans = [];
    private static readonly ConditionalWeakTable<Assembly, object> Libraries = [];

    private readonly bool _isConstructor;

    private LibraryScan(MethodBase entry)
    {
        _isConstructor = entry.IsConstructor;
        List<MethodBase> methods = [entry];
        for (var next = 0; next < Math.Min(methods.Count, MaxMethods); next++)
            methods.AddRange(Read(methods[next]).Except(methods).ToList());
    }

    /// <summary>Gets the uses of the wall clock and unseeded randomness, nearest first.</summary>
    public List<Hazard> Hazards { get; } = [];

    /// <summary>Gets the fields that are read, whose values can be hazards too.</summary>
    public HashSet<FieldInfo> Fields { get; } = [];

    /// <summary>Gets the virtual calls, which only the objects at run time can resolve.</summary>
    public HashSet<MethodInfo> VirtualCalls { get; } = [];

    public static LibraryScan Of(MethodBase method) => Scans.GetValue(method, static entry => new(entry));

    public static bool IsLibrary(Type? type) =>
        type is not null && (bool)Libraries.GetValue(type.Assembly, static assembly => IsUnknown(assembly));

    private static bool IsUnknown(Assembly assembly) => assembly.GetName().Name is { } name
        && !Array.Exists(Known, known => name == known || name.StartsWith(known + ".", StringComparison.Ordinal));

    private IEnumerable<MethodBase> Read(MethodBase method)
    {
        if (StateMachineOf(method) is { } moveNext)
            yield return moveNext;
        var body = MethodBodies.Of(method).ToList();

        // A cell's code has probes of its own, which report only the paths that actually run.
        if (body.Exists(instruction => instruction.Member.DeclaringType == typeof(SimulationProbes)))
            yield break;
        foreach (var (index, instruction) in body.Index())
        {
            if (instruction is { Member: FieldInfo field, IsStore: false })
                Fields.Add(field);

            // A constructor stores its delegates for later. They are scanned when their fields are read.
            if (instruction.Member is not MethodBase callee || (_isConstructor && instruction.CreatesDelegate))
                continue;
            if (!IsLibrary(callee.DeclaringType))
                Judge(instruction, callee, body.ElementAtOrDefault(index + 1));
            else if (instruction.IsVirtualCall)
                VirtualCalls.Add((MethodInfo)callee);
            else
                yield return callee;
        }
    }

    // A stored clock or generator, such as `clock ?? TimeProvider.System`, is judged by its value when it is read.
    private void Judge(Instruction instruction, MethodBase callee, Instruction next)
    {
        var isBaseConstructor = callee.IsConstructor && instruction.IsDirectCall;
        var isStored = next is { IsStore: true, Member: FieldInfo { FieldType: var type } }
            && (type == typeof(TimeProvider) || type == typeof(Random));
        if (!isBaseConstructor && !isStored && MemberHazards.Of(callee) is { } hazard)
            Hazards.Add(hazard);
    }

    private static MethodInfo? StateMachineOf(MethodBase method) => MethodBodies.Try(() =>
        method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType
            .GetMethod("MoveNext", BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic));
}
