using System.ComponentModel;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Book.Reference;

/// <summary>The types and members that the API reference lists, and their URLs.</summary>
internal sealed class ApiSurface
{
    // Public only because the notebook hosts call them.
    private static readonly string[] HostTypes =
        ["Fundamentals.Exercises.ExerciseFormatter", "Fundamentals.Exercises.ProgressFile"];

    private readonly HashSet<ISymbol> _types;

    public ApiSurface(Compilation compilation, IEnumerable<IAssemblySymbol> assemblies)
    {
        Compilation = compilation;
        var types = assemblies.SelectMany(assembly => TypesIn(assembly.GlobalNamespace)).ToList();
        _types = new(types, SymbolEqualityComparer.Default);
        Namespaces = types.OrderBy(NameOf, StringComparer.OrdinalIgnoreCase)
            .ToLookup(type => type.ContainingNamespace.ToDisplayString(), StringComparer.Ordinal);
    }

    /// <summary>Gets the compilation in which references in doc comments are resolved.</summary>
    public Compilation Compilation { get; }

    /// <summary>Gets the types of each namespace by name, with nested types after their parent.</summary>
    public ILookup<string, INamedTypeSymbol> Namespaces { get; }

    /// <summary>Lists a type's members: constructors, then data, then methods, each in declaration order.</summary>
    public static IEnumerable<ISymbol> MembersOf(INamedTypeSymbol type) => type.GetMembers()
        .Concat(type.GetTypeMembers().Where(nested => nested.IsExtension).SelectMany(block => block.GetMembers()))
        .Where(IsListedMember)
        .OrderBy(member => member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Constructor } => 0,
            IMethodSymbol => 2,
            _ => 1,
        });

    /// <summary>Gets a name without namespace or parameters, such as "Simulation.Run". Overloads share it.</summary>
    public static string NameOf(ISymbol symbol) =>
        OwnerOf(symbol) is { } owner ? $"{NameOf(owner)}.{ShortNameOf(symbol)}" : symbol.Name;

    /// <summary>Gets a symbol's own name, as it's written in C#.</summary>
    public static string ShortNameOf(ISymbol symbol) => symbol switch
    {
        IMethodSymbol { MethodKind: MethodKind.Constructor } => symbol.ContainingType.Name,
        IPropertySymbol { IsIndexer: true } => "this",
        _ => symbol.Name,
    };

    /// <summary>Gets the ID of a symbol's element. It includes the arity, since types can share a name.</summary>
    public static string AnchorOf(ISymbol symbol)
    {
        var name = symbol is INamedTypeSymbol { Arity: > 0 } type ? $"{type.Name}-{type.Arity}" : ShortNameOf(symbol);
        return OwnerOf(symbol) is { } owner ? $"{AnchorOf(owner)}.{name}" : name;
    }

    /// <summary>Gets the file name of a namespace's page.</summary>
    public static string PageOf(string namespaceName) => $"{namespaceName}.html";

    /// <summary>Gets a symbol's URL relative to the API folder, or null if the reference doesn't list it.</summary>
    public string? UrlOf(ISymbol symbol)
    {
        symbol = symbol.OriginalDefinition;
        var isListed = symbol is ITypeSymbol
            ? _types.Contains(symbol)
            : OwnerOf(symbol) is { } owner && _types.Contains(owner) && IsListedMember(symbol);
        return isListed ? $"{PageOf(symbol.ContainingNamespace.ToDisplayString())}#{AnchorOf(symbol)}" : null;
    }

    private static INamedTypeSymbol? OwnerOf(ISymbol symbol) =>
        symbol.ContainingType is { IsExtension: true } block ? block.ContainingType : symbol.ContainingType;

    private static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceOrTypeSymbol parent) =>
        parent.GetMembers().SelectMany(member => member switch
        {
            INamespaceSymbol inner => TypesIn(inner),
            INamedTypeSymbol { IsExtension: false, CanBeReferencedByName: true } type
                when IsVisible(type) && !HostTypes.Contains(type.ToDisplayString(), StringComparer.Ordinal)
                => TypesIn(type).Prepend(type),
            _ => [],
        });

    private static bool IsListedMember(ISymbol member) => IsVisible(member) && member switch
    {
        { ContainingType.TypeKind: TypeKind.Delegate } => false,
        // The compiler adds a parameterless constructor to most types, and it has nothing to document.
        IMethodSymbol { MethodKind: MethodKind.Constructor, Parameters: [] } =>
            !string.IsNullOrEmpty(member.GetDocumentationCommentXml()),
        // An extension property is also compiled to an ordinary method.
        IMethodSymbol { MethodKind: MethodKind.Ordinary } => !member.Name.StartsWith("get_", StringComparison.Ordinal),
        IMethodSymbol method =>
            method.MethodKind is MethodKind.Constructor or MethodKind.UserDefinedOperator or MethodKind.Conversion,
        _ => member is IPropertySymbol or IEventSymbol or IFieldSymbol { Name: not "value__" },
    };

    private static bool IsVisible(ISymbol symbol) =>
        symbol.DeclaredAccessibility
            is Accessibility.Public or Accessibility.Protected or Accessibility.ProtectedOrInternal
        && !symbol.IsImplicitlyDeclared
        && !symbol.GetAttributes().Any(Hides);

    private static bool Hides(AttributeData attribute) => attribute.AttributeClass?.Name switch
    {
        "CompilerGeneratedAttribute" => true,
        nameof(EditorBrowsableAttribute) =>
            attribute.ConstructorArguments is [{ Value: (int)EditorBrowsableState.Never }],
        _ => false,
    };
}
