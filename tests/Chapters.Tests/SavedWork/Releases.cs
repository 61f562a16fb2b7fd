namespace Chapters.Tests.SavedWork;

/// <summary>The releases whose stored data has to open.</summary>
internal static class Releases
{
    /// <summary>The version of the <see cref="Newest"/> release's packages.</summary>
    public const string NewestVersion = "2.1.0";

    // Oldest first.
    private static readonly string[] Commits =
    [
        "953787d", "4e19bcd", "a566b0b", "edb48dde", "ebbf8e6a", "909d16e1", "88bc5118", "878e7b8f", "2550597c",
        "a88ec3be", "94960a2d", "30c6a4aa", "e9afb741",
    ];

    public static string Newest => Commits[^1];

    public static TheoryData<string> All => [.. Commits];

    /// <summary>Gets those with a workspace and the samples from capture-browser.mjs.</summary>
    public static TheoryData<string> WithSamples => [.. Since("a566b0b")];

    /// <summary>Gets those whose samples include questions, a review, missions and a shop.</summary>
    public static TheoryData<string> WithReviewAndShop => [.. Since("edb48dde")];

    /// <summary>Gets those whose samples include a round that was won and fixed. See capture-round.mjs.</summary>
    public static TheoryData<string> WithRounds => [.. Since("e9afb741")];

    /// <summary>Gets <see cref="WithSamples"/> in a full run, and otherwise only the newest, for slower tests.</summary>
    public static TheoryData<string> SomeWithSamples => Sweep.IsWhole ? WithSamples : [Newest];

    private static IEnumerable<string> Since(string first) => Commits.SkipWhile(commit => commit != first);
}
