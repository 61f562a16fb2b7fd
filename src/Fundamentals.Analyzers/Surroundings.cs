using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>Works out from the code around a reference whether it is simulated, or what could lead to it.</summary>
internal sealed class Surroundings
{
    private readonly SemanticModel _model;
    private readonly List<ISymbol> _holders = [];

    public Surroundings(Reference reference)
    {
        _model = reference.File.Model;
        foreach (var outer in reference.Node.Ancestors())
        {
            Visit(outer);
            if (IsSimulated || outer is MemberDeclarationSyntax or LocalFunctionStatementSyntax)
                break;
        }
    }

    /// <summary>Gets a value indicating whether the reference is directly inside a client, node or callback.</summary>
    public bool IsSimulated { get; private set; }

    /// <summary>Gets the function that contains the reference, and the variables that its value is stored in.</summary>
    public IReadOnlyList<ISymbol> Holders => _holders;

    private void Visit(SyntaxNode node)
    {
        switch (node)
        {
            case ArgumentSyntax argument when ParameterOf(argument) is { } parameter:
                IsSimulated = Hazards.CarriesHazard(parameter.Type) && SimulatedCode.Receives(parameter);
                AddVariable(parameter);
                break;
            case AssignmentExpressionSyntax assignment:
                AddVariable(_model.GetSymbolInfo(assignment.Left).Symbol);
                break;
            case EqualsValueClauseSyntax { Parent: { } declaration }:
                VisitInitializer(_model.GetDeclaredSymbol(declaration));
                break;
            case AnonymousFunctionExpressionSyntax:
                IsSimulated = SimulatedCode.IsScript(_model.GetSymbolInfo(node).Symbol, node, _model);
                break;
            case PropertyDeclarationSyntax { Initializer: not null }:
                break;
            case BaseMethodDeclarationSyntax or BasePropertyDeclarationSyntax or LocalFunctionStatementSyntax:
                VisitFunction(_model.GetDeclaredSymbol(node), node);
                break;
            case TypeDeclarationSyntax: // The arguments of a primary constructor's base class.
                AddConstructors(_model.GetDeclaredSymbol(node) as INamedTypeSymbol);
                break;
        }
    }

    // GetOperation would say this too, but the browser engine leaves that part of the compiler out.
    private IParameterSymbol? ParameterOf(ArgumentSyntax argument)
    {
        if (argument.Parent is not ArgumentListSyntax { Parent: { } call } list
            || _model.GetSymbolInfo(call).Symbol is not IMethodSymbol method)
            return null;
        var parameters = (method.GetConstructedReducedFrom() ?? method).Parameters;
        return argument.NameColon is { } label
            ? parameters.FirstOrDefault(parameter => parameter.Name == label.Name.Identifier.ValueText)
            : parameters.ElementAtOrDefault(list.Arguments.IndexOf(argument) + parameters.Length - method.Parameters.Length);
    }

    private void VisitFunction(ISymbol? function, SyntaxNode declaration)
    {
        if (function is null)
            return;
        IsSimulated = SimulatedCode.IsNodeMember(function) || SimulatedCode.IsScript(function, declaration, _model);
        _holders.Add(function);
    }

    // An instance field's initializer is part of every constructor. A cell's variables are fields too, but run once.
    private void VisitInitializer(ISymbol? variable)
    {
        AddVariable(variable);
        if (variable is (IFieldSymbol or IPropertySymbol) and { IsStatic: false, ContainingType.IsScriptClass: false })
            AddConstructors(variable.ContainingType);
    }

    private void AddConstructors(INamedTypeSymbol? type)
    {
        IsSimulated = SimulatedCode.IsNode(type);
        _holders.AddRange(type?.InstanceConstructors ?? []);
    }

    private void AddVariable(ISymbol? variable)
    {
        var type = variable switch
        {
            ILocalSymbol local => local.Type,
            IParameterSymbol parameter => parameter.Type,
            IFieldSymbol field => field.Type,
            IPropertySymbol property => property.Type,
            _ => null,
        };
        if (Hazards.CarriesHazard(type) && variable!.Locations.Any(location => location.IsInSource))
            _holders.Add(variable.OriginalDefinition);
    }
}
