using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Sessions;

/// <summary>What has happened, in sentences. Single messages are left out, because there are too many.</summary>
internal sealed class EventLog(Simulation sim)
{
    private readonly List<LogLine> _lines = [];

    public IReadOnlyList<LogLine> Lines => _lines;

    public void Add(string kind, string text) => _lines.Add(new LogLine((int)sim.Now.TotalMilliseconds, kind, text));
}
