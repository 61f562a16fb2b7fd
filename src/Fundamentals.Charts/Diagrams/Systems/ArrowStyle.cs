namespace Fundamentals.Charts;

/// <summary>How an arrow in a <see cref="SystemDiagram"/> is drawn.</summary>
public enum ArrowStyle
{
    /// <summary>Bold, for the path that the reader should follow.</summary>
    Main,

    /// <summary>Thin, for a supporting message such as an acknowledgment.</summary>
    Supporting,

    /// <summary>Dashed, for a message that hasn't arrived yet.</summary>
    InFlight,

    /// <summary>Red and ending in a cross, for a message that never arrives.</summary>
    Lost,

    /// <summary>A red arrow, for an error or a response that does harm.</summary>
    Error,
}
