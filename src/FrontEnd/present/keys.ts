// The keyboard, and the remotes that act as one.
import type { Deck } from "./deck";

export interface Commands {
  toggleNote(): void;
  toggleFullScreen(): void;
  openSections(): void;
  leave(): void;
}

const DIRECTIONS: Record<string, 1 | -1> = {
  PageDown: 1, ArrowRight: 1, ArrowDown: 1, " ": 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1,
};

export function listenToKeys(deck: Deck, article: HTMLElement, commands: Commands): void {
  const shortcuts: Record<string, () => void> = {
    n: () => commands.toggleNote(),
    f: () => commands.toggleFullScreen(),
    s: () => commands.openSections(),
    v: () => article.querySelector<HTMLElement>(".tally input:not(.offstage *)")?.focus(),
    escape: () => commands.leave(),
  };

  document.addEventListener("keydown", (event) => {
    const target = event.target as HTMLElement;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || target.closest("dialog")) return;
    if (target.closest("input, textarea, select, .cm-editor")) return leaveField(event, target, article);
    const direction = event.key === " " && target.closest("button, summary") ? undefined : DIRECTIONS[event.key];
    const shortcut = shortcuts[event.key.toLowerCase()];
    if (direction || shortcut) event.preventDefault();
    // A held key would race past the answers, so all that it does is skip the rest of a diagram.
    if (event.repeat) {
      if (direction === 1 && deck.beat > 0 && deck.step.blocks.at(-1)!.kind === "figure") deck.skip(1);
    } else if (!direction) shortcut?.();
    else if (event.shiftKey) deck.skip(direction);
    else deck.move(direction);
  });
}

/** Keys in a field never navigate, but some of them hand control back to the remote. */
function leaveField(event: KeyboardEvent, field: HTMLElement, article: HTMLElement): void {
  const fields = [...field.closest(".tally")?.querySelectorAll("input") ?? []];
  const isLeaving = event.key === "Escape" || (fields.length > 0 && ["Enter", "PageDown", "PageUp"].includes(event.key));
  if (!isLeaving) return;
  event.preventDefault();
  const next = event.key === "Enter" ? fields[fields.indexOf(field as HTMLInputElement) + 1] : undefined;
  (next ?? article).focus();
}
