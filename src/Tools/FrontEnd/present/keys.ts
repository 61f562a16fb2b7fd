// The keyboard, and the remotes that act as one.
import type { Deck } from "./deck";

export interface Commands {
  toggleNotes(): void;
  openNotesWindow(): void;
  toggleFullScreen(): void;
  /** Hides the step or brings it back, and says whether that changed anything. */
  setBlank(isBlank: boolean): boolean;
  openSections(): void;
  /** Moves through the list of sections or picks one, and says whether the list is open. */
  steerSections(event: KeyboardEvent): boolean;
  leave(): void;
}

export const DIRECTIONS: Record<string, 1 | -1> = {
  PageDown: 1, ArrowRight: 1, ArrowDown: 1, " ": 1, Enter: 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1, Backspace: -1,
};

const SLIDER = "input[type=range]:enabled";

/** Returns the listener, which the window with the notes uses too. */
export function keyListener(deck: Deck, article: HTMLElement, commands: Commands): (event: KeyboardEvent) => void {
  const shortcuts: Record<string, () => void> = {
    home: () => deck.goTo(0),
    end: () => deck.goTo(deck.steps.length - 1),
    n: () => commands.toggleNotes(),
    w: () => commands.openNotesWindow(),
    f: () => commands.toggleFullScreen(),
    b: () => commands.setBlank(true),
    ".": () => commands.setBlank(true),
    s: () => commands.openSections(),
    "?": () => commands.openSections(),
    v: () => article.querySelector<HTMLElement>(".tally input:not(.offstage *)")?.focus(),
    escape: () => commands.leave(),
  };

  // A host or a remote that turns the steps with the arrow keys must not get stuck on a slider.
  let turnsWithArrows = false;

  return (event) => {
    const { key, shiftKey } = event;
    // A control's inputs are in its shadow root.
    const target = event.composedPath()[0] as HTMLElement;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    // A remote's "start the show" button sends F5, and a reload would discard the room's attack.
    if (key === "F5") {
      event.preventDefault();
      if (!document.fullscreenElement) commands.toggleFullScreen();
      return;
    }
    if (commands.steerSections(event) || target.closest("dialog")) return;
    if (target.closest("input, textarea, select, .cm-editor") || target.getRootNode() instanceof ShadowRoot) {
      if (!leaveField(event, target, article)) return;
      if (key === "Escape" && target.matches(SLIDER)) turnsWithArrows = true;
      if (!key.startsWith("Page")) return;
    }
    const activates = (key === " " || key === "Enter") && target.closest("a, button, summary");
    const direction = activates ? undefined : DIRECTIONS[key];
    const shortcut = shortcuts[key.toLowerCase()];
    if (!direction && !shortcut) return;
    event.preventDefault();
    const isArrow = key.startsWith("Arrow");
    if (isArrow && !shiftKey && !turnsWithArrows && moveSlider(article, key)) return;
    if (direction) turnsWithArrows = isArrow;
    // A held key would race past the answers, so all that it does is skip the rest of a diagram.
    if (event.repeat) {
      if (direction === 1 && deck.beat > 0 && !deck.isAtEnding && deck.step.blocks.at(-1)!.kind === "figure") deck.skip(1);
    } else if (commands.setBlank(false)) return;
    else if (!direction) shortcut?.();
    else if (shiftKey && isArrow) deck.skip(direction);
    else deck.move(shiftKey && key === " " ? -1 : direction);
  };
}

/** Moves the step's first slider, which then keeps the focus. Says whether there is one. */
function moveSlider(article: HTMLElement, key: string): boolean {
  const slider = [...article.querySelectorAll("control-panel")]
    .flatMap(({ shadowRoot }) => [...shadowRoot?.querySelectorAll<HTMLInputElement>(SLIDER) ?? []])
    .find((each) => each.checkVisibility());
  if (!slider) return false;
  slider.focus();
  slider.stepUp(key === "ArrowRight" || key === "ArrowUp" ? 1 : -1);
  slider.dispatchEvent(new Event("change"));
  return true;
}

/** A field keeps its keys, except those that hand control back to the remote. Says whether this is one of them. */
function leaveField(event: KeyboardEvent, field: HTMLElement, article: HTMLElement): boolean {
  const fields = [...field.closest(".tally")?.querySelectorAll("input") ?? []];
  const isRemote = event.key.startsWith("Page") && !field.closest(".cm-editor");
  if (event.key !== "Escape" && !isRemote && !(event.key === "Enter" && fields.length > 0)) return false;
  event.preventDefault();
  const next = event.key === "Enter" ? fields[fields.indexOf(field as HTMLInputElement) + 1] : undefined;
  (next ?? article).focus();
  return true;
}

/** A clicked button would keep the focus, and Space would then press it again instead of moving on. */
export function keepFocusOffButtons(article: HTMLElement): void {
  document.addEventListener("mousedown", (event) => {
    const target = event.target as Element;
    if (!target.closest("button, summary") || target.closest("dialog, .cm-editor")) return;
    event.preventDefault();
    article.focus({ preventScroll: true });
  });
}
