namespace Incidents.Harness;

/// <summary>What goes wrong with a call. The service may do its work even so.</summary>
internal sealed record Fault(
    bool DoesTheWork, int? Status = null, TimeSpan Delay = default, bool Resets = false, bool Stalls = false,
    bool Drops = false)
{
    public static readonly Fault LosesTheResponse = new(DoesTheWork: true, Resets: true);
    public static readonly Fault NeverResponds = new(DoesTheWork: true, Delay: Timeout.InfiniteTimeSpan);
    public static readonly Fault RefusesConnections = new(DoesTheWork: false, Resets: true);
    public static readonly Fault StallsTheBody = new(DoesTheWork: true, Stalls: true);
    public static readonly Fault DropsTheBody = new(DoesTheWork: true, Drops: true);

    public static Fault FailsAfterTheWork(int status) => new(DoesTheWork: true, status);

    public static Fault Fails(int status) => new(DoesTheWork: false, status);

    public static Fault Takes(TimeSpan delay) => new(DoesTheWork: true, Delay: delay);
}
