using System.Diagnostics;
using Fundamentals.Notebooks.Rewriting;

namespace Fundamentals.Notebooks.Session;

/// <summary>Decides which libraries get probes as they load, and warns about those that miss out.</summary>
/// <param name="addProbes">The rewriter. It is passed in so that the browser, which needs none, can trim it.</param>
internal sealed class ProbedLibraries(Func<string, ProbeSet, AssemblyImage?> addProbes)
{
    // Cells and the host exchange objects of these, so both must use the same copy. Roslyn is also too large to rewrite.
    private static readonly string[] HostApi =
    [
        "Fundamentals.Notebooks", "Microsoft.DotNet.Interactive", "Microsoft.AspNetCore.Html.Abstractions",
        "Microsoft.CodeAnalysis",
    ];

    private readonly SortedSet<string> _loadedEarlier = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private ProbeSet? _probes;

    /// <summary>Starts adding probes. Only the first call has an effect.</summary>
    public void Start(ProbeSet probes)
    {
        lock (_lock)
        {
            if (_probes is not null)
                return;
            _probes = probes.WithAllGroups();
        }

        if (_loadedEarlier.Where(probes.IsLibrary).ToList() is { Count: > 0 } missed)
            Trace.TraceWarning(probes.Class.CameTooEarly($"Code in {string.Join(", ", missed)}"));
    }

    /// <summary>Reads a library with its probes; null if it should load as usual.</summary>
    /// <param name="name">The library's simple name.</param>
    /// <param name="path">Its file.</param>
    public AssemblyImage? Read(string name, string path)
    {
        if (Array.Exists(HostApi, api => name.StartsWith(api, StringComparison.Ordinal))
            || ProbesFor(name) is not { } probes)
            return null;
        try
        {
            // Even a library without probes is the session's own, or it would bind to the host's copies of others.
            return addProbes(path, probes) ?? AssemblyImage.Read(path);
        }
        catch (NotSupportedException failure)
        {
            Trace.TraceWarning(probes.Class.CannotRewrite(name, failure.Message));
            return AssemblyImage.Read(path);
        }
    }

    private ProbeSet? ProbesFor(string name)
    {
        lock (_lock)
        {
            if (_probes is null)
                _loadedEarlier.Add(name);
            return _probes?.IsLibrary(name) == true ? _probes : null;
        }
    }
}
