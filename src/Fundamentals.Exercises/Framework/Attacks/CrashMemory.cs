using System.Reflection;
using Fundamentals.Charts;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Says which of a service's variables a crash wiped, and why the others survived.</summary>
internal sealed class CrashMemory
{
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly Simulation _sim;
    private readonly Dictionary<string, List<CapturedVariable>> _atStart = new(StringComparer.Ordinal);

    /// <summary>Watches a simulation that hasn't run yet.</summary>
    public CrashMemory(Simulation sim)
    {
        _sim = sim;

        // The services' startups are queued behind the outer call, and ahead of the inner one.
        sim.At(TimeSpan.Zero, () => sim.At(TimeSpan.Zero, Remember));
    }

    /// <summary>Gives a sentence or two for each service that restarted, about the variables that changed.</summary>
    public IEnumerable<string> Describe()
    {
        var restarted = _sim.Trace.Events
            .Where(happened => happened.Detail is FaultChange { Begins: false, Fault.Kind: FaultKind.Crash })
            .Select(happened => happened.Node)
            .ToHashSet(StringComparer.Ordinal);
        var services = _sim.Nodes.Where(node => restarted.Contains(node.Name) && _atStart.ContainsKey(node.Name));
        return services.SelectMany(Describe);
    }

    private static List<CapturedVariable> VariablesOf(Node node)
    {
        var service = node.Service!;
        var functions = service.App!.Handlers.Concat(service.Jobs.Select(job => job.Handler));
        HashSet<object> closures = new(ReferenceEqualityComparer.Instance);
        return [.. functions.SelectMany(function => VariablesIn(function.Source?.Target, closures))];
    }

    // A closure has a field for each captured variable, and one for the closure of the scope around it.
    private static IEnumerable<CapturedVariable> VariablesIn(object? closure, HashSet<object> seen)
    {
        if (closure is null || !IsClosure(closure.GetType()) || seen.Contains(closure))
            return [];
        seen.Add(closure);
        return closure.GetType().GetFields(Fields).SelectMany(member => IsIdentifier(member.Name)
            ? [new CapturedVariable(closure, member)]
            : VariablesIn(member.GetValue(closure), seen));
    }

    // In a notebook's cell, a closure has no CompilerGenerated attribute to go by.
    private static bool IsClosure(Type type) => type.IsNested && !IsIdentifier(type.Name.Split('`')[0]);

    // The compiler's own types and fields have names that no program could declare.
    private static bool IsIdentifier(string name) => name.All(letter => char.IsLetterOrDigit(letter) || letter is '_');

    private static string Quote(IEnumerable<CapturedVariable> variables) =>
        Numbers.List([.. variables.Select(variable => $"“{variable.Name}”").Distinct()]);

    private void Remember()
    {
        foreach (var node in _sim.Nodes.Where(node => node.Service?.App is not null))
            _atStart[node.Name] = VariablesOf(node);
    }

    private IEnumerable<string> Describe(Node node)
    {
        if (node.Service!.IsDurable)
        {
            yield return $"{node.Name} is durable, so its variables survive the crash, like rows in a database.";
            yield break;
        }

        var afterRestart = VariablesOf(node);
        var changed = _atStart[node.Name].Where(variable => variable.HasChanged)
            .ToLookup(variable => afterRestart.Exists(variable.SharesValueWith));
        if (changed[false].Any())
            yield return $"The crash wipes what {node.Name} held in memory: {Quote(changed[false])}.";
        if (changed[true].Any())
            yield return $"What was created outside {node.Name} survives, like a database: {Quote(changed[true])}.";
    }
}
