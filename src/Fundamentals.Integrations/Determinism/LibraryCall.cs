using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Judges a cell's call into a compiled library, by the library's code and the state of its objects.</summary>
internal sealed class LibraryCall
{
    private const BindingFlags Everything =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    // A library object rarely changes its clock, so a hot call is judged again only now and then.
    private const int CallsPerVerdict = 1024;

    private static readonly ConditionalWeakTable<Type, ConcurrentDictionary<string, LibraryCall?>> Calls = [];

    private readonly ConditionalWeakTable<object, Verdict> _verdicts = [];
    private readonly Type[] _passedTypes;

    private LibraryCall(MethodBase method, string[] parameters)
    {
        Method = method;
        _passedTypes = [.. method.GetParameters()
            .Where(parameter => parameters.Contains(parameter.Name, StringComparer.Ordinal))
            .Select(parameter => parameter.ParameterType)];
    }

    public MethodBase Method { get; }

    /// <summary>Finds a member by its name and parameter names; null if it cannot be loaded.</summary>
    public static LibraryCall? Find(Type type, string signature) => Calls.GetOrCreateValue(type)
        .GetOrAdd(signature, static (text, owner) => MethodBodies.Try(() => Parse(owner, text.Split(' '))), type);

    public Hazard? HazardOn(object? receiver)
    {
        var verdict = _verdicts.GetOrCreateValue(receiver ?? this);
        var isCurrent = verdict.Simulation.TryGetTarget(out var judgedIn) && judgedIn == Simulation.Current;
        if (verdict.Calls++ % CallsPerVerdict == 0 || !isCurrent)
        {
            verdict.Simulation.SetTarget(Simulation.Current!);
            verdict.Hazard = MethodBodies.Try(() => Judge(receiver));
        }

        return verdict.Hazard;
    }

    private static LibraryCall? Parse(Type type, string[] words)
    {
        var names = words[1..].Select(name => name.TrimEnd('?'));
        var method = type.GetMember(words[0], Everything).OfType<MethodBase>().FirstOrDefault(overload => overload
            .GetParameters().Select(parameter => parameter.Name).SequenceEqual(names, StringComparer.Ordinal));
        return method is null ? null : new LibraryCall(method, words[1..]);
    }

    private Hazard? Judge(object? receiver)
    {
        var entry = LibraryScan.Of(Method is MethodInfo method ? OverrideOf(method, receiver) ?? method : Method);
        var objects = new LibraryObjects(receiver, entry);
        var read = objects.ReadBy(entry).ToList();
        var dispatched = entry.VirtualCalls
            .SelectMany(call => read.Prepend(receiver).Select(target => OverrideOf(call, target)))
            .Concat(Method.IsConstructor ? [] : read.OfType<Delegate>().Select(stored => stored.Method))
            .Where(callee => LibraryScan.IsLibrary(callee?.DeclaringType))
            .Select(callee => LibraryScan.Of(callee!));
        var hazard = entry.Hazards.Where(found => !IsFallback(found, objects))
            .Concat(read.Select(Hazards.OfObject))
            .Concat(dispatched.SelectMany(scan => scan.Hazards.Concat(objects.ReadBy(scan).Select(Hazards.OfObject))))
            .FirstOrDefault(found => found is not null);
        return hazard is null ? null : hazard with { Api = $"{hazard.Api} in {Name}" };
    }

    private string Name => Method.IsConstructor
        ? $"new {Method.DeclaringType!.Name.Split('`')[0]}"
        : $"{Method.DeclaringType!.Name.Split('`')[0]}.{Method.Name.Replace("get_", "", StringComparison.Ordinal)}";

    // As in `clock?.GetUtcNow() ?? DateTime.UtcNow`: the library was given a replacement, so assume that it uses it.
    private bool IsFallback(Hazard hazard, LibraryObjects objects) => objects.All
        .Where(value => Hazards.OfObject(value) is null)
        .SelectMany(value => value.GetType().GetInterfaces().Prepend(value.GetType()))
        .Concat(_passedTypes)
        .Any(type => hazard.IsWallClock ? IsClock(type) : type.IsAssignableTo(typeof(Random)));

    private static bool IsClock(Type type) =>
        type.IsAssignableTo(typeof(TimeProvider))
        || type == typeof(Func<DateTime>) || type == typeof(Func<DateTimeOffset>)
        || type == typeof(DateTime?) || type == typeof(DateTimeOffset?)
        || (type.IsInterface && type.Name.EndsWith("Clock", StringComparison.Ordinal));

    private static MethodInfo? OverrideOf(MethodInfo method, object? target)
    {
        if (!method.IsVirtual || target?.GetType() is not { } type || !LibraryScan.IsLibrary(type))
            return null;
        if (method.DeclaringType is not { IsInterface: true } contract)
        {
            return Array.Find(type.GetMethods(Everything), candidate =>
                candidate.GetBaseDefinition().HasSameMetadataDefinitionAs(method.GetBaseDefinition()));
        }

        return Array.Find(type.GetInterfaces(), contract.HasSameMetadataDefinitionAs) is { } implemented
            && type.GetInterfaceMap(implemented) is var map
            && Array.FindIndex(map.InterfaceMethods, method.HasSameMetadataDefinitionAs) is >= 0 and var slot
                ? map.TargetMethods[slot]
                : null;
    }

    private sealed class Verdict
    {
        public WeakReference<Simulation> Simulation { get; } = new(null!);

        public int Calls { get; set; }

        public Hazard? Hazard { get; set; }
    }
}
