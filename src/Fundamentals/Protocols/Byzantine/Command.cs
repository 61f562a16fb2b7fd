namespace Fundamentals.Byzantine;

/// <summary>The order that the generals must agree on.</summary>
public enum Command
{
    /// <summary>Retreat, which is also the default when a message is missing.</summary>
    Retreat,

    /// <summary>Attack.</summary>
    Attack,
}
