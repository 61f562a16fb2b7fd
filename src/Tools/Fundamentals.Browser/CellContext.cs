using Fundamentals.Notebooks.Session;

namespace Fundamentals.Browser;

/// <summary>
/// Where cells go on after an <c>await</c>. What leaves an <c>async void</c> method is thrown there, with nobody to catch it:
/// it is shown, since otherwise it would end .NET.
/// </summary>
internal sealed class CellContext : SynchronizationContext
{
    /// <inheritdoc/>
    public override SynchronizationContext CreateCopy() => this;

    /// <inheritdoc/>
    public override void Post(SendOrPostCallback d, object? state) => ThreadPool.QueueUserWorkItem(_ => Run(d, state));

    private void Run(SendOrPostCallback continuation, object? state)
    {
        var before = Current;
        SetSynchronizationContext(this);
        try
        {
            continuation(state);
        }
#pragma warning disable CA1031 // Whatever a cell throws is shown.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            StrayExceptions.Report(OutputSink.Current, "in unawaited code", failure);
        }
        finally
        {
            SetSynchronizationContext(before);
        }
    }
}
