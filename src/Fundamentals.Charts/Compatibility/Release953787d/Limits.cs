using System.ComponentModel;

namespace Fundamentals.Charts;

public static partial class RendezvousChart
{
    /// <summary>The former name of <see cref="MaxKeys"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public const int MostKeys = MaxKeys;
}

public static partial class RingChart
{
    /// <summary>The former name of <see cref="MaxKeys"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public const int MostKeys = MaxKeys;
}

public static partial class MessageCountChart
{
    /// <summary>The former name of <see cref="MaxBars"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public const int MostBars = MaxBars;
}

public sealed partial record SpaceTimeOptions
{
    /// <summary>The former name of <see cref="MaxMessages"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int MostMessages { get => MaxMessages; init => MaxMessages = value; }

    /// <summary>The former name of <see cref="MaxLines"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int MostLines { get => MaxLines; init => MaxLines = value; }
}
