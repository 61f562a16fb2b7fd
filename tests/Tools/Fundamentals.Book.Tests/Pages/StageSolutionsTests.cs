using Fundamentals.Book.Pages;

namespace Fundamentals.Book.Tests.Pages;

public sealed class StageSolutionsTests
{
    [Fact]
    public void ToPaste_Stages_DropsTheCheckAndRepeatsANodeThatNeedsNoChange() => Assert.Equal(
        ["class A { }", "class A { }", "class B { }"],
        StageSolutions.ToPaste(
            [("class A { }\n\nOne()", "One()\n"), ("Two()", "Two()"), ("class B { }\nThree()", "Three()")]));

    [Theory]
    [InlineData("int F() => 1;\nCheck(F)", null)]
    [InlineData("class Other { }\nCheck(new Other())", "Check(new Mine())")]
    [InlineData("Check()", "Check()")]
    public void ToPaste_NoNodeThatFitsTheChallenge_KeepsTheCheck(string code, string? stageCheck) =>
        Assert.Equal([code], StageSolutions.ToPaste([(code, stageCheck)]));
}
