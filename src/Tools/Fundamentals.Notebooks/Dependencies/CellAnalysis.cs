namespace Fundamentals.Notebooks.Dependencies;

/// <summary>What a cell declares and uses. This is <c>CellSymbols</c> in the book's contract.ts.</summary>
/// <param name="Declares">Its top-level variables, functions and types.</param>
/// <param name="Uses">Names that may refer to an earlier cell.</param>
/// <param name="Usings">The namespaces that it imports.</param>
/// <param name="IsGlobal">Whether it affects later cells that don't name it.</param>
/// <param name="UsesEverything">Whether it can see every earlier cell.</param>
/// <param name="HasSideEffects">Whether it changes state outside the notebook's variables.</param>
internal sealed record CellAnalysis(
    IReadOnlyList<Declaration> Declares,
    IReadOnlyList<string> Uses,
    IReadOnlyList<string> Usings,
    bool IsGlobal,
    bool UsesEverything,
    bool HasSideEffects)
{
    /// <summary>Gets a hash of the code that ignores its comments, or null if the code couldn't be analyzed.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>Gets the safe assumption for code that can't be analyzed: it runs in order with every other cell.</summary>
    public static CellAnalysis Unknown { get; } = new([], [], [], IsGlobal: true, UsesEverything: true, HasSideEffects: false);
}

/// <summary>A top-level name of a cell.</summary>
/// <param name="Name">The name.</param>
/// <param name="Kind"><c>variable</c>, <c>function</c> or <c>type</c>.</param>
/// <param name="HasState">Whether it is a variable other than a constant, or a type with static fields.</param>
/// <param name="Uses">The top-level names that a function or type mentions, including those in its own cell.</param>
/// <param name="HasSideEffects">Whether using it can change state outside the notebook's variables.</param>
internal sealed record Declaration(
    string Name, string Kind, bool HasState, IReadOnlyList<string> Uses, bool HasSideEffects);
