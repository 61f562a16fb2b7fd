// The presenter view: a chapter's core path as steps for a projector. page/presenting.ts loads it.
import { readBlocks } from "./blocks";
import { Deck } from "./deck";
import { restoreEdits } from "./edits";
import { Frame } from "./frame";
import { keepFocusOffButtons } from "./keys";
import { Memory } from "./memory";
import { Stage } from "./stage";
import { toSteps } from "./steps";

const root = document.documentElement;

function start(): void {
  // Otherwise book.js would turn to the next chapter on an arrow key.
  document.querySelector(".bar .steps")?.remove();
  const stage = new Stage();
  const { article } = stage;
  const memory = new Memory(() => sessionStorage, location.pathname);
  const steps = toSteps(readBlocks(article, memory), (blocks) => stage.fits(blocks), (blocks) => stage.wraps(blocks));
  const deck = new Deck(steps, stage, memory);
  const frame = new Frame(deck, article, memory);
  deck.onChange = () => frame.render();
  keepFocusOffButtons(article);
  for (const change of ["controlresult", "viewchange"]) article.addEventListener(change, () => stage.fit());
  article.addEventListener("cellresult", ({ target, detail }) => deck.showResult(target as Element, detail.isRequested));
  article.addEventListener("click", (event) => {
    const target = event.target as Element;
    const link = target.closest("a");
    if (link) follow(link, event, deck);
    if (!target.closest(".help-buttons > button, summary")) return;
    // A hint, a solution or folded code has made the step taller or shorter.
    requestAnimationFrame(() => {
      stage.fit();
      target.closest(".exercise-help, .cell")?.scrollIntoView({ block: "nearest" });
    });
  });
  void restoreEdits(memory).then(() => deck.resume());
}

/** A link to one of the steps turns to it, and any other opens in a new tab. */
function follow(link: HTMLAnchorElement, event: Event, deck: Deck): void {
  const href = link.getAttribute("href") ?? "";
  const target = href.startsWith("#") ? document.getElementById(href.slice(1)) : null;
  const index = deck.steps.findIndex(({ blocks }) =>
    blocks.some((block) => block.owner === target || block.elements().some((each) => each.contains(target))));
  if (index >= 0) {
    event.preventDefault();
    deck.goTo(index);
    return;
  }
  if (href.startsWith("#")) link.href = location.pathname + href;
  link.target = "_blank";
}

// The live cells have to read the page before it is rearranged.
if (root.dataset.ready) {
  start();
} else {
  new MutationObserver((_, observer) => {
    observer.disconnect();
    start();
  }).observe(root, { attributeFilter: ["data-ready"] });
}
