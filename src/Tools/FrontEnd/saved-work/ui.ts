// What the saved-work features of both bundles share.
import type { PredictionAnswer, ReviewData, WorkData } from "../contract";
import { type Content, element, required } from "../dom";
import type { Edit } from "./data/model";

export function readJson<Value>(id: string): Value | undefined {
  const script = document.querySelector(`script#${id}`);
  return script ? JSON.parse(script.textContent) as Value : undefined;
}

/** Undefined on pages that aren't notebooks. */
export function readWorkData(): WorkData | undefined {
  return readJson("work-data");
}

/** Undefined except on the review's page and the front page of a book that has one. */
export function readReviewData(): ReviewData | undefined {
  return readJson("review-data");
}

/** Lists each prediction's question by its cell's key. Call it before any is answered, which removes its form. */
export function readQuestions(): Map<string, string | undefined> {
  const forms = [...document.querySelectorAll<HTMLElement>(".cell[data-key] > form.guess")];
  return new Map(forms.map((form) => {
    const answer = JSON.parse(form.dataset.answer ?? "{}") as PredictionAnswer;
    return [form.parentElement!.dataset.key!, answer.question];
  }));
}

export function count(amount: number, singular: string, plural = `${singular}s`): string {
  return `${amount} ${amount === 1 ? singular : plural}`;
}

export function codeBlock(code: string): HTMLElement {
  return element("pre", { className: "saved-code" }, code);
}

/** An edit's code, and the book's code that it started from if that is known and differs from `current`. */
export function editView({ code, base }: Edit, current = ""): HTMLElement[] {
  if (!base?.code || base.code === current) return [codeBlock(code)];
  const summary = element("summary", {}, "The book's code that this version started from");
  return [codeBlock(code), element("details", {}, summary, codeBlock(base.code))];
}

export function actions(...buttons: Content[]): HTMLElement {
  return element("div", { className: "work-actions" }, ...buttons);
}

/**
 * Listens to a button that removes or replaces work. A double click runs the action once, even if its second click
 * lands on another such button that has taken the first one's place.
 */
export function onSingleClick(target: HTMLButtonElement, action: () => void): void {
  let isPageBehind = false;
  target.addEventListener("click", ({ detail: clicks }) => {
    if (clicks > 1 || isPageBehind || !target.isConnected) return;
    isPageBehind = true;
    try {
      action();
    } finally {
      // The store's listeners update the page just before this.
      queueMicrotask(() => { isPageBehind = false; });
    }
  });
}

export function workButton(
  label: string,
  action: () => void,
  properties: Partial<HTMLButtonElement> = {},
): HTMLButtonElement {
  const created = element("button", { type: "button", ...properties }, label);
  onSingleClick(created, action);
  return created;
}

export function confirmedButton(label: string, question: string, action: () => void): HTMLButtonElement {
  return workButton(label, () => { if (confirm(question)) action(); });
}

/** Replaces an element's content only if `state` has changed, so that focus and selection survive other changes. */
export function renderIfChanged(target: HTMLElement, state: unknown, render: () => Content[]): void {
  const json = JSON.stringify(state);
  if (rendered.get(target) === json) return;
  rendered.set(target, json);
  target.replaceChildren(...render());
  target.hidden = !target.hasChildNodes();
}

const rendered = new WeakMap<HTMLElement, string>();

/** Adds a hidden panel above the page's text. */
export function addTopPanel(name: string): HTMLElement {
  const panel = element("div", { className: `work-panel ${name}`, hidden: true, tabIndex: -1 });
  required(document, "main").prepend(panel);
  return panel;
}

/** Adds a hidden notice that stays at the bottom of the window. */
export function addNotice(name: string): HTMLElement {
  const tray = document.querySelector(".work-notices") ?? addTray();
  return tray.appendChild(element("div", { className: `work-panel ${name}`, role: "alert", hidden: true }));
}

function addTray(): HTMLElement {
  const tray = required(document, "main").appendChild(element("div", { className: "work-notices" }));
  new MutationObserver(() => {
    document.documentElement.classList.toggle("has-notice", tray.querySelector(":scope > :not([hidden])") !== null);
  }).observe(tray, { subtree: true, childList: true, attributeFilter: ["hidden"] });
  return tray;
}

export function saveFile(name: string, type: string, content: string): void {
  const href = URL.createObjectURL(new Blob([content], { type }));
  element("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}
