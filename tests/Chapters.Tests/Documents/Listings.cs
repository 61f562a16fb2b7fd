namespace Chapters.Tests.Documents;

/// <summary>The fenced code blocks of a page of the manual.</summary>
internal sealed class Listings(string page)
{
    private readonly ILookup<string, string> _blocks = File.ReadAllText(Path.Combine(Book.Root, page))
        .ReplaceLineEndings("\n")
        .Split("```")
        .Where((_, index) => index % 2 == 1)
        .Select(block => block.Split('\n', 2))
        .ToLookup(parts => parts[0], parts => parts[1]);

    public static Listings Readme { get; } = new("README.md");

    public static Listings ModelingGuide { get; } = new("docs/services.md");

    public static Listings HttpGuide { get; } = new("docs/http.md");

    public string[] Code => [.. _blocks["csharp"]];

    /// <summary>Gets the blocks without a language, which are commands or output.</summary>
    public string[] Text => [.. _blocks[""]];

    public string ProjectSettings => _blocks["xml"].Single(block => !IsNuGetConfig(block));

    public string NuGetConfig => _blocks["xml"].Single(IsNuGetConfig);

    /// <summary>Gets the first listing after a reader has made the changes in the page's first few diffs.</summary>
    public string Edited(int diffs) => _blocks["diff"].Take(diffs).Aggregate(Code[0], (code, diff) =>
    {
        var before = Without('+', diff);
        return code.Edit(before, Without('-', diff));
    });

    private static bool IsNuGetConfig(string xml) => xml.StartsWith("<configuration>", StringComparison.Ordinal);

    private static string Without(char mark, string diff) =>
        string.Join('\n', diff.TrimEnd().Split('\n').Where(line => line[0] != mark).Select(line => line[1..]));
}
