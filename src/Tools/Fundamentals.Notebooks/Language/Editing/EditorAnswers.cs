using System.Text.Json.Serialization;

namespace Fundamentals.Notebooks.Language.Editing;

// These mirror the types in FrontEnd/contract.ts. Positions are UTF-16 offsets into the cell's code.

/// <summary>An error or warning to underline.</summary>
/// <param name="From">Where it starts.</param>
/// <param name="To">Where it ends, exclusive. It equals <paramref name="From"/> at the end of a line.</param>
/// <param name="Severity"><c>error</c> or <c>warning</c>.</param>
/// <param name="Id">The compiler's ID, such as CS0103, or empty for a problem with a directive.</param>
/// <param name="Message">What a run would report.</param>
internal sealed record EditorDiagnostic(int From, int To, string Severity, string Id, string Message);

/// <summary>The candidates for the word that starts at <paramref name="From"/>.</summary>
internal sealed record Suggestions(int From, IReadOnlyList<Suggestion> Items);

/// <summary>A completion candidate.</summary>
internal sealed record Suggestion(string Label, string Kind)
{
    /// <summary>Gets a value indicating whether it belongs at the end of the list, as <c>Equals</c> does.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBoilerplate { get; init; }

    /// <summary>Gets a method's required parameters, such as <c>(to, body, …)</c>, if help was asked for.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Parameters { get; init; }

    /// <summary>Gets the description of its first overload, if help was asked for.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SymbolHelp? Symbol { get; init; }
}

/// <summary>A description of a symbol.</summary>
/// <param name="Signature">Its declaration, without namespaces.</param>
/// <param name="DocumentationIds">Where to look for its documentation: its own ID, then those it inherits from.</param>
/// <param name="Summary">Its doc comment, if that is in a cell or beside a library on disk.</param>
/// <param name="Parameter">The parameter whose argument is being typed.</param>
internal sealed record SymbolHelp(
    string Signature, IReadOnlyList<string> DocumentationIds, string? Summary, ParameterHelp? Parameter);

/// <summary>A parameter, where it is in the signature, and its doc comment.</summary>
internal sealed record ParameterHelp(string Name, int From, int To, string? Summary = null);

/// <summary>
/// The symbol that the word from <paramref name="From"/> to <paramref name="To"/> refers to, and a sentence about
/// where it's from.
/// </summary>
internal sealed record HoverHelp(int From, int To, SymbolHelp Symbol, string? Origin);

/// <summary>The overloads of the call whose arguments start at <paramref name="From"/>, best match first.</summary>
internal sealed record SignatureHelp(int From, IReadOnlyList<SymbolHelp> Overloads);

/// <summary>Where a name is declared. Everything counts from 0.</summary>
/// <param name="Cell">The index among the code cells, or null for a library's name.</param>
/// <param name="File">The full path of the library's source file, or null for a cell's name.</param>
/// <param name="Line">The name's line.</param>
/// <param name="Column">The name's first column.</param>
internal sealed record Definition(int? Cell, string? File, int Line, int Column);

/// <summary>Replaces the code from <paramref name="From"/> up to <paramref name="To"/>.</summary>
internal sealed record CellEdit(int From, int To, string Text);

/// <summary>A using directive to insert above a line, which counts from 0.</summary>
internal sealed record UsingFix(string Directive, int Line);
