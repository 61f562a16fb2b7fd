namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 12, messages.</summary>
public static class Chapter12
{
    /// <summary>
    /// Gets exercise 12.1. <c>Answers(requests, charge)</c> answers payment requests, given in the order in which they come,
    /// each with a string. <c>charge(request)</c> charges the card and returns the bank's answer. For 24 hours after a key was
    /// first used a request with that key gets the first answer again, whatever it was, or <c>"refused"</c> if it names
    /// another amount, and the card is not charged. Later the key is as new.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<PaymentRequest>, Func<PaymentRequest, string>, IEnumerable<string>>> AnswerByKey { get; } = Exercises.AnswerByKey.Make();

    /// <summary>
    /// Gets exercise 12.2. <c>Handle(arrivals)</c> returns in which order to handle messages that arrive in a certain order:
    /// those of one order, by number from 1 without a gap, each once, and each as soon as it can be.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<OrderEvent>, IEnumerable<OrderEvent>>> InOrderOnce { get; } = Exercises.InOrderOnce.Make();

    /// <summary>
    /// Gets exercise 12.3. <c>Next(plan, log)</c> returns what a saga does next, <c>"do x"</c> or <c>"undo x"</c> where x is a
    /// step of the plan, or <c>"end"</c>. While no step has failed it does them in order. A step that was
    /// <see cref="Fate.Refused"/> had no effect, one that has <see cref="Fate.TimedOut"/> may have had one; after either, what
    /// has or may have had an effect is undone, the last first.
    /// </summary>
    public static Exercise<Func<IReadOnlyList<string>, IReadOnlyList<SagaEntry>, string>> WhatNext { get; } = Exercises.WhatNext.Make();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [AnswerByKey, InOrderOnce, WhatNext];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress => ChapterProgress.Of("Chapter 12, messages", All, ProgressFile.Here);
}
