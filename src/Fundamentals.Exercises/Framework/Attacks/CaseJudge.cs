using Fundamentals.Controls;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Judges a design in every one of its round's cases.</summary>
internal sealed class CaseJudge(IEnumerable<DesignCase> cases, string coverage) : IRoundJudge
{
    public Verdict? FindMistake() => null;

    public Verdict Judge(int effort)
    {
        var count = 0;
        foreach (var (situation, harm, draw) in cases)
        {
            if (harm is not null)
                return new(VerdictKind.Breakable, $"{situation}, {harm}.") { Draw = draw };
            count++;
        }

        return count == 0
            ? new(VerdictKind.Unclear, "The round has no case to judge this code by.")
            : new(VerdictKind.Unbroken, $"Its rules hold in {count:N0} cases: {coverage}.");
    }
}
