// Operates a text cell's buttons and folds for the extension's quick pick, and keeps a screen reader informed.
import { element } from "../../dom";
import type { Menu } from "../contract";

/** The manifest binds this to the command. */
const SHORTCUT = navigator.userAgent.includes("Macintosh") ? "Cmd+Option+A" : "Alt+A";
const CONTROLS = "button, summary, .solution a";
const HIDDEN_AT_FIRST = ".feedback, .hint, .solution, details > :not(summary)";

export const usesScreenReader = (): boolean => document.body.classList.contains("vscode-using-screen-reader");

/** Returns undefined if the text has nothing to operate. */
export function menuOf(text: HTMLElement): Menu | undefined {
  const labels = [...controlsOf(text).keys()];
  if (labels.length === 0) return undefined;
  const prompt = text.querySelector(".predict:has(button), .question > p") ?? text.querySelector(".change, h3");
  const words = [...prompt?.childNodes ?? []].filter((node) => !(node instanceof HTMLDivElement));
  return { key: text.dataset.key!, title: words.map((node) => node.textContent).join(""), labels };
}

/** Clicks a control, and returns what has appeared. */
export function press(text: HTMLElement, label: string): HTMLElement[] {
  const control = controlsOf(text).get(label);
  if (!control) return [];
  const before = displayed(text, HIDDEN_AT_FIRST);
  // A question would focus its feedback, and then the arrow keys would no longer move between cells.
  text.inert = true;
  control.click();
  text.inert = false;
  // The right option reveals the others' feedback too.
  if (control.matches(".option")) return displayed(control.parentElement!, ".feedback");
  return displayed(text, HIDDEN_AT_FIRST).filter((part) => !before.includes(part));
}

/** Names the key beside each group of controls. The styles draw it, which keeps it out of labels and copied text. */
export function showShortcut(text: HTMLElement): void {
  for (const group of text.querySelectorAll<HTMLElement>(".help-buttons, .question > .options, summary")) {
    group.dataset.shortcut = SHORTCUT;
  }
}

/**
 * VS Code describes a cell to a screen reader with one early copy of its container's `outerHTML`, folds and all.
 * An explanation stays in that copy, because it couldn't be added once its cell has run.
 */
export function keepAnswersUnspoken(container: HTMLElement): void {
  const describe = (): string => {
    const copy = container.cloneNode(true) as HTMLElement;
    for (const summary of copy.querySelectorAll("summary")) {
      if (!["Answer", "Hint"].includes(summary.textContent)) continue;
      summary.parentElement!.replaceWith(element("p", {}, `${summary.textContent}: press ${SHORTCUT}.`));
    }
    return copy.outerHTML;
  };
  Object.defineProperty(container, "outerHTML", { get: describe, configurable: true });
}

function controlsOf(text: HTMLElement): Map<string, HTMLElement> {
  const controls = new Map<string, HTMLElement>();
  for (const control of displayed(text, CONTROLS)) {
    const label = labelOf(control);
    controls.set(controls.has(label) ? `${label} (${controls.size + 1})` : label, control);
  }
  return controls;
}

function labelOf({ textContent, parentElement }: HTMLElement): string {
  if (!(parentElement instanceof HTMLDetailsElement)) return textContent.trim();
  return `${parentElement.open ? "Hide" : "Show"}: ${textContent.trim()}`;
}

function displayed(parent: HTMLElement, selector: string): HTMLElement[] {
  return [...parent.querySelectorAll<HTMLElement>(selector)].filter((each) => each.checkVisibility());
}
