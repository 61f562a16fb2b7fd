using System.Diagnostics;
using System.Diagnostics.Contracts;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Makes assertions that fail exceptions, be they of a cell or of a library's debug build: without a debugger, .NET ends the
/// process for them.
/// </summary>
internal sealed class Assertions : DefaultTraceListener
{
    private static readonly Lock Installing = new();
    private static bool Installed;

    /// <summary>Takes the place of what ends the process, once for it, and adds <see cref="TraceWarnings"/>.</summary>
    public static void Install()
    {
        lock (Installing)
        {
            if (Installed)
                return;
            foreach (var listener in Trace.Listeners.OfType<DefaultTraceListener>().ToList())
                Trace.Listeners.Remove(listener);
            Trace.Listeners.Insert(0, new Assertions());
            Trace.Listeners.Add(new TraceWarnings());
            Contract.ContractFailed += (_, failure) => failure.SetUnwind();
            Installed = true;
        }
    }

    /// <inheritdoc/>
    public override void Fail(string? message, string? detailMessage) => throw new AssertionException(
        string.Join('\n', new[] { message, detailMessage }.Where(text => !string.IsNullOrEmpty(text)).DefaultIfEmpty("An assertion failed.")));
}

/// <summary>An assertion failed; the message is the assertion's own, or what it asserted.</summary>
public sealed class AssertionException(string message) : Exception(message);
