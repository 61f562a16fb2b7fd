using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Rewriting;

/// <summary>What the cells so far have declared, which decides how much of the next one must be bound.</summary>
internal sealed record ProbeHistory
{
    /// <summary>Gets the assemblies of the cells whose enumerations have probes.</summary>
    public ImmutableHashSet<string> EnumeratingCells { get; init; } = [];

    /// <summary>Gets the names of the <c>using</c> aliases, which may stand for a listed type.</summary>
    public ImmutableHashSet<string> Aliases { get; private init; } = [];

    /// <summary>Gets a value indicating whether a cell has named a type whose constructor is listed.</summary>
    public bool NamesConstructor { get; private init; }

    public ProbeHistory Including(SyntaxNode cell, ProbeSet probes) =>
        cell.DescendantNodes().Aggregate(this, (history, node) => node switch
        {
            UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias } =>
                history with { Aliases = history.Aliases.Add(alias) },
            SimpleNameSyntax { Parent: not MemberAccessExpressionSyntax } name
                when probes.IsConstructor(name.Identifier.ValueText) => history with { NamesConstructor = true },
            _ => history,
        });
}
