namespace Fundamentals.Book.Pages;

/// <summary>A part of the course. The book and VS Code's Course view take their reading order from here.</summary>
/// <param name="Title">Its heading.</param>
/// <param name="Entries">Its chapters, by their numbers.</param>
internal sealed record CoursePart(string Title, IReadOnlyList<CourseChapter> Entries)
{
    /// <summary>What the shop is called among the chapters.</summary>
    public const string ShopTitle = "Fix the shop";

    /// <summary>What the parts together are called next to the <see cref="Tour"/>.</summary>
    public const string CourseTitle = "The full course";

    private const string OnCall = "18-on-call.ipynb";

    /// <summary>Gets the short way in. It comes before the parts, which don't require it.</summary>
    public static CoursePart Tour { get; } =
        new("One evening", [new("tour.ipynb", "Meet the main ideas in one sitting")]);

    /// <summary>Gets the parts in reading order.</summary>
    public static IReadOnlyList<CoursePart> All { get; } =
    [
        new(
            "Part 1: The fundamentals",
            [
                new("00-start-here.ipynb", "Let a search find your design's bug"),
                new("01-fallacies.ipynb", "Retry a payment without charging twice"),
                new("02-cap.ipynb", "Choose between a stale answer and an error"),
                new("03-pacelc.ipynb", "Decide who waits for a fresh read"),
                new("04-consistency-models.ipynb", "Keep a user's edit from vanishing"),
                new("05-clocks.ipynb", "Order events without trusting clocks") { IsOptional = true },
                new("06-replication.ipynb", "Fail over without losing writes") { IsOptional = true },
                new("07-consensus.ipynb", "Elect a leader, and build a safe lock") { IsOptional = true },
                new("08-failure-modes.ipynb", "Stop one slow service from spreading"),
                new("09-byzantine.ipynb", "Cope with a node that lies") { IsOptional = true },
                new("10-partitioning.ipynb", "Pick a partition key, and add servers") { AlsoLeadsTo = OnCall },
                new("11-reconciliation.ipynb", "Merge edits that were made apart") { IsOptional = true },
            ]),
        new(
            "Part 2: Services",
            [
                new("12-messages.ipynb", "Survive lost and repeated messages"),
                new("13-staying-up.ipynb", "Stay up when a dependency is down"),
                new("14-observability.ipynb", "Trace an incident to its cause"),
                new("15-caches.ipynb", "Keep a cache fresh, and survive a cold one"),
                new("16-transactions.ipynb", "Stop the races that a transaction allows"),
            ])
        {
            EndsInShop = true,
        },
        new(
            "Part 3: Practice",
            [
                new("17-design.ipynb", "Design and test a system of your own") { IsOptional = true },
                new(OnCall, "Solve three incidents from their logs"),
            ]),
    ];

    /// <summary>Gets the file names of its notebooks.</summary>
    public IReadOnlyList<string> Chapters { get; } = [.. Entries.Select(entry => entry.File)];

    /// <summary>Gets a value indicating whether the shop follows its last chapter.</summary>
    public bool EndsInShop { get; init; }

    /// <summary>Finds the tour or a chapter by its notebook's file name. Returns null for any other notebook.</summary>
    public static CourseChapter? Find(string file) =>
        All.Prepend(Tour).SelectMany(part => part.Entries).FirstOrDefault(entry => entry.File == file);
}

/// <summary>A chapter's place in the course.</summary>
/// <param name="File">The file name of its notebook.</param>
/// <param name="Outcome">What its reader will be able to do.</param>
internal sealed record CourseChapter(string File, string Outcome)
{
    /// <summary>Gets a value indicating whether Next and Continue skip it, except from another such one.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Gets a later chapter that its reader is ready for, or null.</summary>
    public string? AlsoLeadsTo { get; init; }
}
