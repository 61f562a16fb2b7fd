// Joins a "Change one thing" to the code that it names, where a game or another cell lies between the two.
import { button } from "../dom";
import type { LiveCell } from "./cell";
import type { Editors } from "./editors";
import type { Notebook } from "./notebook";

export function linkPromptsToCode(notebook: Notebook, editors: Editors): void {
  for (const prompt of document.querySelectorAll<HTMLElement>("article .prompt.change")) {
    const above = cellsOfSectionAbove(prompt, notebook);
    const cell = namedBy(prompt, above);
    if (!cell || cell === above.at(-1)) continue;
    repeatUnderCode(prompt, cell);
    prompt.append(" ", button("Go to the code", () => void goTo(cell, editors), { className: "to-code" }));
  }
}

const precedes = (first: Element, second: Element): boolean =>
  Boolean(first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING);

function cellsOfSectionAbove(prompt: Element, { cells }: Notebook): LiveCell[] {
  const headings = [...document.querySelectorAll("article .prose > :is(h1, h2, h3, h4)")];
  const heading = headings.findLast((each) => precedes(each, prompt));
  return cells.filter(({ root }) => precedes(root, prompt) && (!heading || precedes(heading, root)));
}

/** Goes by the prompt's first piece of code that exactly one visible cell has. */
function namedBy(prompt: Element, above: LiveCell[]): LiveCell | undefined {
  const wordsOf = (code: string): string => ` ${code.match(/\w+/g)?.join(" ")} `;
  const visible = above.filter(({ codeBlock }) => !codeBlock.closest(".hidden-input"));
  for (const { textContent: quote } of prompt.querySelectorAll("code")) {
    const [cell, other] = visible.filter(({ original }) => wordsOf(original).includes(wordsOf(quote)));
    if (!cell || other) continue;
    // Any other cell may only be calling a method that an earlier section declares.
    const isDesign = cell === above.at(-2) && cell.originalOutputs === "";
    const isBareName = /^\w+$/.test(quote);
    if (isDesign || !isBareName) return cell;
  }
  return undefined;
}

/** The copy waits until the reader starts to edit, and until no closed explanation or prediction hides the prompt. */
function repeatUnderCode(prompt: HTMLElement, cell: LiveCell): void {
  const copy = prompt.cloneNode(true) as HTMLElement;
  cell.codeBlock.addEventListener("focusin", () => {
    if (!copy.isConnected && prompt.checkVisibility()) cell.tools.after(copy);
  });
}

async function goTo(cell: LiveCell, editors: Editors): Promise<void> {
  await editors.open(cell, { focus: true });
  cell.root.scrollIntoView({ block: "start" });
}
