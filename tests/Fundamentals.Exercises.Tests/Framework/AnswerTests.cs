using System.Linq.Expressions;

namespace Fundamentals.Exercises.Tests;

/// <summary>What is tested of every exercise. A class for an exercise lists answers to it, and what a check says of them.</summary>
/// <typeparam name="TAnswer">The type of the learner's function.</typeparam>
/// <param name="exercise">The exercise.</param>
/// <param name="cases">In how many cases an answer must be right.</param>
public abstract class AnswerTests<TAnswer>(Exercise<TAnswer> exercise, int cases) : IDisposable
    where TAnswer : Delegate
{
    private readonly Folder _folder = new();

    /// <summary>Gets answers that solve the exercise, however they do it.</summary>
    protected abstract Answers RightAnswers { get; }

    /// <summary>Gets answers in which the stub is still in place, besides one that is nothing else.</summary>
    protected virtual Answers Stubs => [];

    /// <summary>
    /// Gets answers that do not solve it, each with what the learner reads: some words of the message, or of what was tried,
    /// expected and got below it, with " … " for what is left out.
    /// </summary>
    protected abstract Replies WrongAnswers { get; }

    /// <summary>Gets how the answers are checked. A thread for each case is slow, so most runs do without.</summary>
    protected virtual CheckOptions Options =>
        Sweep.IsDue(GetType().Name) ? _folder.Options : new() { Progress = _folder.Progress, Thread = null };

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void Check_Stub_IsNotSolved()
    {
        Answers stubs = [Throwing(new NotSolvedException()), Throwing(new NotImplementedException()), .. Stubs];
        Assert.All(stubs, stub => Assert.Equal(CheckStatus.NotSolved, Check(stub).Status));
    }

    [Fact]
    public void Check_RightAnswers_AreSolved()
    {
        Assert.All(RightAnswers, answer => Assert.StartsWith($"✔ Solved: {exercise}\n{(cases == 1 ? "Correct." : $"Passed all {cases} test cases.")} ", Check(answer).ToString()));
        Assert.Equal([exercise.Id], _folder.Progress.Read().Solved);
    }

    [Fact]
    public void Check_WrongAnswers_SayWhatIsWrong() => Assert.All(WrongAnswers, wrong =>
    {
        var lines = $"{Check(wrong.Answer)}".Split('\n', 2);
        Assert.Equal($"✘ Not right yet: {exercise}", lines[0]);
        Reads(wrong.Says, lines[1]);
        Reads("\n  tried:  … \n  expected:  … \n  got: ", lines[1]);
    });

    [Fact]
    public void Check_AnswerThatThrows_SaysWhat()
    {
        var result = Check(Throwing(new FormatException("hm")));

        Assert.Equal(("Your function threw FormatException instead of returning: hm", "FormatException: hm"), (result.Message, result.Got));
    }

    [Fact]
    public void Unreachable_OfEveryExercise_IsNoMessage() => Assert.Empty(exercise.Unreachable());

    protected CheckResult Check(TAnswer answer) => exercise.Check(answer, Options);

    private static void Reads(string words, string text)
    {
        foreach (var part in words.Split(" … "))
        {
            Assert.Contains(part, text);
            text = text[(text.IndexOf(part, StringComparison.Ordinal) + part.Length)..];
        }
    }

    private static TAnswer Throwing(Exception error)
    {
        var signature = typeof(TAnswer).GetMethod("Invoke")!;
        var parameters = signature.GetParameters().Select(parameter => Expression.Parameter(parameter.ParameterType));
        return Expression.Lambda<TAnswer>(Expression.Throw(Expression.Constant(error), signature.ReturnType), parameters).Compile();
    }

    protected sealed class Answers : List<TAnswer>;

    protected sealed class Replies : List<(string Says, TAnswer Answer)>;
}
