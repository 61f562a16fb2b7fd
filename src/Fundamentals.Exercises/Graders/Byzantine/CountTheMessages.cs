using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercise 9.2: how many messages oral messages take.</summary>
internal static class CountTheMessages
{
    public static Exercise<Func<int, int, long>, (int Generals, int Traitors), long> Make() => new(
        "9.2",
        "Count the messages",
        nudge: "With four generals and one traitor, the commander sends 3 messages, and each of the 3 lieutenants "
            + "relays the order to the other 2. What happens to those relayed messages if there may be a second "
            + "traitor?",
        idea: "The commander sends generals - 1 messages. Each message is then relayed to every general it "
            + "hasn't visited, so the second round is generals - 2 times as large, the third is generals - 3 "
            + "times as large again, and so on. Add up traitors + 1 rounds.",
        nearly: "long sum = 0, round = 1; for (var i = 0; i <= traitors; i++) { round *= generals - 1 - i; sum += "
            + "round; } return sum;")
    {
        Cases = [(4, 1), (7, 2), (4, 0), (5, 1), (10, 3), .. from traitors in Enumerable.Range(0, 5) from generals in Enumerable.Range(traitors + 2, 12) select (generals, traitors)],
        Ask = (answer, one, _) => answer(one.Generals, one.Traitors),
        Right = one => Sum(one.Generals, one.Traitors + 1),
        Write = count => $"{count:N0}",
        Describe = one => $"generals = {one.Generals}, traitors = {one.Traitors}",
        WhenSolved = "Each extra traitor multiplies the message count by nearly the number of generals, so OM(m) is "
            + "practical only for very small m.",
        WhenWrong = "This is not the total number of messages across all rounds.",
        Mistakes =
        [
            new("Your function counts only the first round. The lieutenants also relay what they receive, for one "
                + "more round per traitor.",
                one => one.Generals - 1),
            new("Your function counts only the last round. Add the messages from the earlier rounds too.",
                one => Round(one.Generals, one.Traitors + 1)),
            new("Your function counts one round too few. Tolerating one traitor takes two rounds: the commander "
                + "sends the order, then the lieutenants relay it.",
                one => Sum(one.Generals, one.Traitors)),
            new("Your function counts one round too many. With no traitors the commander's round is enough, and "
                + "each traitor adds one round.",
                one => Sum(one.Generals, one.Traitors + 2)),
            new("Your function relays a message to generals it has already visited. The number of recipients drops "
                + "by one in each round.",
                one => Enumerable.Range(1, one.Traitors + 1).Sum(round => (long)Math.Pow(one.Generals - 1, round))),
            new("Your function always counts two rounds. That is right for one traitor, but each additional "
                + "traitor adds a round.",
                one => Sum(one.Generals, 2)),
            new("Your function adds where it should multiply. Every message in a round is relayed, not just one of "
                + "them.",
                one => Enumerable.Range(0, one.Traitors + 1).Sum(round => (long)(one.Generals - 1 - round))),
            new("Your function has the commander send himself a message. He sends the order only to the generals - "
                + "1 lieutenants.",
                one => Sum(one.Generals + 1, one.Traitors + 1)),
            new("Your function returns the same number for every input. The count depends on both generals and "
                + "traitors.")
                { When = Attempts.AreAlike },
        ],
    };

    private static long Sum(int generals, int rounds) => Enumerable.Range(1, rounds).Sum(round => Round(generals, round));

    private static long Round(int generals, int round) => Enumerable.Range(1, round).Aggregate(1L, (messages, hands) => messages * Math.Max(0, generals - hands));
}
