namespace Fundamentals.Exercises.Tests.Consensus;

public sealed class CommitIndexTests() : AnswerTests<Func<IReadOnlyList<int>, IReadOnlyList<int>, int, int>>(Chapter07.CommitIndex, cases: 68)
{
    protected override Answers RightAnswers =>
    [
        (has, terms, term) => has.OrderDescending().ElementAt(has.Count / 2) is > 0 and var index && terms[index - 1] == term ? index : 0,
        (has, terms, term) => Enumerable.Range(1, terms.Count).Where(index => terms[index - 1] == term && 2 * has.Count(one => one >= index) > has.Count).DefaultIfEmpty().Max(),
    ];

    protected override Replies WrongAnswers =>
    [
        ("does not look at the term", (has, _, _) => has.OrderDescending().ElementAt(has.Count / 2)),
        ("waits for every member", (has, terms, term) => has.Min() is > 0 and var index && terms[index - 1] == term ? index : 0),
        ("settles for half of the members", (has, terms, term) =>
            Enumerable.Range(1, terms.Count).Where(index => terms[index - 1] == term && 2 * has.Count(one => one >= index) >= has.Count).DefaultIfEmpty().Max()),
        ("the highest index on any member", (has, _, _) => has.Max()),
        ("leaves out the leader", (has, terms, term) =>
            Enumerable.Range(1, terms.Count).Where(index => terms[index - 1] == term && 2 * has.Skip(1).Count(one => one >= index) > has.Count).DefaultIfEmpty().Max()),
        ("the same result for every log", (_, _, _) => 1),
        ("or else 0", (has, terms, term) => has.OrderDescending().ElementAt(has.Count / 2) is > 0 and var index && terms[index - 1] == term ? index : -1),
    ];
}
