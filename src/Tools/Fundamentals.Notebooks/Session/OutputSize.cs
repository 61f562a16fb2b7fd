namespace Fundamentals.Notebooks.Session;

/// <summary>An amount of output, or a limit on it.</summary>
/// <param name="Characters">Console text, and values that have only a plain text form.</param>
/// <param name="Lines">The line breaks in that text.</param>
/// <param name="Blocks">Displayed values, and runs of text on one stream. Clients create an element for each.</param>
/// <param name="RichCharacters">The data of tables, charts and pictures.</param>
internal readonly record struct OutputSize(long Characters, long Lines, long Blocks, long RichCharacters)
{
    /// <summary>How much of a cell's output the kernel and the command line show before they leave any out.</summary>
    public static readonly OutputSize DesktopLimit = new(1_000_000, long.MaxValue, 2_000, 20_000_000);

    /// <summary>The same in the book, whose Stop button shares a thread with the drawing of outputs.</summary>
    public static readonly OutputSize BrowserLimit = new(50_000, long.MaxValue, 200, 5_000_000);

    public static OutputSize operator +(OutputSize a, OutputSize b) =>
        new(a.Characters + b.Characters, a.Lines + b.Lines, a.Blocks + b.Blocks, a.RichCharacters + b.RichCharacters);

    public static OutputSize operator -(OutputSize a, OutputSize b) =>
        new(a.Characters - b.Characters, a.Lines - b.Lines, a.Blocks - b.Blocks, a.RichCharacters - b.RichCharacters);

    public bool Exceeds(OutputSize limit) => Characters > limit.Characters || Lines > limit.Lines
        || Blocks > limit.Blocks || RichCharacters > limit.RichCharacters;
}
