namespace Fundamentals.Exercises;

/// <summary>Which crashes and cut links the menu of a <see cref="NetworkAttack"/> offers.</summary>
public enum Outages
{
    /// <summary>The node restarts, and the link comes back.</summary>
    Temporary,

    /// <summary>The node or link stays down until the run ends.</summary>
    Permanent,

    /// <summary>The reader chooses between the two.</summary>
    Both,
}
