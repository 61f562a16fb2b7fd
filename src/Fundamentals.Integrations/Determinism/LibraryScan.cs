using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Finds the hazards that a call into a library can reach. A virtual call is followed into the types of the objects
/// that the code reads or creates, which is known as rapid type analysis.
/// </summary>
internal sealed class LibraryScan
{
    private const int MaxMethods = 10_000;

    private static readonly Hazard TooLarge = Hazard.Unchecked(
        $"code beyond the first {MaxMethods} methods",
        "a smaller part of the library, or a result computed before the run");

    private readonly LibraryObjects _objects;
    private readonly bool _isConstruction;
    private readonly Queue<MethodBase> _unread = [];
    private readonly HashSet<MemberId> _reached = [];
    private readonly HashSet<MemberId> _readFields = [];
    private readonly Dictionary<MemberId, MethodInfo> _calledSlots = [];
    private readonly Dictionary<MemberId, List<MethodInfo>> _overrides = [];
    private readonly HashSet<Type> _types = [];
    private readonly List<MethodSummary> _methods = [];
    private readonly List<object> _usedObjects = [];
    private readonly HashSet<int> _usedIndexes = [];

    public LibraryScan(IReadOnlyList<MethodBase> entries, LibraryObjects objects)
    {
        _objects = objects;
        _isConstruction = entries.Any(entry => entry.IsConstructor);
        foreach (var entry in entries)
            Reach(entry);
        do
        {
            while (_methods.Count < MaxMethods && _unread.TryDequeue(out var method))
                Read(MethodSummary.Of(method));
            UseObjects();
            if (_unread.Count == 0)
                ReachDefaults();
        }
        while (_methods.Count < MaxMethods && _unread.Count > 0);
    }

    /// <summary>Gets the static fields whose values the scan depends on.</summary>
    public List<FieldInfo> StaticFields { get; } = [];

    /// <summary>Lists the hazards, nearest first, except for defaults that the caller has replaced.</summary>
    /// <param name="passedTypes">The types of the arguments that the caller passes.</param>
    public IEnumerable<Hazard> Hazards(IEnumerable<Type> passedTypes)
    {
        var usedTypes = _usedObjects.Select(value => value.GetType()).ToHashSet();
        var given = _usedObjects.Where(value => Integrations.Hazards.OfObject(value) is null)
            .Select(value => value.GetType()).Concat(passedTypes).ToList();
        var inCode =
            from method in _methods
            from use in method.Hazards
            where use.StoredIn is null || (!_isConstruction && _readFields.Contains(MemberId.Of(use.StoredIn)))
            where !(given.Exists(type => Replaces(type, use.Hazard)) && IsDefault(use.Hazard, method, usedTypes))
            select RxRules.Advise(use.Hazard, method.Owner);
        return _usedObjects.Select(Integrations.Hazards.OfObject).OfType<Hazard>()
            .Concat(inCode)
            .Concat(_unread.Count > 0 ? [TooLarge] : []);
    }

    // As in `clock?.GetUtcNow() ?? DateTime.UtcNow`, or in the clock of `clock ?? new SystemClock()`.
    private static bool IsDefault(Hazard hazard, MethodSummary method, HashSet<Type> usedTypes) =>
        Replaces(method.Owner, hazard)
            ? !usedTypes.Contains(method.Owner)
            : method.Inputs.Any(type => Replaces(type, hazard));

    private static bool Replaces(Type type, Hazard hazard) => hazard.IsWallClock
        ? IsClock(type) || type.GetInterfaces().Any(IsClock)
        : hazard.IsUnseeded && type.IsAssignableTo(typeof(Random));

    private static bool IsClock(Type type) =>
        type.IsAssignableTo(typeof(TimeProvider))
        || type == typeof(Func<DateTime>) || type == typeof(Func<DateTimeOffset>)
        || type == typeof(DateTime?) || type == typeof(DateTimeOffset?)
        || (type.IsInterface && type.Name.EndsWith("Clock", StringComparison.Ordinal));

    private void Reach(MethodBase method)
    {
        if (LibraryAssemblies.Declare(method.DeclaringType) && !RxRules.IsPlumbing(method.DeclaringType!)
            && _reached.Add(MemberId.Of(method)))
            _unread.Enqueue(method);
    }

    private void Read(MethodSummary method)
    {
        _methods.Add(method);
        method.Calls.ForEach(Reach);

        // A constructor stores its delegates for later. They are scanned when their fields are read.
        if (!_isConstruction)
            method.Delegates.ForEach(Reach);
        method.CreatedTypes.ForEach(Create);
        method.VirtualCalls.ForEach(Dispatch);
        method.ReadFields.ForEach(ReadField);
    }

    private void Dispatch(MethodInfo call)
    {
        var slot = MemberId.SlotOf(call);
        if (_calledSlots.TryAdd(slot, call))
            _overrides.GetValueOrDefault(slot)?.ForEach(Reach);
    }

    // The library may hand a new comparer or sequence to .NET, whose calls back are not in the library's IL.
    private void Create(Type type)
    {
        AddType(type);
        var callbacks = Overrides.In(type).SelectMany(slot => slot).Where(method => !_isConstruction
            && method.Name.Split('.')[^1] is "Compare" or "CompareTo" or "GetEnumerator" or "MoveNext");
        foreach (var callback in callbacks)
            Reach(callback);
    }

    private void AddType(Type type)
    {
        if (!_types.Add(type))
            return;
        foreach (var slot in Overrides.In(type))
        {
            if (!_overrides.TryGetValue(slot.Key, out var known))
                _overrides[slot.Key] = known = [];
            known.AddRange(slot);
            if (_calledSlots.ContainsKey(slot.Key))
                slot.ToList().ForEach(Reach);
        }
    }

    private void ReadField(FieldInfo field)
    {
        if (!_readFields.Add(MemberId.Of(field)) || !field.IsStatic || !IsWorthReading(field))
            return;
        StaticFields.Add(field);
        _objects.AddStatic(field);
    }

    // Reading a static field runs its type's initializer, which .NET may do at any time unless it is a constructor.
    private static bool IsWorthReading(FieldInfo field) =>
        !field.Name.StartsWith("<>", StringComparison.Ordinal) && !field.FieldType.IsValueType
        && (field.DeclaringType!.Attributes.HasFlag(TypeAttributes.BeforeFieldInit)
            || field.DeclaringType.TypeInitializer is null
            || field.FieldType.IsInterface || field.FieldType.IsAssignableTo(typeof(Delegate))
            || field.FieldType.Name is nameof(Random) or nameof(TimeProvider) or "Stopwatch" or nameof(HttpClient)
                or "ResiliencePipeline" or "ResiliencePipeline`1");

    private void UseObjects()
    {
        foreach (var (index, (field, value)) in _objects.Found.Index())
        {
            if ((field is not null && !_readFields.Contains(MemberId.Of(field))) || !_usedIndexes.Add(index))
                continue;
            _usedObjects.Add(value);
            if (value is Delegate callback && !_isConstruction)
                Reach(callback.Method);
            else if (LibraryAssemblies.Implement(value.GetType()))
                AddType(value.GetType());
        }
    }

    // With no known receiver, a virtual method's own body is the best guess.
    private void ReachDefaults()
    {
        foreach (var (slot, call) in _calledSlots)
        {
            if (!_overrides.ContainsKey(slot))
                Reach(call);
        }
    }
}
