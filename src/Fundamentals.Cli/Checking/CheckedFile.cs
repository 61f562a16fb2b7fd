using Fundamentals.Checkers;
using Fundamentals.Histories;

namespace Fundamentals.Cli.Checking;

/// <summary>A file and what was found about it.</summary>
internal sealed record CheckedFile(string File, History History, Verdict Verdict, TimeSpan Time)
{
    public override string ToString()
    {
        var word = Verdict switch
        {
            Satisfied => "yes",
            Violated => "no",
            Undecided => "undecided",
        };
        var why = Verdict switch
        {
            Violated violated => $"; {violated.Reason}",
            Undecided undecided => $"; {undecided.Reason}",
            _ when !History.Operations.IsEmpty && History.Operations.All(item => item.Outcome != Outcome.Ok) =>
                "; warning: no operation succeeded, so this verdict says nothing about the system.",
            _ => string.Empty,
        };
        return $"{File}: {Verdict.Model}: {word}, {History.Operations.Length} operations, {Time.TotalMilliseconds:0.0} ms{why}";
    }
}
