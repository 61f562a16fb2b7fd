using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Analyzers;

/// <summary>Recognizes the code that a simulation calls directly: nodes, client scripts and callbacks.</summary>
internal static class SimulatedCode
{
    private const string Simulation = "Fundamentals.Simulator.Simulation";

    // The simulation calls the members of these types and of types derived from them.
    private static readonly string[] NodeTypes =
    [
        "Fundamentals.Simulator.IStateMachine", "Fundamentals.Networking.IDeliveryRule",
        "Fundamentals.Networking.Latency",
    ];

    // These only work during a run, so a function that takes one is simulated.
    private static readonly string[] ScriptParameters =
    [
        "Fundamentals.Simulator.Caller", "Fundamentals.Simulator.INode", "Fundamentals.Histories.ServiceClient",
    ];

    // The simulation runs the callbacks that are passed to these.
    private static readonly string[] Schedulers =
    [
        Simulation, "Fundamentals.Simulator.ExplorationWorld", "Fundamentals.Networking.Network",
        "Fundamentals.Faults.FaultInjector", "Fundamentals.Replication.ReplicatedStore",
    ];

    public static bool IsNode(ITypeSymbol? type) => IsAnyOf(type, NodeTypes);

    public static bool IsNodeMember(ISymbol member) => !member.IsStatic && IsNode(member.ContainingType);

    /// <summary>Tells whether a function takes a caller or node, and isn't the one that runs the simulation.</summary>
    public static bool IsScript(ISymbol? function, SyntaxNode declaration, SemanticModel model) =>
        function is IMethodSymbol method
        && method.Parameters.Any(parameter => IsAnyOf(parameter.Type, ScriptParameters))
        && !RunsSimulation(declaration, model);

    /// <summary>Tells whether an argument for this parameter is used during the run.</summary>
    /// <remarks>The condition of RunWhile is evaluated between events, and may limit a run to some real time.</remarks>
    public static bool Receives(IParameterSymbol parameter) =>
        IsNode(parameter.ContainingType)
        || (IsAnyOf(parameter.ContainingType, Schedulers) && parameter.ContainingSymbol.Name != "RunWhile");

    private static bool RunsSimulation(SyntaxNode function, SemanticModel model) => function.DescendantNodes()
        .OfType<MemberAccessExpressionSyntax>()
        .Where(access => access.Name.Identifier.Text.StartsWith("Run", StringComparison.Ordinal))
        .Any(access => Reference.FullName(model.GetTypeInfo(access.Expression).Type) == Simulation);

    private static bool IsAnyOf(ITypeSymbol? type, string[] names) =>
        type is not null
        && (names.Contains(Reference.FullName(type))
            || type.AllInterfaces.Any(implemented => names.Contains(Reference.FullName(implemented)))
            || IsAnyOf(type.BaseType, names));
}
