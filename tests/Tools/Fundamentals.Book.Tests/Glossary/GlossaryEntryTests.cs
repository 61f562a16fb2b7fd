using Fundamentals.Book.Glossary;

namespace Fundamentals.Book.Tests.Glossary;

public sealed class GlossaryEntryTests
{
    [Fact]
    public void ReadAll_Glossary_SplitsEachEntryAndSkipsOtherText()
    {
        var entries = GlossaryEntry.ReadAll("""
            # Glossary

            **Note** that this is no entry.

            **oral messages** (also OM(m), OM): Uses `m` rounds: many. See [chapter 09](../09-b.ipynb#x) and [lab 1](labs/1-a.ipynb).

            **yield**: A fraction. See [challenge 2](challenges/2-c.ipynb#y).
            """);

        Assert.Equal(
            ["oral messages | OM(m);OM | Uses m rounds: many. | 09-b;1-a", "yield |  | A fraction. | 2-c"],
            entries.Select(e =>
                $"{e.Term} | {string.Join(';', e.Aliases)} | {e.Definition} | {string.Join(';', e.Notebooks)}"));
    }
}
