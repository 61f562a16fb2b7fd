using Fundamentals.Exercises.Checking;
using Fundamentals.Transactions;
using static Fundamentals.Transactions.ParticipantState;
using States = System.Collections.Generic.IReadOnlyList<Fundamentals.Transactions.ParticipantState?>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 16.3: what a prepared participant can conclude from the states of the others.</summary>
internal static class CooperativeTermination
{
    public static Exercise<Func<States, ParticipantState>, States, ParticipantState> Make() => new(
        "16.3",
        "Resolving an in-doubt transaction",
        nudge: "For each response, ask what the coordinator could have logged before it crashed. Which responses rule "
            + "out one of the two decisions?",
        idea: "Committed proves that the decision was commit. Aborted or Working proves that it can't be commit. "
            + "Prepared and null prove nothing, however many there are.",
        nearly: "if (others.Contains(ParticipantState.Committed)) return ParticipantState.Committed; Then do the same "
            + "for the two states that let you abort, and otherwise return ParticipantState.Prepared.")
    {
        Cases = Enumerable.Range(1, 3).SelectMany(Combinations).Where(IsPossible),
        Describe = others => $"others = {Results.WriteList(others, state => state?.ToString() ?? "null")}",
        Ask = (answer, others, input) => answer(input.Lend("others", others)),
        Right = Resolve,
        WhenSolved = "Asking the other participants often ends the wait. If everyone you can reach is prepared too, "
            + "you still need the coordinator.",
        WhenWrong = "The responses don't justify this state.",
        Mistakes =
        [
            new("Your function returns the same state whatever the others report.") { When = Attempts.AreAlike },
            new("Your function commits when the others are prepared too. A vote may have been lost, in which case "
                + "the coordinator timed out and logged an abort. Keep waiting.",
                others => others.All(state => state == Prepared) ? Committed : Resolve(others),
                others => Resolve(others) == Prepared ? Committed : Resolve(others))
            {
                OnlyWhere = attempt => attempt.Right == Prepared && attempt.Is(Committed),
            },
            new("Your function aborts although the coordinator may have logged a commit, and an unreachable "
                + "participant may already have applied it. Keep waiting.",
                others => Resolve(others) == Prepared ? Aborted : Resolve(others))
            {
                OnlyWhere = attempt => attempt.Right != Aborted && attempt.Is(Aborted),
            },
            new("Your function waits although a participant was still Working. That participant will never vote yes, "
                + "so the decision can't be commit and you can abort.",
                others => Resolve([.. others.Where(state => state != Working)])),
            new("Your function waits although the outcome is known. There is only one decision, so a single "
                + "participant that knows it is enough. You don't need a majority.",
                others => others.Contains(null) ? Prepared : Resolve(others))
            {
                OnlyWhere = attempt => attempt.Is(Prepared),
            },
            new("Your function returns Working, but a participant that has voted can't take its vote back. Return "
                + "Prepared to keep waiting.")
            {
                OnlyWhere = attempt => attempt.Is(Working),
            },
        ],
    };

    private static ParticipantState Resolve(States others)
    {
        if (others.Contains(Committed))
            return Committed;
        return others.Any(state => state is Aborted or Working) ? Aborted : Prepared;
    }

    private static bool IsPossible(States others) =>
        !(others.Contains(Committed) && others.Any(state => state is Aborted or Working));

    private static IEnumerable<States> Combinations(int count) => count == 0
        ? [[]]
        : from rest in Combinations(count - 1)
          from state in new ParticipantState?[] { Committed, Aborted, Prepared, Working, null }
          select rest.Append(state).ToList();
}
