using Fundamentals.Transactions;
using static Fundamentals.Transactions.ParticipantState;

namespace Fundamentals.Exercises.Tests.Transactions;

public sealed class CooperativeTerminationTests()
    : AnswerTests<Func<IReadOnlyList<ParticipantState?>, ParticipantState>>(Chapter16.InDoubt, cases: 109)
{
    protected override Answers RightAnswers =>
    [
        others => others.Contains(Committed) ? Committed : CanAbort(others) ? Aborted : Prepared,
        others => others.FirstOrDefault(state => state is not (null or Prepared)) switch
        {
            null => Prepared,
            Committed => Committed,
            _ => Aborted,
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("same state whatever", _ => Prepared),
        ("A vote may have been lost … [Prepared] … expected: Prepared", others =>
            CanAbort(others) ? Aborted : others.Contains(Committed) || !others.Contains(null) ? Committed : Prepared),
        ("may have logged a commit … [null]", others =>
            others.Contains(Committed) ? Committed : CanAbort(others) || others.Contains(null) ? Aborted : Prepared),
        ("still Working", others =>
            others.Contains(Committed) ? Committed : others.Contains(Aborted) ? Aborted : Prepared),
        ("don't need a majority", others =>
            2 * others.Count(state => state == Committed) > others.Count ? Committed
            : CanAbort(others) ? Aborted : Prepared),
        ("can't take its vote back", others =>
            others.Contains(Committed) ? Committed : CanAbort(others) ? Aborted : Working),
        ("don't justify", others => others[0] ?? Committed),
    ];

    private static bool CanAbort(IReadOnlyList<ParticipantState?> others) =>
        others.Contains(Aborted) || others.Contains(Working);
}
