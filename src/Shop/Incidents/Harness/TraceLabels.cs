using System.Diagnostics;

namespace Incidents.Harness;

/// <summary>Names traces for the story, because their IDs are random.</summary>
internal sealed class TraceLabels(IEnumerable<Customer> customers)
{
    private readonly List<ActivityTraceId> _newTraces = [];

    /// <summary>Says which trace the calling code is in.</summary>
    public string DescribeCurrent()
    {
        if (Activity.Current is not { } activity)
            return "no trace";
        var links = activity.Links.Select(link => $", linked to {NameOf(link.Context.TraceId)}");
        return NameOf(activity.TraceId) + string.Concat(links);
    }

    private string NameOf(ActivityTraceId trace)
    {
        if (customers.FirstOrDefault(customer => customer.Trace == trace) is { } owner)
            return $"{owner.Name}'s trace";
        if (!_newTraces.Contains(trace))
            _newTraces.Add(trace);
        return $"NEW trace #{_newTraces.IndexOf(trace) + 1}";
    }
}
