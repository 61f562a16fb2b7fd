using System.Text.Json;
using System.Text.RegularExpressions;

namespace Chapters.Tests.Pages.Presenter;

/// <summary>Presents today's chapters and the tour at 1280 x 720 with nothing but Page Down.</summary>
[Collection(WrittenBook.Collection)]
[Trait("Runs", "InFull")]
public sealed partial class EveryStepTests(WrittenBook book)
{
    private const string Walk = """
        async () => {
          const [root, article] = [document.documentElement, document.querySelector("article")];
          const all = (selector) => [...article.querySelectorAll(selector)];
          const visible = (selector) => all(selector).filter((each) => each.checkVisibility());
          const follows = (first, second) => first.compareDocumentPosition(second) === Node.DOCUMENT_POSITION_FOLLOWING;
          const end = article.querySelector("#going-deeper, .closing");
          const content = all(".prose :is(h1, h2, h3, h4, p, li, tr, pre), .cell > :is(.code, details), .outputs > *")
            .filter((each) => follows(each, end) && !each.closest(".exercise .outputs, .prose details > *, .poll")
              && !each.matches(":has(> .editor-only:only-child)"));
          const isHelper = (each) => each.matches('[data-key="setup"] > *, .cell:not(:has(> .outputs > *)) > details');
          const unseen = new Set(content.filter((each) => !isHelper(each)));
          const answers = all(".prose > details[open]");
          const isEssential = (each) => each.matches(".change, .rule p") || /^Fallacy:/.test(each.textContent);
          const games = all(".cell:has(control-panel)").filter((each) => follows(each, end));
          const explanationOf = (game) => content.filter((each) =>
            each.closest("[data-explains]")?.dataset.explains === game.dataset.key);
          const openings = games.flatMap((game) => explanationOf(game).slice(0, 1));
          const unshown = new Set([...content.filter(isEssential), ...answers, ...openings]);
          const press = (key) =>
            article.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
          const readNotes = () => {
            press("n");
            const texts = [...document.querySelectorAll(".host-note :is(p, li)")].map((each) => each.textContent);
            press("n");
            return content.filter((each) => each.matches("p, li") && texts.includes(each.textContent));
          };
          const unvoted = all(".poll");
          const problems = [];
          const [polls, scrolling, moments] = [unvoted.length, new Set(), new Set()];

          press("s");
          const dialog = document.querySelector("dialog.sections");
          const titles = [...dialog.querySelectorAll("li")].map((each) => each.textContent);
          if (new Set(titles).size < titles.length) problems.push("the list of sections has one twice");
          if (dialog.scrollHeight > dialog.clientHeight + 1) problems.push("the list of sections hides its buttons");
          dialog.close();

          for (;;) {
            const place = root.dataset.step;
            const report = (problem) => problems.push(`step ${place} ${problem}`);
            const shown = content.filter((each) => each.checkVisibility());
            const noted = place.endsWith(".0") ? readNotes() : [];
            [...shown, ...noted].forEach((each) => unseen.delete(each));
            const isNewPrompt = visible(".change").some((each) => unshown.has(each));
            const spoilers = games.flatMap(explanationOf);
            if ([...shown, ...noted].some((each) => spoilers.includes(each))) report("explains an unplayed game");
            if (games[0]?.querySelector("control-panel").checkVisibility()) games.shift();
            if (isNewPrompt && visible(".prose > details > p").length) report("answers its own prompt");
            [...shown, ...visible("details")].forEach((each) => unshown.delete(each));
            if (visible(".timer").length && !visible(".exercise .prose > :is(p, ul), .change").length) report("times no task");
            if (visible(".out-html diagram-view, .report .run-log").length) report("buries a diagram in a report");
            const [poll] = unvoted;
            if (poll && [...shown, ...noted].some((each) => follows(poll, each))) report("shows what follows an open vote");
            const isPrediction = poll?.checkVisibility() && poll.matches(".cell > *");
            if (isPrediction && !visible(".predict").length) report("has a vote without its prompt");
            const isSmall = (code) => parseFloat(getComputedStyle(code).fontSize) < 18;
            if (isPrediction && visible(".code pre").some(isSmall)) report("has a vote on code under 18 px");
            if (poll?.checkVisibility() && poll.querySelector(".right, .instruction strong")) report("marks the answer");
            if (poll?.checkVisibility() && poll.dataset.phase === "revote") unvoted.shift();
            if (visible(".hint, .solution").length || document.querySelector(".host-note").textContent) report("shows help");
            if (visible(".chart:not([data-drawn])").length) report("has an undrawn chart");
            if (visible("g.plot").some((data) => data.getCTM().a !== 1)) report("scales a chart's data, but not its axes");
            if (visible(".moment").length) moments.add(place);
            const boxes = [article, ...visible("pre, .prose .scroll, .out-html")];
            if (boxes.some((box) => box.scrollWidth > box.clientWidth + 1)) report("is too wide");
            if (article.scrollHeight > article.clientHeight + 1) {
              // A listing comes back for its "Change one thing", and counts once.
              const [tall] = visible(".code, .outputs");
              if (tall) scrolling.add(tall.closest(".cell").dataset.key);
              else report("has text that scrolls");
              if (isPrediction || visible("control-panel").length) report("has a vote or control that scrolls");
            }

            const [step, steps] = document.querySelector(".counter").textContent.split(" / ").map(Number);
            if (step === steps) {
              for (const each of unseen) problems.push(`no step or note has ${each.outerHTML.slice(0, 100)}`);
              for (const each of unshown) problems.push(`no step has ${each.outerHTML.slice(0, 100)}`);
              const numbered = all(".diagram img").filter((each) => follows(each, end) && !each.closest(".exercise, control-panel"))
                .flatMap(({ alt }) => alt.match(/^\(\d+\) /gm) ?? []);
              if (moments.size !== numbered.length) problems.push(`${moments.size} of ${numbered.length} moments are shown`);
              return { steps, polls: polls - unvoted.length, scrolling: [...scrolling], problems };
            }
            do {
              press("PageDown");
              const top = article.scrollTop;
              while (root.dataset.step === place && article.scrollTop === top) await new Promise((go) => setTimeout(go));
            } while (root.dataset.step === place);
          }
        }
        """;

    [Theory]
    [MemberData(nameof(Rotation.Chapters), MemberType = typeof(Rotation))]
    public async Task Steps_OfAChapter_FitAndShowTheCorePathWithoutGivingAnswersAway(string chapter)
    {
        var page = Path.ChangeExtension(chapter, "html");
        var open = await book.OpenAsync("index.html");
        await open.GoAsync($"{book.Address(page)}?present");
        await open.AtAsync("1.0");

        var walk = await open.Page.EvaluateAsync<JsonElement>(Walk)
            .WaitAsync(TimeSpan.FromMilliseconds(OpenPage.Patience), TestContext.Current.CancellationToken);

        TestContext.Current.TestOutputHelper!.WriteLine($"{chapter}: {walk}");
        var html = await File.ReadAllTextAsync(Path.Combine(book.Folder, page), TestContext.Current.CancellationToken);
        Assert.Equal("[]", walk.GetProperty("problems").ToString());
        Assert.Equal(Asked().Count(html.Split("id=\"going-deeper\"")[0]), walk.GetProperty("polls").GetInt32());
        Assert.InRange(walk.GetProperty("steps").GetInt32(), 20, chapter == Book.Tour ? 80 : 55);
        Assert.InRange(walk.GetProperty("scrolling").GetArrayLength(), 0, 2);
        Assert.Empty(open.Problems);
    }

    [GeneratedRegex("<form class=\"guess\"| data-question=", RegexOptions.NonBacktracking)]
    private static partial Regex Asked();
}
