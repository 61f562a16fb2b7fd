namespace Fundamentals.Faults;

/// <summary>Finds the request handlers that no run of a search has reached.</summary>
internal sealed class HandlerCoverage
{
    private const int MaxListed = 6;

    // Replicas share their code, so a handler counts as reached once any of them has run it.
    private readonly OrderedDictionary<(MethodInfo Code, object Request), (string Node, bool HasRun)> _handlers = [];

    public void Add(Simulation sim)
    {
        foreach (var node in sim.Nodes)
        {
            foreach (var mapping in node.Service?.Mappings ?? [])
            {
                var key = (mapping.Source.Method, mapping.Request);
                if (mapping.HasRun || !_handlers.ContainsKey(key))
                    _handlers[key] = (node.Name, mapping.HasRun);
            }
        }
    }

    /// <summary>Names them in a sentence, or returns null if there are none.</summary>
    public string? DescribeUnreached()
    {
        var names = _handlers.Where(handler => !handler.Value.HasRun)
            .Select(handler => $"“{NameOf(handler.Key.Request)}” in {handler.Value.Node}")
            .ToList();
        if (names.Count > MaxListed)
            names = [.. names[..(MaxListed - 1)], $"{names.Count - MaxListed + 1} other requests"];
        var handlers = names.Count == 1 ? "handler" : "handlers";
        return names.Count == 0 ? null : $"No run reached the {handlers} for {Sentence.And(names)}.";
    }

    private static object NameOf(object request) => (request as Type)?.Name ?? request;
}
