namespace Fundamentals.Tests.Shared;

/// <summary>How much of a long search a run makes: all of it in the full tier, and otherwise a sample.</summary>
internal static class Sweep
{
    /// <summary>Gets or sets whether this run leaves nothing out. <see cref="TestProgram"/> sets it at startup.</summary>
    public static bool IsWhole { get; set; }

    /// <summary>Gives how many of so many cases this run tries: all, or a tenth.</summary>
    public static int Of(int all) => IsWhole ? all : all / 10;

    /// <summary>The same for a search of which a tenth is still slow.</summary>
    public static int Of(int all, int sample) => IsWhole ? all : sample;
}
