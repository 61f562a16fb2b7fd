using Fundamentals.Exercises.Repairs;

namespace Fundamentals.Exercises.Tests.Repairs;

/// <summary>What is tested of every repair. A subclass lists sound designs, and tempting ones with the rule they break.</summary>
public abstract class RepairTests<TDesign>(Exercise<Func<TDesign>> exercise, string harm)
    where TDesign : notnull
{
    protected TDesign Original => ((RepairIt<TDesign>)exercise).Original;

    private protected abstract Dictionary<string, TDesign> Sound { get; }

    private protected abstract Dictionary<string, (string, TDesign)> Tempting { get; }

    [Fact]
    public void Check_TheOriginal_DrawsTheHarm()
    {
        var result = Check(Original);

        Assert.Contains(harm, result.Message);
        Assert.Matches($"^The failing run|{harm}", result.Diagram!.AltText);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_SoundDesigns_Pass() => AssertNone(
        from design in Sound
        let result = Check(design.Value)
        where result.Status != CheckStatus.Solved
        select $"{design.Key}: {result}");

    [Fact]
    [Trait("Runs", "InCi")]
    public void Check_TemptingRepairs_FailWithAPicture() => AssertNone(
        from repair in Tempting
        let result = Check(repair.Value.Item2)
        where result is not { Status: CheckStatus.Wrong, Diagram: not null } || !result.Message.Contains(repair.Value.Item1)
        select $"{repair.Key}: {result.Message}");

    protected CheckResult Check(TDesign design)
    {
        using var folder = new Folder();
        return exercise.Check(() => design, folder.Options);
    }

    private static void AssertNone(IEnumerable<string> problems)
    {
        var text = string.Join("\n\n", problems);
        Assert.True(text == "", text);
    }
}
