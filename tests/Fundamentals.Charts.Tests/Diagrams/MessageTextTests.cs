using Fundamentals.Charts.Diagrams;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class MessageTextTests
{
    [Fact]
    public void Label_Record_NamesInheritedFieldsAndListsCollections() =>
        Assert.Equal("Batch(Term: 3, Values: [1, 2])", MessageText.Label(new Batch(3, [1, 2])));

    [Fact]
    public void Fields_LongCollection_GivesItsSizeAndItsStart() => Assert.Equal(
        [("Term", "3"), ("Values", "5,000 items [0, 1, 2, 3, 4, 5, …]")],
        MessageText.Fields(new Batch(3, [.. Enumerable.Range(0, 5000)])));

    [Fact]
    public void Label_Dictionary_PairsKeysWithValues() =>
        Assert.Equal("[\"paris\": 2]", MessageText.Label(new Dictionary<string, int> { ["paris"] = 2 }));

    [Fact]
    public void Label_OwnToString_IsUsed() => Assert.Equal("mine", MessageText.Label(new Custom(() => "mine")));

    [Fact]
    public void Label_ToStringThrows_NamesTheType() => Assert.Equal(
        "Custom (formatting it threw FormatException)",
        MessageText.Label(new Custom(() => throw new FormatException())));

    [Fact]
    public void Label_Cycle_Ends()
    {
        var link = new Link();
        link.Next = link;

        Assert.Equal("Link(Next: Link(Next: Link(Next: …)))", MessageText.Label(link));
    }

    private abstract record Rpc(int Term);

    private sealed record Batch(int Term, int[] Values) : Rpc(Term);

    private sealed record Custom(Func<string> Text)
    {
        public override string ToString() => Text();
    }

    private sealed class Link
    {
        public Link? Next { get; set; }
    }
}
