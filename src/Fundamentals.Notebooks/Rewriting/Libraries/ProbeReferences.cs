using Mono.Cecil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>The methods of the <c>LibraryProbes</c> class, as one library refers to them.</summary>
/// <remarks>
/// <c>T Used&lt;T&gt;(T value, …)</c> and <c>T Argument&lt;T&gt;(int mark, T value, …)</c> end with the member's label,
/// the calling method as "Namespace:Type.Method", and the object that is being constructed, if any. <c>Argument</c> has
/// an overload for a span of characters, and <c>int Mark()</c> starts the statement that computes its value.
/// </remarks>
internal sealed class ProbeReferences
{
    private readonly TypeSystem _types;
    private readonly Lazy<TypeReference> _owner;

    public ProbeReferences(ModuleDefinition module, ProbeClass probes)
    {
        _types = module.TypeSystem;
        _owner = new(() =>
        {
            var (assembly, name) = (AssemblyNameReference.Parse(probes.Assembly), probes.LibraryProbes!);
            module.AssemblyReferences.Add(assembly);
            var dot = name.LastIndexOf('.');
            return new TypeReference(name[..Math.Max(dot, 0)], name[(dot + 1)..], module, assembly);
        });
    }

    public MethodReference Mark() => new("Mark", _types.Int32, _owner.Value);

    public MethodReference Used(TypeReference value) => Generic("Used", value);

    public MethodReference Argument(TypeReference value) => IlTypes.IsText(value)
        ? WithParameters(new("Argument", value, _owner.Value), [_types.Int32, value])
        : Generic("Argument", value, _types.Int32);

    private GenericInstanceMethod Generic(string name, TypeReference value, params TypeReference[] leading)
    {
        var method = new MethodReference(name, _types.Void, _owner.Value);
        var parameter = new GenericParameter("T", method);
        method.GenericParameters.Add(parameter);
        method.ReturnType = parameter;
        return new(WithParameters(method, [.. leading, parameter])) { GenericArguments = { value } };
    }

    private MethodReference WithParameters(MethodReference method, TypeReference[] leading)
    {
        foreach (var type in leading.Concat([_types.String, _types.String, _types.Object]))
            method.Parameters.Add(new(type));
        return method;
    }
}
