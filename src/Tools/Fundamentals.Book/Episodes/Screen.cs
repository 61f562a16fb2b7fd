namespace Fundamentals.Book.Episodes;

/// <summary>What a screen of an episode asks of its player.</summary>
internal enum ScreenKind
{
    /// <summary>Win a game.</summary>
    Round,

    /// <summary>Edit a game's code until it can't be won.</summary>
    Fix,

    /// <summary>Look at a mechanism or a trade-off.</summary>
    Picture,

    /// <summary>Read what to do at work.</summary>
    Work,
}

/// <summary>One screen of an <see cref="Episode"/>. See <c>Screen</c> in FrontEnd/episode/contract.ts.</summary>
/// <param name="Kind">What it asks of the player.</param>
/// <param name="Cell">The ID of the cell that it shows.</param>
/// <param name="Words">What it says.</param>
internal sealed record Screen(ScreenKind Kind, string Cell, ScreenWords Words)
{
    /// <summary>Gets its name in the page's address.</summary>
    public string Id => $"{Kind.ToString().ToLowerInvariant()}-{Cell}";

    /// <summary>Gets the setting that wins a game with controls. It's null for an attack.</summary>
    public IReadOnlyDictionary<string, string>? Goal { get; init; }

    /// <summary>Gets what a fix edits.</summary>
    public ScreenFix? Fix { get; init; }

    /// <summary>Gets the C# to take to work.</summary>
    public IReadOnlyList<string> Listings { get; init; } = [];
}

/// <summary>The code of a fix.</summary>
/// <param name="Cell">The ID of the cell to edit.</param>
/// <param name="Start">The index of the first character that has to change.</param>
/// <param name="Answer">That cell's code, fixed.</param>
internal sealed record ScreenFix(string Cell, int Start, string Answer);

/// <summary>A screen's texts, as its cell's metadata has them. All but the title and the button are Markdown.</summary>
/// <param name="Title">Its heading.</param>
/// <param name="Story">What has happened, and what the player controls.</param>
/// <param name="Lesson">What a win teaches, what a picture shows, or the main trap at work.</param>
/// <param name="Next">The label of the button that leads on.</param>
internal sealed record ScreenWords(string Title, string Story, string Lesson, string Next)
{
    /// <summary>Gets what the Hint button shows.</summary>
    public string? Hint { get; init; }

    /// <summary>Gets the explanations of moves that don't win. The first one that matches is shown.</summary>
    public IReadOnlyList<NearMiss> Misses { get; init; } = [];

    /// <summary>Gets the screen's line in the finish's list of ideas.</summary>
    public string? Takeaway { get; init; }

    /// <summary>Gets what the finish tells the player to look for in a code review.</summary>
    public string? Checks { get; init; }

    /// <summary>Gets a piece of each of the cell's listings that a screen about work shows.</summary>
    public IReadOnlyList<string> Listings { get; init; } = [];
}

/// <summary>Why some moves don't win.</summary>
/// <param name="When">The values that each named control, or part of the latest fault, may have.</param>
/// <param name="Say">The explanation.</param>
internal sealed record NearMiss(IReadOnlyDictionary<string, string[]> When, string Say);
