namespace Fundamentals.Cli.Reporting;

/// <summary>How many people missed a question, a prediction or a round.</summary>
/// <param name="Missed">How many got it wrong at first, or didn't win.</param>
/// <param name="Total">How many people count.</param>
/// <param name="Subject">Where it is and what it asks.</param>
/// <param name="Details">What a host needs to go over it.</param>
internal sealed record Miss(int Missed, int Total, string Subject, IReadOnlyList<string> Details)
{
    public static IEnumerable<Miss> OfQuestions(Chapter chapter, IReadOnlyList<Person> people) =>
        from question in chapter.Questions
        let options = people.Select(person => FirstOf(chapter.WorkOf(person).Answers.Select(question.OptionOf)))
        let attempts = options.OfType<string>().Select(option => new Attempt(option, option == question.RightOption))
        select Of($"{chapter.Key}: {question.Stem}", question.RightOption, [.. attempts]);

    public static IEnumerable<Miss> OfPredictions(Chapter chapter, IReadOnlyList<Person> people) =>
        from prediction in chapter.Predictions
        let attempts = people.Select(person => FirstOf(chapter.GuessesFor(prediction, person).Select(prediction.Judge)))
        let question = prediction.Question ?? prediction.Prompt ?? $"The result of the cell '{prediction.Cell}'"
        select Of($"{chapter.Key}: {question}", prediction.RightAnswer, [.. attempts.OfType<Attempt>()]);

    /// <summary>Only wins are saved, so everyone who has started the chapter counts as a player.</summary>
    public static IEnumerable<Miss> OfRounds(Chapter chapter, IReadOnlyList<Person> people)
    {
        var players = people.Where(person => person.SavesRounds && chapter.IsStartedBy(person)).ToList();
        foreach (var round in chapter.Rounds)
        {
            var winners = players.Count(person => chapter.WorkOf(person).Won.Contains(round.Cell));
            var isProbablyUnseen = winners == 0 && chapter.EpisodeSkips(round);
            if (!isProbablyUnseen)
                yield return new Miss(players.Count - winners, players.Count, $"{chapter.Key}: {round.Title}", []);
        }
    }

    private static Miss Of(string subject, string rightAnswer, List<Attempt> attempts)
    {
        var wrong = attempts.Where(attempt => !attempt.IsRight).Select(attempt => attempt.Text).ToList();
        var mostCommon = ReportText.Tally(wrong).Take(1).Select(tally => $"{tally.Count} said: {tally.Text}");
        return new Miss(wrong.Count, attempts.Count, subject, [.. mostCommon, $"Answer: {rightAnswer}"]);
    }

    private static T? FirstOf<T>(IEnumerable<T?> attempts)
        where T : class => attempts.FirstOrDefault(attempt => attempt is not null);
}
