using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Fundamentals.Tests;

/// <summary>Marks what only released code needs in a listing of an API, whose generator drops that attribute.</summary>
internal static partial class Forwarders
{
    private const string Mark = " // forwarder";

    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    public static IEnumerable<string> MarkIn(IEnumerable<string> lines, Assembly library)
    {
        var types = library.GetExportedTypes().ToLookup(type => PathOf(type));
        List<string> scopes = []; // The namespace and types around a line, by depth.
        foreach (var line in lines)
        {
            var depth = (line.Length - line.TrimStart().Length) / 4;
            var declared = Declaration().Match(line);
            if (declared.Success)
                scopes = [.. scopes.Take(depth), declared.Groups["name"].Value];
            var owners = types[string.Join('.', scopes.Take(declared.Success ? depth + 1 : depth))];
            var members = declared.Success ? owners
                : owners.SelectMany(type => type.GetMembers(Declared)).Where(member => IsListedBy(line, member));
            yield return members.Any() && members.All(IsHidden) ? line + Mark : line;
        }
    }

    private static string PathOf(Type type) =>
        $"{(type.DeclaringType is { } outer ? PathOf(outer) : type.Namespace)}.{type.Name.Split('`')[0]}";

    private static bool IsHidden(MemberInfo member) =>
        member.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;

    // Overloads are told apart by the names of their parameters.
    private static bool IsListedBy(string line, MemberInfo member)
    {
        var name = member is ConstructorInfo ? member.DeclaringType!.Name.Split('`')[0] : member.Name;
        if (!line.Contains(name, StringComparison.Ordinal))
            return false;
        if (member is not MethodBase method)
            return member is not Type && Matches($@" {Regex.Escape(name)}( {{| =|;)");
        var parameters = method.GetParameters().Select(parameter => $@"(?:[^,<>()]|<.*>|\(.*\))+ @?{parameter.Name}( = [^,]+)?");
        return Matches($@" {Regex.Escape(name)}(<[^(]*>)?\({string.Join(", ", parameters)}\)( {{ }}|;)?$");

        bool Matches(string pattern) => Regex.IsMatch(line, pattern, RegexOptions.None, Patience.Limit);
    }

    [GeneratedRegex(
        @"^\s*(namespace|public [a-z ]*(class|struct|interface|enum)) (?<name>[\w.]+)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Declaration();
}
