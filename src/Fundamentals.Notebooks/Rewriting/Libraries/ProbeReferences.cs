using Mono.Cecil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>The methods of the <c>LibraryProbes</c> class, as one library refers to them.</summary>
/// <remarks>
/// <c>T Used&lt;T&gt;(T value, …)</c> and <c>T Argument&lt;T&gt;(T value, …)</c> end with the member's label, the
/// calling method as "Namespace:Type.Method", the object that is being constructed, if any, and whether the label is
/// tracked. <c>Argument</c> has an overload for a span of characters. <c>int Mark()</c> starts an expression that may
/// be a seed, and <c>int Derived(int value, int mark)</c> ends it. The constructors of a type that implements the
/// <c>WatchedInterface</c> start with <c>void Constructing()</c>.
/// </remarks>
internal sealed class ProbeReferences
{
    private readonly TypeSystem _types;
    private readonly ProbeClass _probes;
    private readonly Lazy<TypeReference> _owner;

    public ProbeReferences(ModuleDefinition module, ProbeClass probes)
    {
        (_types, _probes) = (module.TypeSystem, probes);
        _owner = new(() =>
        {
            var (assembly, name) = (AssemblyNameReference.Parse(probes.Assembly), probes.LibraryProbes!);
            module.AssemblyReferences.Add(assembly);
            var dot = name.LastIndexOf('.');
            return new TypeReference(name[..Math.Max(dot, 0)], name[(dot + 1)..], module, assembly);
        });
    }

    public MethodReference Constructing() => new("Constructing", _types.Void, _owner.Value);

    public MethodReference Mark() => new("Mark", _types.Int32, _owner.Value);

    public MethodReference Derived() =>
        new("Derived", _types.Int32, _owner.Value) { Parameters = { new(_types.Int32), new(_types.Int32) } };

    public MethodReference Used(TypeReference value) => Generic("Used", value);

    public MethodReference Argument(TypeReference value) => IlTypes.IsText(value)
        ? WithParameters(new("Argument", value, _owner.Value), value)
        : Generic("Argument", value);

    public bool IsTracked(string label) => _probes.IsTracked(label);

    private GenericInstanceMethod Generic(string name, TypeReference value)
    {
        var method = new MethodReference(name, _types.Void, _owner.Value);
        var parameter = new GenericParameter("T", method);
        method.GenericParameters.Add(parameter);
        method.ReturnType = parameter;
        return new(WithParameters(method, parameter)) { GenericArguments = { value } };
    }

    private MethodReference WithParameters(MethodReference method, TypeReference value)
    {
        foreach (var type in new[] { value, _types.String, _types.String, _types.Object, _types.Boolean })
            method.Parameters.Add(new(type));
        return method;
    }
}
