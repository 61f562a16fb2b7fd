using System.Text.Json;

namespace Fundamentals.Transactions;

/// <summary>
/// An isolation level, defined by the anomalies it forbids (Adya, "Weak Consistency", 1999). Databases often use
/// these names for something else: PostgreSQL's repeatable read is <see cref="SnapshotIsolation"/>.
/// </summary>
public enum IsolationModel
{
    /// <summary>Forbids dirty writes (G0).</summary>
    ReadUncommitted,

    /// <summary>Also forbids dirty reads (G1a and G1b) and circular information flow (G1c).</summary>
    ReadCommitted,

    /// <summary>Forbids every dependency cycle. Without predicate reads, that is the same as serializable.</summary>
    RepeatableRead,

    /// <summary>Each transaction reads one snapshot, and concurrent transactions never write the same key.</summary>
    SnapshotIsolation,

    /// <summary>Snapshot isolation in which a snapshot includes the earlier commits of the same process.</summary>
    StrongSessionSnapshotIsolation,

    /// <summary>Snapshot isolation in which a snapshot includes every commit acknowledged before the start.</summary>
    StrongSnapshotIsolation,

    /// <summary>The transactions appear to run one at a time, in some order.</summary>
    Serializable,

    /// <summary>Serializable in an order that agrees with real time.</summary>
    StrictSerializable,
}

/// <summary>The names and rules of the isolation levels.</summary>
public static class IsolationModels
{
    /// <summary>Returns the level's name in reports and in <c>check</c>, such as <c>snapshot-isolation</c>.</summary>
    /// <param name="model">The level.</param>
    public static string ToName(this IsolationModel model) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(model.ToString());

    internal static bool UsesSnapshots(this IsolationModel model) => model is IsolationModel.SnapshotIsolation
        or IsolationModel.StrongSessionSnapshotIsolation or IsolationModel.StrongSnapshotIsolation;

    /// <summary>Returns the dependencies that the level's forbidden cycles consist of.</summary>
    internal static ArcKinds Dependencies(this IsolationModel model) => model switch
    {
        IsolationModel.ReadUncommitted => ArcKinds.WriteWrite,
        IsolationModel.ReadCommitted => ArcKinds.InformationFlow,
        IsolationModel.StrongSessionSnapshotIsolation => ArcKinds.Data | ArcKinds.Process,
        IsolationModel.StrongSnapshotIsolation or IsolationModel.StrictSerializable =>
            ArcKinds.Data | ArcKinds.RealTime,
        _ => ArcKinds.Data,
    };
}
