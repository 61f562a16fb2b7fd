using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>How cells are parsed.</summary>
internal static class CellSyntax
{
    /// <summary>
    /// As the compiler gets them: as scripts, in the language of the framework that runs them (the next one has more
    /// keywords), and in a build for debugging, so that <c>Debug.Assert</c> is heard.
    /// </summary>
    public static readonly CSharpParseOptions Script = new(LanguageVersion.CSharp15, DocumentationMode.None, SourceCodeKind.Script, ["DEBUG", "TRACE"]);

    /// <summary>As people write them: as programs, which may have namespaces and variables of any kind.</summary>
    public static readonly CSharpParseOptions Program = Script.WithKind(SourceCodeKind.Regular);
}
