using Fundamentals.Book.Search;

namespace Fundamentals.Book.Tests.Search;

public sealed class PageTextTests
{
    [Fact]
    public void Read_Chapter_IncludesFoldedTextWithItsOwnAnchor()
    {
        var entries = PageText.Read("a.html", """
            <title>A · Distributed Systems Fundamentals</title><nav>Contents</nav><main><article>
            <div class="prose"><h2 id="one">One <a class="anchor">#</a></h2><p id="p.1">R &lt; <b>N</b>s</p><p>More</p></div>
            <div class="cell" id="cell-1"><details><div class="code">Run();</div></details><form>Guess</form>
            <div class="outputs folded"><script>{}</script><table><tr><td>a</td><td>b</td></tr></table></div></div>
            <div class="folded"><div class="prose"><p id="p.2">Answer</p></div></div>
            <div class="prose"><h2 id="q">Q</h2><p id="term-quorum"><strong>quorum</strong>: Enough.</p></div>
            </article></main>
            """);

        Assert.Equal(
            [("section", "A", "One", "one"), ("term", "A", "quorum", "term-quorum")],
            entries.Select(entry => (entry.Kind, entry.PageTitle, entry.Title, entry.Anchor)));
        Assert.Equal(
            [
                new("p.1", "R < Ns"), new("p.1", "More"), new("cell-1.code", "Run();", IsCode: true),
                new("cell-1.output", "a b", IsCode: true), new Passage("p.2", "Answer"),
            ],
            entries[0].Passages);
    }

    [Fact]
    public void Read_SymptomsAndTerms_HaveTheirLinksRelativeToTheBook()
    {
        var entries = PageText.Read("docs/a.html", """
            <title>A</title><main><article><div class="prose">
            <div><table><thead><tr><th>Symptom</th><th>Cause</th><th>Read</th></tr></thead><tbody>
            <tr><td>Charged twice</td><td>A retry</td><td><a href="../01.html#loss">Loss</a></td></tr>
            </tbody></table></div>
            <p id="term-quorum"><strong>quorum</strong>: Enough. See <a href="b.html#majority">B</a>.</p>
            </div></article></main>
            """);

        Assert.Equal(
            [("term", "docs/b.html#majority"), ("symptom", "01.html#loss")],
            entries.Select(entry => (entry.Kind, Assert.Single(entry.Links))));
        Assert.Equal("Charged twice A retry", Assert.Single(entries[1].Passages).Text);
    }

    [Fact]
    public void Read_Verdicts_IncludesASearchButNotAnExercise()
    {
        var entries = PageText.Read("a.html", """
            <title>A</title><main><article><div class="prose"><h2 id="one">One</h2></div>
            <div class="cell" id="cell-1"><div class="outputs"><div role="status">No failure</div></div></div>
            <section class="exercise">
            <div class="cell" id="cell-2"><div class="outputs"><div role="status">Not solved yet</div></div></div>
            </section></article></main>
            """);

        Assert.Equal([new Passage("cell-1.output", "No failure", IsCode: true)], entries[0].Passages);
    }
}
