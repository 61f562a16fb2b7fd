using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 13.3: what a page shows of each part when some do not answer.</summary>
internal static class WhatToShow
{
    private static readonly string[] Names = ["title", "price", "stock", "reviews", "similar"];

    public static Exercise<Func<IReadOnlyList<PagePart>, IEnumerable<string>>, Moment, IReadOnlyList<string>> Make() => new(
        "13.3",
        "What to show",
        nudge: "In which order do you try what you have, and what does it mean for the others if nothing is left for one part?",
        idea: "Work out a word for each part on its own: \"fresh\", else \"cached\" if the copy is young enough, else \"default\" if there is one, else \"unavailable\". Then look whether an essential part is unavailable; if so, return an empty list.",
        nearly: "string Word(PagePart part) => part.Answered ? \"fresh\" : part.CopyAge <= part.MaxAge ? \"cached\" : part.HasDefault ? \"default\" : \"unavailable\"; return parts.Any(part => part.IsEssential && Word(part) == \"unavailable\") ? [] : parts.Select(Word);")
    {
        Cases =
        [
            new([new("title", true, null, 60, false, true), new("reviews", false, 5, 60, false, false)]),
            new([new("title", true, null, 60, false, true), new("price", false, 5, 2, false, true)]),
            new([new("title", true, null, 60, false, true), new("stock", false, 5, 2, true, false)]),
            new([new("title", true, 3, 60, false, true), new("similar", false, null, 60, false, false)]),
            new([new("title", false, 3, 60, true, true), new("stock", false, 2, 2, true, false)]),
            .. Drawn(),
        ],
        Ask = (answer, moment, input) => answer(input.Lend("parts", moment.Parts)).Listed(),
        Right = moment => moment.Shown(Word),
        Write = words => words.Count == 0 ? "[], no page" : Results.WriteList(words, word => word ?? "null"),
        WhenSolved = "One part that fails costs the customer that part, and only what nobody can buy without costs the page. Which is which, and how old a copy may be, is for those to say who know the business.",
        WhenWrong = "This is not what the page should show.",
        Mistakes =
        [
            new("Your function gives up the page because of a part that it could do without. Say \"unavailable\" in its place, and show the rest.",
                moment => moment.Parts.Any(part => Word(part) == "unavailable") ? [] : moment.Shown(Word)),
            new("Your function shows a page without a part that it cannot do without. Nobody can buy a book that has no price: return an empty list.",
                moment => [.. moment.Parts.Select(Word)]),
            new("Your function shows copies that are too old. Whoever sees last week's price will want to pay it: a copy older than MaxAge does not count.",
                moment => moment.Shown(part => !part.Answered && part.CopyAge is not null ? "cached" : Word(part))),
            new("Your function prefers the default to a copy that is young enough. The copy is what this part said a moment ago, the default suits everybody and nobody.",
                moment => moment.Shown(part => !part.Answered && part.HasDefault ? "default" : Word(part))),
            new("Your function shows a copy though there is a fresh answer.",
                moment => moment.Shown(part => part.CopyAge <= part.MaxAge ? "cached" : Word(part))),
            new("Your function refuses a copy that is exactly as old as it may be. It may be shown up to MaxAge, and then no more.")
                { OnlyWhere = attempt => attempt.Case.Parts.Any(part => part.CopyAge == part.MaxAge) },
            new("Your function gives up the page as soon as an essential part does not answer. A copy that is young enough, or a default, will do for that part too.",
                moment => moment.Parts.Any(part => part.IsEssential && !part.Answered) ? [] : moment.Shown(Word)),
        ],
    };

    private static string Word(PagePart part) => part switch
    {
        { Answered: true } => "fresh",
        _ when part.CopyAge <= part.MaxAge => "cached",
        { HasDefault: true } => "default",
        _ => "unavailable",
    };

    private static IEnumerable<Moment> Drawn()
    {
        var random = new RandomStream(1303, "pages");
        for (var i = 0; i < 60; i++)
        {
            yield return new Moment(
            [
                .. Names.Take(2 + random.Next(Names.Length - 1)).Select(name =>
                    new PagePart(name, random.Chance(0.6), random.Chance(0.3) ? null : random.Next(10), random.Pick([2, 5, 60]), random.Chance(0.3), random.Chance(0.4))),
            ]);
        }
    }
}

/// <summary>A part of a page at a moment, as exercise 13.3 has it.</summary>
/// <param name="Name">What it is.</param>
/// <param name="Answered">Whether its service has answered in time.</param>
/// <param name="CopyAge">How many minutes old the copy is that the page has of an earlier answer; null if it has none.</param>
/// <param name="MaxAge">How many minutes old a copy may be that is shown.</param>
/// <param name="HasDefault">Whether there is something that can be shown to everybody.</param>
/// <param name="IsEssential">Whether the page is of no use without it.</param>
public sealed record PagePart(string Name, bool Answered, int? CopyAge, int MaxAge, bool HasDefault, bool IsEssential)
{
    /// <summary>Writes what is known of it.</summary>
    public override string ToString() =>
        $"{Name}: {(Answered ? "answered" : "no answer")}, {(CopyAge is { } age ? $"copy {age} of at most {MaxAge} min old" : "no copy")}{(HasDefault ? ", has a default" : "")}{(IsEssential ? ", essential" : "")}";
}

/// <summary>What a page knows of its parts.</summary>
internal sealed record Moment(IReadOnlyList<PagePart> Parts)
{
    /// <summary>What is shown under some rule; nothing if an essential part is unavailable.</summary>
    public IReadOnlyList<string> Shown(Func<PagePart, string> word) =>
        Parts.Any(part => part.IsEssential && word(part) == "unavailable") ? [] : [.. Parts.Select(word)];

    public override string ToString() => string.Join("; ", Parts);
}
