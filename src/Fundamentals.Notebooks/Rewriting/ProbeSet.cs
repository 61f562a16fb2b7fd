using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// The members whose use a library wants to observe. A notebook opts in with <c>using CellProbes = Some.Class;</c>,
/// which other hosts accept and ignore. <see cref="ProbeWriter"/> then compiles calls to that class into later cells.
/// </summary>
/// <remarks>
/// <para>
/// The class lists the members in the constant <c>Members</c>, as lines of "kind Namespace.Type Member…". The kind
/// selects the value to pass: <c>new</c> (the new object; no members), <c>static</c> (a static member's result),
/// <c>result</c> (an instance or extension method's result), <c>receiver</c> (the instance, before the call),
/// <c>argument</c> (an argument for one of the parameters named in the constant <c>Parameters</c>) or
/// <c>outcome</c> (such an argument and then the result, for the overloads that have one). <c>bare</c> selects the
/// overload without parameters, and passes the instance if there is one, or else the result.
/// </para>
/// <para>
/// The constant <c>OptionalMembers</c> has more such lines, in groups that start with "when Word…". A group applies
/// once the notebook has mentioned one of its words, so it may be expensive: "calls extern" probes native methods, and
/// "calls enumerate" probes the types of the kind <c>unordered</c> wherever their order matters.
/// </para>
/// <para>
/// If the class has the constant <c>KnownAssemblies</c>, every call into a library that it doesn't name is probed too,
/// except for the runtime's own.
/// </para>
/// </remarks>
internal sealed class ProbeSet
{
    private readonly ILookup<(string Kind, string Name), string> _types;
    private readonly HashSet<string> _instanceMembers;
    private readonly HashSet<string> _receiverTypes;
    private readonly string[] _parameters;
    private readonly string[] _knownAssemblies;
    private readonly string _members;
    private readonly string[] _optionalGroups;
    private readonly HashSet<string> _triggers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _libraries = new(StringComparer.Ordinal);

    private ProbeSet(
        string target, string members, string[] optionalGroups, string[] parameters, string[] knownAssemblies)
    {
        (Target, _members, _optionalGroups) = (target, members, optionalGroups);
        (_parameters, _knownAssemblies) = (parameters, knownAssemblies);
        foreach (var group in optionalGroups)
            _triggers.UnionWith(TriggersOf(group));
        ProbesNativeCalls = members.Contains("calls extern", StringComparison.Ordinal);
        ProbesEnumerations = members.Contains("calls enumerate", StringComparison.Ordinal);
        var entries = (
            from words in members.Split('\n').Select(Words)
            where words.Length >= 2
            from name in words is ["new", _] or ["bare", _, ".ctor"] ? words[1].Split('.')[^1..] : words[2..]
            select (Kind: words[0], Name: name, Type: words[1])).ToList();
        _types = entries.ToLookup(entry => (entry.Kind, entry.Name), entry => entry.Type);
        _instanceMembers = [.. from entry in entries where entry.Kind is not ("new" or "static") select entry.Name];
        _receiverTypes = [.. from entry in entries where entry.Kind == "receiver" select entry.Type];
    }

    /// <summary>Gets the fully qualified name of the class to call.</summary>
    public string Target { get; }

    public bool ProbesNativeCalls { get; }

    public bool ProbesEnumerations { get; }

    /// <summary>Reads the probes that a submission opts in to; null if it has no such alias.</summary>
    public static ProbeSet? DeclaredIn(CSharpCompilation compilation)
    {
        var tree = compilation.SyntaxTrees[^1];
        var alias = tree.GetCompilationUnitRoot().Usings
            .FirstOrDefault(directive => directive.Alias?.Name.Identifier.ValueText == "CellProbes");
        var type = alias is null ? null : compilation.GetSemanticModel(tree).GetDeclaredSymbol(alias)?.Target;
        return type is null || Constant(type, "Members") is not { } members ? null : new ProbeSet(
            type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat),
            members,
            Constant(type, "OptionalMembers")?.Split("when ", StringSplitOptions.RemoveEmptyEntries) ?? [],
            Words(Constant(type, "Parameters")),
            Words(Constant(type, "KnownAssemblies")));
    }

    /// <summary>Gets the probes that apply after the notebook has mentioned a word.</summary>
    public ProbeSet Mentioning(string word) =>
        _triggers.Contains(word) ? With([.. _optionalGroups.Where(group => TriggersOf(group).Contains(word))]) : this;

    /// <summary>Gets the probes with all optional groups.</summary>
    public ProbeSet WithAllGroups() => _optionalGroups.Length == 0 ? this : With(_optionalGroups);

    /// <summary>Gets the label, such as <c>Random.Next</c>, if a member or one that it overrides is listed.</summary>
    public string? LabelOf(string kind, ISymbol? member)
    {
        if (member?.ContainingType is not { } type)
            return null;
        var isCreation = (kind, member.Name) is ("new", _) or ("bare", ".ctor");
        if (_types[(kind, isCreation ? type.Name : member.Name)].Contains(NameOf(type)))
            return member.Name == ".ctor" ? $"new {type.Name}" : $"{type.Name}.{member.Name}";
        return LabelOf(kind, (member as IMethodSymbol)?.OverriddenMethod);
    }

    public bool Contains(IParameterSymbol parameter) =>
        parameter is { RefKind: RefKind.None, Type.IsRefLikeType: false } && _parameters.Contains(parameter.Name);

    public bool IsInstanceMember(string name) => _instanceMembers.Contains(name);

    public bool IsUnordered(ITypeSymbol? type) =>
        type is INamedTypeSymbol && _types[("unordered", "GetEnumerator")].Contains(NameOf(type));

    public bool IsReceiver(ITypeSymbol? type) =>
        type is INamedTypeSymbol { SpecialType: SpecialType.None } && _receiverTypes.Contains(NameOf(type));

    public bool IsConstructor(string typeName) =>
        _types.Contains(("new", typeName)) || _types.Contains(("bare", typeName));

    /// <summary>Tells whether calls into the assembly with this name are probed.</summary>
    public bool IsLibrary(string assembly) => _knownAssemblies.Length > 0 && _libraries.GetOrAdd(
        assembly,
        static (name, known) => !Array.Exists(known, prefix => HasPrefix(name, prefix)) && !IsFramework(name),
        _knownAssemblies);

    /// <summary>Tells from syntax alone whether a name could be a listed member, so most cells skip binding.</summary>
    public bool MayContain(SimpleNameSyntax name)
    {
        var text = name.Identifier.ValueText;
        var qualifier = (name.Parent as MemberAccessExpressionSyntax)?.Expression;
        if (name.Parent is QualifiedNameSyntax or UsingDirectiveSyntax)
            return false;
        if (qualifier is PredefinedTypeSyntax)
            return _types.Contains(("result", text)); // Spares every `string.Join`.

        // A static member is qualified by a type, which is capitalized, or not at all after `using static`.
        return _instanceMembers.Contains(text) || (_types.Contains(("static", text))
            && (qualifier is null || qualifier.GetLastToken().ValueText is [>= 'A' and <= 'Z', ..]));
    }

    private ProbeSet With(string[] groups) => new(
        Target,
        string.Join('\n', groups.Select(group => group[group.IndexOf('\n')..]).Prepend(_members)),
        [.. _optionalGroups.Except(groups, StringComparer.Ordinal)],
        _parameters,
        _knownAssemblies);

    private static string[] TriggersOf(string group) => Words(group[..group.IndexOf('\n')]);

    // Packages such as System.Reactive only share the prefix. A browser has no runtime folder, but no packages either.
    private static bool IsFramework(string assembly) => HasPrefix(assembly, "System")
        && (Path.GetDirectoryName(typeof(object).Assembly.Location) is not { Length: > 0 } runtime
            || File.Exists(Path.Combine(runtime, assembly + ".dll")));

    private static bool HasPrefix(string assembly, string prefix) =>
        assembly == prefix || assembly.StartsWith(prefix + ".", StringComparison.Ordinal);

    private static string NameOf(ITypeSymbol type) => $"{type.ContainingNamespace?.ToDisplayString()}.{type.Name}";

    private static string? Constant(INamespaceOrTypeSymbol type, string name) =>
        type.GetMembers(name) is [IFieldSymbol { ConstantValue: string value }] ? value : null;

    private static string[] Words(string? text) =>
        text?.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries) ?? [];
}
