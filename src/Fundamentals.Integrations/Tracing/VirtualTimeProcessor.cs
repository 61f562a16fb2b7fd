using System.Buffers.Binary;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Simulator;
using OpenTelemetry;

namespace Fundamentals.Integrations;

/// <summary>Gives activities virtual start and end times, and IDs that the seed decides.</summary>
/// <remarks>
/// The IDs appear in traceparent headers, logs and sampling decisions, so a run can't be replayed without them. .NET
/// has no public way to choose a span ID, so this writes Activity's private fields. If a later version renames them,
/// the activities keep their random IDs and the simulation gets a warning.
/// </remarks>
internal sealed class VirtualTimeProcessor(Simulation simulation, Func<Activity, bool> belongs) : BaseProcessor<Activity>
{
    private static readonly bool CanSetIds = Array.TrueForAll(["_traceId", "_spanId", "_id"], name =>
        typeof(Activity).GetField(name, BindingFlags.Instance | BindingFlags.NonPublic)?.FieldType == typeof(string));

    private static readonly Hazard RandomIds =
        Hazard.Unseeded("the ID of a span on this version of .NET", "its name and times, and not its ID");

    private readonly RandomStream _random = simulation.Random("spans");

    public override void OnStart(Activity data)
    {
        if (!belongs(data))
            return;
        data.SetStartTime(simulation.GetUtcNow().UtcDateTime);
        if (CanSetIds)
            SetIds(data);
        else
            simulation.Guard.Warnings.Add(RandomIds, nameof(SpanRecorder));
    }

    public override void OnEnd(Activity data)
    {
        if (belongs(data))
            data.SetEndTime(simulation.GetUtcNow().UtcDateTime);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_traceId")]
    private static extern ref string? TraceId(Activity activity);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_spanId")]
    private static extern ref string? SpanId(Activity activity);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_id")]
    private static extern ref string? Id(Activity activity);

    private void SetIds(Activity activity)
    {
        if (activity.ParentSpanId == default)
            TraceId(activity) = Draw() + Draw();
        SpanId(activity) = Draw();
        Id(activity) = null;
    }

    private string Draw()
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        ulong id;
        do
        {
            id = _random.NextUInt64(); // all zeros is not an id
        }
        while (id == 0);
        BinaryPrimitives.WriteUInt64BigEndian(bytes, id);
        return Convert.ToHexStringLower(bytes);
    }
}
