using Fundamentals.Byzantine;

namespace Fundamentals.Exercises.Tests.Byzantine;

public sealed class CountTheMessagesTests() : AnswerTests<Func<int, int, long>>(Chapter09.CountTheMessages, cases: 65)
{
    protected override Answers RightAnswers =>
    [
        Recursive,
        (generals, traitors) =>
        {
            long sum = 0, round = 1;
            for (var i = 0; i <= traitors; i++)
                sum += round *= generals - 1 - i;
            return sum;
        },
    ];

    protected override Replies WrongAnswers =>
    [
        ("only the first round", (generals, _) => generals - 1),
        ("only the last round", (generals, traitors) => Enumerable.Range(0, traitors + 1).Aggregate(1L, (product, i) => product * (generals - 1 - i))),
        ("one round too few", (generals, traitors) => traitors == 0 ? 0 : Recursive(generals, traitors - 1)),
        ("one round too many", (generals, traitors) => Recursive(generals, traitors + 1)),
        ("has already visited", Forgetful),
        ("always counts two rounds", (generals, _) => generals - 1 + ((generals - 1) * (generals - 2))),
        ("adds where it should multiply", (generals, traitors) => Enumerable.Range(0, traitors + 1).Sum(i => generals - 1 - i)),
        ("send himself a message", (generals, traitors) => Recursive(generals + 1, traitors)),
        ("the same number for every input", (_, _) => 9),
        ("across all rounds.\n  tried:    generals = 4, traitors = 1\n  expected: 9\n  got:      12", (generals, traitors) => generals * (generals - 1)),
    ];

    [Theory]
    [InlineData(4, 1, 9)]
    [InlineData(7, 2, 156)]
    [InlineData(10, 3, 3_609)]
    public void Solution_AgreesWithTheProtocol(int generals, int traitors, long published)
    {
        string[] names = [.. Enumerable.Range(1, generals).Select(i => $"{i}")];

        var scenario = new GeneralsScenario(names, Command.Attack, names[^traitors..], _ => Command.Retreat);

        Assert.Equal((published, published), (scenario.MessageCount, Recursive(generals, traitors)));
    }

    private static long Recursive(int generals, int traitors) => generals < 2 ? 0 : generals - 1 + (traitors == 0 ? 0 : (generals - 1) * Recursive(generals - 1, traitors - 1));

    private static long Forgetful(int generals, int traitors) => generals - 1 + (traitors == 0 ? 0 : (generals - 1) * Forgetful(generals, traitors - 1));
}
