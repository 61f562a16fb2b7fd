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

    private const string Any = "*";

    private static readonly ConcurrentDictionary<(Type Type, string Signature), LibraryCall?> BySignature = new();
    private static readonly ConcurrentDictionary<MethodBase, LibraryCall> ByMethod = new();

    private readonly ConditionalWeakTable<object, Recheck<Hazard?>> _byObject = [];
    private readonly ConcurrentDictionary<(long Shape, bool IsArgument), Recheck<Verdict>> _byShape = new();
    private readonly MethodBase[] _methods;
    private readonly Type[] _passedTypes;
    private readonly bool _isBaseCall;

    private LibraryCall(MethodBase[] methods, string[] passed, bool isBaseCall)
    {
        (_methods, _isBaseCall) = (methods, isBaseCall);
        _passedTypes = [.. methods.SelectMany(method => method.GetParameters())
            .Where(parameter => passed.Contains(parameter.Name, StringComparer.Ordinal))
            .Select(parameter => parameter.ParameterType)];
    }

    public MethodBase Method => _methods[0];

    private string Name => Method.DeclaringType!.Name.Split('`')[0] switch
    {
        var type when Method.IsConstructor => $"new {type}",
        var type when _methods.DistinctBy(MemberHazards.NameOf).Skip(1).Any() => $"this {type}",
        var type => $"{type}.{MemberHazards.NameOf(Method)}",
    };

    /// <summary>Finds the methods that match a signature; null if there are none or they cannot be loaded.</summary>
    public static LibraryCall? Find(Type type, string signature) =>
        BySignature.GetOrAdd((type, signature), static key => MethodBodies.Try(() => Parse(key.Type, key.Signature)));

    /// <summary>Gets the call of a method that is only known at run time; null if no library declares it.</summary>
    public static LibraryCall? Of(MethodBase method) => LibraryAssemblies.Declare(method.DeclaringType)
        ? ByMethod.GetOrAdd(method, static only => new([only], [], isBaseCall: false))
        : null;

    /// <summary>Judges the call with this receiver, which is null for a static member.</summary>
    public Hazard? HazardOn(object? receiver) => HazardOf(receiver, isArgument: false);

    /// <summary>Finds what an argument adds to the hazards that the call has anyway.</summary>
    public Hazard? HazardFrom(object argument) => HazardOf(argument, isArgument: true);

    private static LibraryCall? Parse(Type type, string signature)
    {
        var isBaseCall = signature.StartsWith("base.", StringComparison.Ordinal);
        var words = signature[(isBaseCall ? "base.".Length : 0)..].Split(' ');
        var parameters = Array.ConvertAll(words[1..], word => word.Split(':'));
        var members = words[0] == Any
            ? type.GetInterfaces().Prepend(type).SelectMany(contract => contract.GetMethods())
            : words[0].Split('|').SelectMany(name => type.GetMember(name, Everything)).OfType<MethodBase>();
        var best = members.GroupBy(method => parameters is [[Any]] ? 0 : Score(method, parameters))
            .Where(overloads => overloads.Key >= 0)
            .MaxBy(overloads => overloads.Key);
        return best is null ? null : new LibraryCall([.. best], [.. parameters.Select(parts => parts[0])], isBaseCall);
    }

    // The names must match. Types only break ties, because arrays and type parameters are spelled differently.
    private static int Score(MethodBase method, string[][] wanted)
    {
        var parameters = method.GetParameters();
        return parameters.Select(parameter => parameter.Name)
            .SequenceEqual(wanted.Select(parts => parts[0].TrimEnd('?')), StringComparer.Ordinal)
            ? parameters.Zip(wanted).Count(pair => pair.First.ParameterType.Name == pair.Second[^1])
            : -1;
    }

    private Hazard? HazardOf(object? root, bool isArgument)
    {
        var known = _byObject.GetOrCreateValue(root ?? this);
        if (!known.IsDue())
            return known.Value;
        var objects = LibraryObjects.Of(root);
        var verdict = _byShape.GetOrAdd((objects.Shape, isArgument), static _ => new());
        if ((verdict.IsDue() && verdict.Value?.IsCurrent() != true) || verdict.Value is null)
            verdict.Value = Judge(root, objects, isArgument);
        return known.Value = verdict.Value.Hazard;
    }

    private Verdict Judge(object? root, LibraryObjects objects, bool isArgument)
    {
        var scan = MethodBodies.Try(() => new LibraryScan(isArgument ? _methods : EntriesIn(root), objects));
        var hazards = MethodBodies.Try(() => scan?.Hazards(_passedTypes).ToList())
            ?? [Hazard.Unchecked("code that cannot be loaded", "a result computed before the run")];
        var without = isArgument ? MethodBodies.Try(() => new LibraryScan(_methods, new()).Hazards([]).ToList()) : null;
        var hazard = hazards.Except(without ?? []).FirstOrDefault();
        return new(hazard is null ? null : hazard with { Api = $"{hazard.Api} in {Name}" }, scan?.StaticFields ?? []);
    }

    private MethodBase[] EntriesIn(object? receiver) =>
    [
        .. _methods.SelectMany(method =>
            method is MethodInfo { IsVirtual: true } call && receiver is not null && !_isBaseCall
                ? Overrides.In(receiver.GetType())[MemberId.SlotOf(call)].DefaultIfEmpty(call)
                : (IEnumerable<MethodBase>)[method]),
    ];

    private sealed class Verdict(Hazard? hazard, List<FieldInfo> staticFields)
    {
        private readonly List<FieldInfo> _staticFields = staticFields;
        private readonly long _shape = ShapeOf(staticFields);

        public Hazard? Hazard => hazard;

        public bool IsCurrent() => ShapeOf(_staticFields) == _shape;

        private static long ShapeOf(List<FieldInfo> fields)
        {
            var objects = new LibraryObjects();
            fields.ForEach(objects.AddStatic);
            return objects.Shape;
        }
    }

    /// <summary>A result that rarely changes, so a hot call checks it less and less often in each simulation.</summary>
    private sealed class Recheck<T>
    {
        private const int MaxInterval = 1024;

        private readonly WeakReference<Simulation?> _simulation = new(null);
        private int _calls;

        public T? Value { get; set; }

        public bool IsDue()
        {
            _simulation.TryGetTarget(out var last);
            if (last != Simulation.Current)
            {
                _simulation.SetTarget(Simulation.Current);
                _calls = 0;
            }

            return int.IsPow2(++_calls) || _calls % MaxInterval == 0;
        }
    }
}
