using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// The members whose use a library wants to observe. A notebook opts in with <c>using CellProbes = Some.Class;</c>,
/// which other hosts accept and ignore, or by referencing a library that names such a class.
/// <see cref="ProbeWriter"/> then compiles calls to that class into later cells.
/// </summary>
/// <remarks>
/// <para>
/// The class lists the members in the constant <c>Members</c>, as lines of "kind Namespace.Type Member…". The kind
/// selects the value to pass: <c>new</c> (the new object; no members), <c>static</c> (a static member's result),
/// <c>result</c> (an instance or extension method's result), <c>receiver</c> (the instance, before the call),
/// <c>assigned</c> (the instance, before a property is set), <c>argument</c> (an argument for one of the parameters
/// named in the constant <c>Parameters</c>) or <c>outcome</c> (such an argument and then the result, for the overloads
/// that have one). <c>bare</c> selects the overload without parameters, and passes the instance if there is one, or
/// else the result. <c>base</c> prefixes the labels of a call through <c>base</c>. <c>any</c> is followed by a
/// namespace and types, and selects all their members. <c>read</c> (no members) passes a value of the type
/// wherever it is enumerated, formatted or handed to compiled code.
/// </para>
/// <para>
/// The constant <c>OptionalMembers</c> has more such lines, in groups that start with "when Word…". A group applies
/// once the notebook has mentioned one of its words or <c>any</c> types, so it may be expensive: "calls extern" probes
/// native methods, and "calls enumerate" probes the types of the kind <c>unordered</c> wherever their order matters.
/// </para>
/// <para>
/// The constant <c>LibraryProbes</c> names a second class in the same assembly. Libraries are rewritten to call it as
/// they load, except for the runtime's own and those in <c>KnownAssemblies</c>. The constant <c>Purpose</c> completes
/// "can't be checked for …" in the warning about code that gets no probes.
/// </para>
/// </remarks>
internal sealed class ProbeSet
{
    private const string AllMembers = "*";

    private readonly ILookup<(string Kind, string Name), string> _types;
    private readonly HashSet<string> _instanceMembers;
    private readonly HashSet<string> _listedTypes;
    private readonly HashSet<string> _constructedTypes;
    private readonly string _members;
    private readonly string[] _optionalGroups;
    private readonly HashSet<string> _triggers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _libraries = new(StringComparer.Ordinal);

    private ProbeSet(ProbeClass declaration, string members, string[] optionalGroups)
    {
        (Class, _members, _optionalGroups) = (declaration, members, optionalGroups);
        foreach (var group in optionalGroups)
            _triggers.UnionWith(TriggersOf(group));
        ProbesNativeCalls = members.Contains("calls extern", StringComparison.Ordinal);
        ProbesEnumerations = members.Contains("calls enumerate", StringComparison.Ordinal);
        var entries = members.Split('\n').Select(ProbeClass.Words).SelectMany(EntriesOf).ToList();
        _types = entries.ToLookup(entry => (entry.Kind, entry.Name), entry => entry.Type);
        _instanceMembers = [.. from entry in entries where entry.Kind is not ("new" or "static") select entry.Name];
        _listedTypes = [.. entries.Select(entry => entry.Type)];
        _constructedTypes = [.. from entry in entries where entry.Name == ".ctor" select SimpleName(entry.Type)];
    }

    public ProbeClass Class { get; }

    /// <summary>Gets the fully qualified name of the class that cells call.</summary>
    public string Target => Class.Name;

    public bool ProbesNativeCalls { get; }

    public bool ProbesEnumerations { get; }

    /// <summary>Gets a value indicating whether any name could be a probed member.</summary>
    public bool NeedsAllNames =>
        ProbesNativeCalls || _types.Contains(("any", AllMembers)) || _types.Contains(("read", AllMembers));

    /// <inheritdoc cref="ProbeClass.DeclaredIn"/>
    public static ProbeSet? DeclaredIn(CSharpCompilation compilation, IEnumerable<IAssemblySymbol> assemblies) =>
        ProbeClass.DeclaredIn(compilation, assemblies) is { } type ? new(type, type.Members, type.OptionalGroups) : null;

    /// <summary>Gets the probes that apply after the notebook has mentioned a word.</summary>
    public ProbeSet Mentioning(string word) =>
        _triggers.Contains(word) ? With([.. _optionalGroups.Where(group => TriggersOf(group).Contains(word))]) : this;

    /// <summary>Gets the probes with all optional groups.</summary>
    public ProbeSet WithAllGroups() => _optionalGroups.Length == 0 ? this : With(_optionalGroups);

    /// <summary>Gets the label, such as <c>Random.Next</c>, if a member or one that it overrides is listed.</summary>
    public string? LabelOf(string kind, ISymbol? member) => member?.ContainingType is { } type
        ? LabelOf(kind, NameOf(type), member.Name) ?? LabelOf(kind, (member as IMethodSymbol)?.OverriddenMethod)
        : null;

    /// <summary>Gets the label if a member is listed.</summary>
    /// <param name="kind">The kind of probe.</param>
    /// <param name="type">The namespace and name of its type, without type parameters.</param>
    /// <param name="member">The name of the method or property, or <c>.ctor</c>.</param>
    public string? LabelOf(string kind, string type, string member)
    {
        var typeName = SimpleName(type);
        return !_types[(kind, kind == "any" ? AllMembers : member)].Contains(type, StringComparer.Ordinal) ? null
            : member == ".ctor" ? $"new {typeName}"
            : $"{typeName}.{member}";
    }

    public bool Contains(IParameterSymbol parameter) =>
        parameter.RefKind == RefKind.None && Class.Parameters.Contains(parameter.Name)
        && (!parameter.Type.IsRefLikeType
            || parameter.Type is INamedTypeSymbol { TypeArguments: [{ SpecialType: SpecialType.System_Char }] });

    public bool HasListedMembers(string type) => _listedTypes.Contains(type);

    public bool IsInstanceMember(string name) => _instanceMembers.Contains(name);

    public bool IsWatched(ITypeSymbol? type) =>
        type is INamedTypeSymbol && _types[("read", AllMembers)].Contains(NameOf(type), StringComparer.Ordinal);

    public bool IsUnordered(ITypeSymbol? type) =>
        type is INamedTypeSymbol && (IsUnordered(NameOf(type)) || IsUnordered(type.BaseType));

    public bool IsUnordered(string type) => LabelOf("unordered", type, "GetEnumerator") is not null;

    public bool IsConstructor(string typeName) => _constructedTypes.Contains(typeName);

    /// <summary>Tells whether the assembly with this name gets probes as it loads.</summary>
    public bool IsLibrary(string assembly) => Class.LibraryProbes is not null && _libraries.GetOrAdd(
        assembly, static (name, known) => !known.Contains(name) && !IsFramework(name), Class.KnownAssemblies);

    /// <summary>Tells from syntax alone whether a name could be a listed member, so most cells skip binding.</summary>
    public bool MayContain(SimpleNameSyntax name, IReadOnlySet<string> aliases)
    {
        var text = name.Identifier.ValueText;
        var qualifier = (name.Parent as MemberAccessExpressionSyntax)?.Expression;
        if (name.Parent is QualifiedNameSyntax or UsingDirectiveSyntax)
            return false;
        if (qualifier is PredefinedTypeSyntax)
            return _types.Contains(("result", text)); // Spares every `string.Join`.

        // A static member is qualified by an alias or a capitalized type, or not at all after `using static`.
        return _instanceMembers.Contains(text) || (_types.Contains(("static", text))
            && (qualifier?.GetLastToken().ValueText is not { } owner
                || owner is [>= 'A' and <= 'Z', ..] || aliases.Contains(owner)));
    }

    private ProbeSet With(string[] groups) => new(
        Class,
        string.Join('\n', groups.Select(group => group[group.IndexOf('\n')..]).Prepend(_members)),
        [.. _optionalGroups.Except(groups, StringComparer.Ordinal)]);

    private static IEnumerable<(string Kind, string Name, string Type)> EntriesOf(string[] line) => line switch
    {
        ["any", var space, .. var types] => types.Select(type => ("any", AllMembers, $"{space}.{type}")),
        ["read", var type] => [("read", AllMembers, type)],
        ["new", var type] => [("new", ".ctor", type)],
        [var kind, var type, .. var members] => members.Select(member => (kind, member, type)),
        _ => [],
    };

    private static IEnumerable<string> TriggersOf(string group) => group.Split('\n').Select(ProbeClass.Words)
        .SelectMany((words, line) => line == 0 ? words : words is ["any", _, .. var types] ? types : []);

    // Packages such as System.Reactive only share the prefix. A browser has no runtime folder, but no packages either.
    private static bool IsFramework(string assembly) =>
        Path.GetDirectoryName(typeof(object).Assembly.Location) is not { Length: > 0 } runtime
        || File.Exists(Path.Combine(runtime, assembly + ".dll"));

    private static string SimpleName(string type) => type[(type.LastIndexOf('.') + 1)..];

    private static string NameOf(ITypeSymbol type) => $"{type.ContainingNamespace?.ToDisplayString()}.{type.Name}";
}
