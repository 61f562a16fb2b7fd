using Mono.Cecil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Names and types in a library's metadata.</summary>
internal static class IlTypes
{
    /// <summary>Gets the namespace and name without type parameters, as a <see cref="ProbeSet"/> lists a type.</summary>
    public static string ListedName(TypeReference type) => $"{type.Namespace}.{WithoutArity(type.Name)}";

    public static bool IsText(TypeReference type) =>
        type is GenericInstanceType { Name: "ReadOnlySpan`1", GenericArguments: [{ MetadataType: MetadataType.Char }] };

    /// <summary>
    /// Gets a type in the form that a probe's type argument needs; null if it is missing or may be a ref struct.
    /// </summary>
    public static TypeReference? AsTypeArgument(TypeReference type)
    {
        if (type is GenericParameter parameter)
            return parameter.AllowByRefLikeConstraint ? null : type;
        if (type.IsArray)
            return type;
        if (type is IModifierType or PointerType or ByReferenceType or FunctionPointerType
            || type.Resolve() is not { } definition
            || definition.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "IsByRefLikeAttribute"))
            return null;

        // A signature says whether a type is a struct, but an instruction's operand doesn't.
        if (type is not (TypeSpecification or TypeDefinition))
            type.IsValueType = definition.IsValueType;
        return type;
    }

    /// <summary>Gets the name of a method, or of the property that it is an accessor of.</summary>
    public static string MemberName(string method) =>
        method is ['g' or 's', 'e', 't', '_', .. var property] ? property : method;

    /// <summary>Describes a method as "Namespace:Type.Method", by its source name even in a lambda.</summary>
    public static string Describe(MethodDefinition method)
    {
        var (type, name) = (method.DeclaringType, SourceName(method.Name));
        for (; type.Name.StartsWith('<') && type.DeclaringType is not null; type = type.DeclaringType)
            name = type.Name.StartsWith("<>", StringComparison.Ordinal) ? name : SourceName(type.Name);
        var outermost = type;
        while (outermost.DeclaringType is { } outer)
            outermost = outer;
        var typeName = WithoutArity(type.Name);
        return $"{outermost.Namespace}:" + name switch
        {
            ".ctor" => $"the constructor of {typeName}",
            ".cctor" => $"the static initializer of {typeName}",
            _ => $"{typeName}.{MemberName(name[(name.LastIndexOf('.') + 1)..])}",
        };
    }

    /// <summary>Replaces the type parameters in a callee's signature with the type arguments of one call.</summary>
    public static TypeReference Substitute(TypeReference type, MethodReference call) => type switch
    {
        GenericParameter { Type: GenericParameterType.Method } parameter when call is IGenericInstance method =>
            method.GenericArguments[parameter.Position],
        GenericParameter parameter when call.DeclaringType is IGenericInstance owner =>
            owner.GenericArguments[parameter.Position],
        GenericInstanceType instance => Substitute(instance, call),
        ArrayType array => new ArrayType(Substitute(array.ElementType, call), array.Rank),
        ByReferenceType reference => new ByReferenceType(Substitute(reference.ElementType, call)),
        PointerType pointer => new PointerType(Substitute(pointer.ElementType, call)),
        IModifierType modified => Substitute(modified.ElementType, call),
        _ => type,
    };

    private static GenericInstanceType Substitute(GenericInstanceType type, MethodReference call)
    {
        var instance = new GenericInstanceType(type.ElementType);
        foreach (var argument in type.GenericArguments)
            instance.GenericArguments.Add(Substitute(argument, call));
        return instance;
    }

    // The compiler names a lambda in Send "<Send>b__0", and an async lambda's state machine "<<Send>b__0>d".
    private static string SourceName(string name) => name.StartsWith('<') ? name.TrimStart('<').Split('>', '<')[0] : name;

    private static string WithoutArity(string name) => name.Split('`')[0];
}
