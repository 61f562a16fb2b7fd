namespace Fundamentals.Exercises.Tests.StayingUp;

public sealed class WhatToShowTests() : AnswerTests<Func<IReadOnlyList<PagePart>, IEnumerable<string>>>(Chapter13.WhatToShow, cases: 65)
{
    protected override Answers RightAnswers =>
    [
        parts => parts.Any(part => part.IsEssential && Word(part) == "unavailable") ? [] : parts.Select(Word),
        parts =>
        {
            var words = new List<string>();
            foreach (var part in parts)
            {
                words.Add(Word(part));
                if (part.IsEssential && words[^1] == "unavailable")
                    return [];
            }

            return words;
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("gives up the page because of a part that it could do without", parts => parts.Any(part => Word(part) == "unavailable") ? [] : parts.Select(Word)),
        ("without a part that it cannot do without … expected: [], no page", parts => parts.Select(Word)),
        ("copies that are too old", parts => Page(parts, part => !part.Answered && part.CopyAge is not null ? "cached" : Word(part))),
        ("prefers the default", parts => Page(parts, part => !part.Answered && part.HasDefault ? "default" : Word(part))),
        ("though there is a fresh answer", parts => Page(parts, part => part.CopyAge <= part.MaxAge ? "cached" : Word(part))),
        ("exactly as old as it may be", parts => Page(parts, part => !part.Answered && part.CopyAge == part.MaxAge ? part.HasDefault ? "default" : "unavailable" : Word(part))),
        ("as soon as an essential part does not answer", parts => parts.Any(part => part.IsEssential && !part.Answered) ? [] : Page(parts, Word)),
        ("This is not what the page should show", parts => parts.Select(_ => "fresh")),
        ("returned null", _ => null!),
    ];

    private static IEnumerable<string> Page(IReadOnlyList<PagePart> parts, Func<PagePart, string> word) =>
        parts.Any(part => part.IsEssential && word(part) == "unavailable") ? [] : parts.Select(word);

    private static string Word(PagePart part) =>
        part.Answered ? "fresh" : part.CopyAge <= part.MaxAge ? "cached" : part.HasDefault ? "default" : "unavailable";
}
