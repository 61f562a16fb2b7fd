using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>The probes for one call in a library.</summary>
/// <param name="Labels">The labels of its receiver, arguments and result.</param>
/// <param name="Arguments">The positions of the arguments to report.</param>
/// <param name="NeedsValues">False if only the call itself is reported, before it is made.</param>
internal sealed record CallPlan(ProbeLabels Labels, int[] Arguments, bool NeedsValues = true);

/// <summary>Matches the calls in one library against a <see cref="ProbeSet"/>.</summary>
internal sealed class CallPlanner(ModuleDefinition module, ProbeSet probes)
{
    private const string OrderLabel = "order.Used";

    private readonly Dictionary<(MethodReference, bool), CallPlan?> _plans = [];

    private readonly Lazy<bool> _hasStaticSources = new(() => module.GetMemberReferences().Any(member =>
        probes.LabelOf("static", IlTypes.ListedName(member.DeclaringType), IlTypes.MemberName(member.Name)) is not null));

    /// <summary>Gets a value indicating whether the library uses <c>dynamic</c>.</summary>
    public bool HasDynamicCalls { get; } = module.HasTypeReference("Microsoft.CSharp.RuntimeBinder.Binder");

    /// <summary>Gets a value indicating whether the library calls a member of the kind <c>static</c> anywhere.</summary>
    public bool HasStaticSources => _hasStaticSources.Value;

    /// <summary>Plans the probes of an instruction that names a method; null if it needs none.</summary>
    public CallPlan? For(MethodReference callee, OpCode code)
    {
        var key = (callee.GetElementMethod(), IsDirect: code == OpCodes.Call);
        if (callee.IsDefinition)
            return null;
        if (!_plans.TryGetValue(key, out var plan))
            _plans[key] = plan = ForListed(key.Item1, key.IsDirect) ?? ForOrder(key.Item1);
        return plan;
    }

    public bool IsInstanceMember(string name) => probes.IsInstanceMember(name);

    /// <summary>Tells whether a type implements the <c>WatchedInterface</c>, itself or through a base class.</summary>
    public bool IsWatched(TypeDefinition? type) => type is not null
        && (type.Interfaces.Any(contract => contract.InterfaceType.Name == probes.Class.WatchedInterface)
            || (type.BaseType?.GetElementType() is { } parent && parent.Namespace != nameof(System)
                && IsWatched(parent.Resolve())));

    private CallPlan? ForListed(MethodReference callee, bool isDirect)
    {
        var (type, name) = (IlTypes.ListedName(callee.DeclaringType), IlTypes.MemberName(callee.Name));
        if (!probes.HasListedMembers(type))
            return null;
        if (probes.LabelOf("any", type, name) is { } any)
            return new(new(null, null, any), [], NeedsValues: false);

        var byArgument = probes.LabelOf("outcome", type, name) ?? probes.LabelOf("argument", type, name);
        var arguments = byArgument is null ? [] : ListedArguments(callee);
        var shape = new UseShape(
            IsConstructor: name == ".ctor",
            IsStatic: !callee.HasThis,
            HasReceiver: name != ".ctor" && (callee.HasThis || IsExtension(callee)),
            IsBare: !callee.HasParameters,
            HasListedParameter: arguments.Length > 0,
            IsAssigned: callee.Name.StartsWith("set_", StringComparison.Ordinal),
            IsBaseCall: isDirect && callee.HasThis);
        return ProbeLabels.For(shape, kind => probes.LabelOf(kind, type, name)) is { } labels
            ? new(labels, arguments)
            : null;
    }

    // A reference to a method has no parameter names, but its definition does.
    private int[] ListedArguments(MethodReference callee) =>
    [
        .. from parameter in callee.Resolve()?.Parameters ?? []
           where probes.Class.Parameters.Contains(parameter.Name)
           select parameter.Index,
    ];

    private CallPlan? ForOrder(MethodReference callee)
    {
        var owner = callee.DeclaringType;
        var isUnordered = probes.IsUnordered(IlTypes.ListedName(owner));
        var enumerates = callee.Name == "GetEnumerator"
            ? isUnordered || IsSequence(owner) || owner.Name == "IDictionary"
            : isUnordered && callee.Name is "get_Keys" or "get_Values" or "ToArray";
        if (enumerates && callee.HasThis)
            return new(new(OrderLabel, null, null), []);
        int[] sequences = owner.Scope == module || ProbeEnumerations.IgnoresOrder(callee.Name)
            ? []
            : [.. from parameter in callee.Parameters where IsSequence(parameter.ParameterType) select parameter.Index];
        return sequences.Length > 0 ? new(new(null, OrderLabel, null), sequences) : null;
    }

    private static bool IsExtension(MethodReference callee) =>
        callee.DeclaringType.Name.EndsWith("Extensions", StringComparison.Ordinal);

    private static bool IsSequence(TypeReference type) => type is { Name: "IEnumerable" or "IEnumerable`1" };
}
