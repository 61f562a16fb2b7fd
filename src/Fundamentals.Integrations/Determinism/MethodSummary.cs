using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>What one library method calls, creates and reads, taken from its IL once.</summary>
internal sealed class MethodSummary
{
    private static readonly ConcurrentDictionary<MemberId, MethodSummary> Cache = new();

    private MethodSummary(MethodBase method)
    {
        Owner = method.DeclaringType!;
        if (MemberHazards.OfNative(method) is { } native)
            Hazards.Add((native, null));
        if (StateMachineOf(method) is { } moveNext)
            Calls.Add(moveNext);
        Inputs.UnionWith(MethodBodies.Try(method.GetParameters)?.Select(parameter => parameter.ParameterType) ?? []);
        var body = MethodBodies.Of(method).ToList();
        foreach (var (index, instruction) in body.Index())
            MethodBodies.Try(() => Read(instruction, body.ElementAtOrDefault(index + 1)));
    }

    public Type Owner { get; }

    public List<MethodBase> Calls { get; } = [];

    /// <summary>Gets the methods that it makes delegates of.</summary>
    public List<MethodBase> Delegates { get; } = [];

    public List<MethodInfo> VirtualCalls { get; } = [];

    public List<Type> CreatedTypes { get; } = [];

    public List<FieldInfo> ReadFields { get; } = [];

    /// <summary>Gets the types of its parameters and of the library's fields and results that it uses.</summary>
    public HashSet<Type> Inputs { get; } = [];

    /// <summary>Gets its own hazards, each with the field that keeps it if it is a clock or a generator.</summary>
    public List<(Hazard Hazard, FieldInfo? StoredIn)> Hazards { get; } = [];

    public static MethodSummary Of(MethodBase method) =>
        Cache.GetOrAdd(MemberId.Of(method), static (_, first) => new(first), method);

    private MethodSummary Read(Instruction instruction, Instruction next)
    {
        switch (instruction.Member)
        {
            case FieldInfo field when !instruction.IsStore && LibraryAssemblies.Declare(field.DeclaringType):
                ReadFields.Add(field);
                Inputs.Add(field.FieldType);
                break;
            case Type { IsValueType: true, IsGenericParameter: false } type when LibraryAssemblies.Declare(type):
                CreatedTypes.Add(type);
                break;
            case MethodBase callee when LibraryAssemblies.Declare(callee.DeclaringType):
                ReadLibraryCall(instruction, callee);
                break;
            case MethodBase callee:
                ReadFrameworkCall(instruction, callee, next);
                break;
        }

        return this;
    }

    private void ReadLibraryCall(Instruction instruction, MethodBase callee)
    {
        if (instruction.IsVirtualCall)
            VirtualCalls.Add((MethodInfo)callee);
        else
            (instruction.CreatesDelegate ? Delegates : Calls).Add(callee);
        if (instruction.Code == OpCodes.Newobj)
            CreatedTypes.Add(callee.DeclaringType!);
        if (callee is MethodInfo { ReturnType: var result })
            Inputs.Add(result);
    }

    private void ReadFrameworkCall(Instruction instruction, MethodBase callee, Instruction next)
    {
        if (instruction.IsVirtualCall)
            VirtualCalls.Add((MethodInfo)callee);
        var isBaseConstructor = callee.IsConstructor && instruction.IsDirectCall;
        if (isBaseConstructor || MemberHazards.Of(callee) is not { } hazard)
            return;
        var isKept = next is { IsStore: true, Member: FieldInfo { FieldType: var type } }
            && (type == typeof(TimeProvider) || type == typeof(Random));
        Hazards.Add((hazard, isKept ? (FieldInfo)next.Member : null));
    }

    private static MethodInfo? StateMachineOf(MethodBase method) => MethodBodies.Try(() =>
        method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType
            .GetMethod("MoveNext", BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic));
}
