namespace Fundamentals.Faults;

internal sealed record JobStub(TimeSpan? Period, int Runs, int Failures, Exception? LastError);
internal static class Stubs
{
    extension(Node n) { public bool HasReadClock => n.Service is null; }
    extension(Simulation n) { public bool IsUnwatched { get => true; set { } } }
    extension(ServiceHost h) { public bool IsBusy => false; public JobStub[] Jobs => []; public Exception[] Errors => h.Surprise is {} e ? [e] : []; }
}
