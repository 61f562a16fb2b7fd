using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>
/// Lets a rerun cell replace its methods. If the type of a parameter has been declared again too, a script sees the old
/// method as an overload, and a call with a lambda or a method group is ambiguous.
/// </summary>
internal static class ReplacedMethods
{
    /// <summary>Returns declarations that hide the methods that some code replaces, or an empty string.</summary>
    /// <remarks>The search for overloads stops at a member of another kind that can be called.</remarks>
    public static string Hide(CompilationUnitSyntax code, CSharpCompilation? last) => string.Concat(
        from method in code.Members.OfType<MethodDeclarationSyntax>()
        group method by method.Identifier.ValueText into overloads
        let earlier = Visible(overloads.Key, last).ToList()
        where earlier.Exists(old => old.Parameters.Any(parameter => InvolvesCellType(parameter.Type)))
            && earlier.TrueForAll(old => overloads.Any(method => Repeats(method, old)))
        select $"System.Action @{overloads.Key} => null;\n");

    private static IEnumerable<IMethodSymbol> Visible(string name, CSharpCompilation? last)
    {
        for (var cell = last; cell is not null; cell = cell.ScriptCompilationInfo?.PreviousScriptCompilation)
        {
            foreach (var member in cell.ScriptClass?.GetMembers(name) ?? [])
            {
                if (member is not IMethodSymbol method)
                    yield break;
                yield return method;
            }
        }
    }

    private static bool InvolvesCellType(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => InvolvesCellType(array.ElementType),
        INamedTypeSymbol named => named.ContainingAssembly is ISourceAssemblySymbol || named.TypeArguments.Any(InvolvesCellType),
        _ => false,
    };

    private static bool Repeats(MethodDeclarationSyntax method, IMethodSymbol old) =>
        old.DeclaringSyntaxReferences is [var place] && place.GetSyntax() is MethodDeclarationSyntax before
        && Signature(before) == Signature(method);

    private static string Signature(MethodDeclarationSyntax method) => $"{method.Arity} " + string.Join(
        ',', method.ParameterList.Parameters.Select(parameter => $"{parameter.Modifiers} {parameter.Type}"));
}
