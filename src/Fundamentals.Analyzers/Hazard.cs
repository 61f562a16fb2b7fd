using Microsoft.CodeAnalysis;

namespace Fundamentals.Analyzers;

/// <summary>How an API appears in source code, which says what to look for before binding any names.</summary>
internal enum ApiKind
{
    /// <summary>A member that follows its type's name, as in <c>DateTime.UtcNow</c>.</summary>
    Static,

    /// <summary>An instance member or an extension method.</summary>
    Instance,

    /// <summary>A constructor.</summary>
    New,

    /// <summary>A <c>foreach</c> over the type, or a query whose result depends on its order.</summary>
    Foreach,

    /// <summary>A call of <c>GetHashCode</c> on a value of any type.</summary>
    HashCode,
}

/// <summary>Some members of one type. Generic and non-generic types of the same name count as one.</summary>
internal sealed class Api(ApiKind kind, string type, params string[] members)
{
    public ApiKind Kind => kind;

    /// <summary>Gets the type's name with its namespace.</summary>
    public string Type => type;

    public string ShortType { get; } = type.Substring(type.LastIndexOf('.') + 1);

    public IReadOnlyList<string> Members => members;

    /// <summary>Gets the test for harmless uses, such as an overload that takes a <c>TimeProvider</c>.</summary>
    public Func<Reference, bool> IsHarmless { get; private set; } = _ => false;

    public Api Unless(Func<Reference, bool> isHarmless) => new(kind, type, members) { IsHarmless = isHarmless };

    /// <summary>Names a use of this API the way a warning shows it.</summary>
    public string Describe(ISymbol symbol) => kind switch
    {
        ApiKind.New when symbol is IMethodSymbol { Parameters.Length: 0 } => $"new {ShortType}()",
        ApiKind.New => $"new {ShortType}(…)",
        ApiKind.Foreach => $"The order of this {ShortType}",
        ApiKind.HashCode => $"The hash code of this {(symbol is ITypeSymbol { IsTupleType: true } ? "tuple" : symbol.Name)}",
        _ => $"{ShortType}.{symbol.Name}",
    };
}

/// <summary>APIs that cause the same problem in a simulation and have the same replacement.</summary>
internal sealed class Hazard(DiagnosticDescriptor rule, string replacement, params Api[] apis)
{
    public DiagnosticDescriptor Rule => rule;

    public string Replacement => replacement;

    public IReadOnlyList<Api> Apis => apis;
}

/// <summary>A place where source code uses a hazardous API, whether or not a simulation runs it.</summary>
internal sealed class HazardUse(Hazard hazard, Api api, Reference reference)
{
    public Reference Reference => reference;

    /// <summary>Creates the warning, either at the use itself or at a reference that leads to it.</summary>
    public Diagnostic WarnAt(Reference place)
    {
        var name = api.Describe(reference.Symbol);
        var subject = place == reference ? name : $"{name} (reached through {place.Name})";
        return Diagnostic.Create(hazard.Rule, place.Location, subject, hazard.Replacement);
    }
}
