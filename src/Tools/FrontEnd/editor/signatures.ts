// Shows a call's parameters while the reader types its arguments, and on Ctrl+Shift+Space.
import { type Extension, StateEffect, StateField } from "@codemirror/state";
import { EditorView, keymap, showTooltip, type Tooltip, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import type { SignatureHelp } from "../contract";
import { button, element } from "../dom";
import type { Language } from "./language";
import { renderSymbol, speakSymbol } from "./symbol-help";

const DELAY_MS = 120;

interface Shown extends SignatureHelp {
  index: number;
  /** The overload that the reader picked, which stays selected while they type. */
  picked?: string | undefined;
}

/** "pending" lasts from a request until its answer, so that Escape can cancel a popup that isn't open yet. */
type HelpState = Shown | "pending" | null;

const setHelp = StateEffect.define<HelpState>();

const helpField = StateField.define<HelpState>({
  create: () => null,
  update(help, transaction) {
    for (const effect of transaction.effects) if (effect.is(setHelp)) return effect.value;
    if (!transaction.docChanged) return help;
    if (isShown(help)) return { ...help, from: transaction.changes.mapPos(help.from) };
    let startsArgument = false;
    transaction.changes.iterChanges((_fromA, _toA, _fromB, _toB, text) => {
      startsArgument ||= /^(\(\)?|,)$/.test(text.toString());
    });
    return startsArgument && transaction.isUserEvent("input.type") ? "pending" : help;
  },
  provide: (field) => showTooltip.from(field, (help) => isShown(help) ? tooltipOf(help) : null),
});

export function signatureHelp(language: Language): Extension {
  return [
    helpField,
    ViewPlugin.define((view) => new Refresher(view, language)),
    EditorView.domEventHandlers({ blur: (_, view) => closeSignatureHelp(view) }),
    keymap.of([
      { key: "Ctrl-Shift-Space", run: (view) => { view.dispatch({ effects: setHelp.of("pending") }); return true; } },
      { key: "Alt-ArrowDown", run: (view) => cycle(view, 1) },
      { key: "Alt-ArrowUp", run: (view) => cycle(view, -1) },
    ]),
  ];
}

export function closeSignatureHelp(view: EditorView): void {
  if (view.state.field(helpField)) view.dispatch({ effects: setHelp.of(null) });
}

/** Asks again whenever the cursor moves while help is wanted. It ends when the cursor leaves the call. */
class Refresher {
  readonly #view: EditorView;
  readonly #language: Language;
  #timer: number | undefined;
  #version = 0;

  constructor(view: EditorView, language: Language) {
    this.#view = view;
    this.#language = language;
  }

  update({ state, startState, docChanged, selectionSet }: ViewUpdate): void {
    const help = state.field(helpField);
    const wasRequested = help === "pending" && startState.field(helpField) !== help;
    if (help && !wasRequested && !docChanged && !selectionSet) return;
    this.#cancel();
    if (help) this.#timer = window.setTimeout(() => void this.#refresh(), DELAY_MS);
  }

  destroy(): void {
    this.#cancel();
  }

  #cancel(): void {
    clearTimeout(this.#timer);
    this.#version++;
  }

  async #refresh(): Promise<void> {
    const [view, version] = [this.#view, this.#version];
    const found = await this.#language.signatures(view.state.doc.toString(), view.state.selection.main.head);
    if (version !== this.#version) return;
    if (!found) return closeSignatureHelp(view);
    const before = view.state.field(helpField);
    const picked = isShown(before) && before.from === found.from ? before.picked : undefined;
    const index = Math.max(0, found.overloads.findIndex(({ signature }) => signature === picked));
    show(view, { ...found, index, picked });
  }
}

function isShown(help: HelpState): help is Shown {
  return help !== null && help !== "pending";
}

function show(view: EditorView, help: Shown): void {
  const speak = ({ overloads, index }: Shown): string => speakSymbol(overloads[index]!);
  const before = view.state.field(helpField);
  const announcements = isShown(before) && speak(before) === speak(help) ? [] : [EditorView.announce.of(speak(help))];
  view.dispatch({ effects: [setHelp.of(help), ...announcements] });
}

function cycle(view: EditorView, step: number): boolean {
  const help = view.state.field(helpField);
  if (!isShown(help)) return false;
  const index = (help.index + step + help.overloads.length) % help.overloads.length;
  show(view, { ...help, index, picked: help.overloads[index]!.signature });
  return true;
}

function tooltipOf({ from, overloads, index }: Shown): Tooltip {
  return {
    pos: from,
    above: true,
    create(view) {
      const dom = renderSymbol(overloads[index]!);
      dom.classList.add("signature-help");
      // A click must not take the focus from the editor, which would close the popup.
      dom.addEventListener("mousedown", (event) => event.preventDefault());
      if (overloads.length > 1) {
        dom.prepend(element("span", { className: "overloads" },
          button("‹", () => cycle(view, -1), { tabIndex: -1, ariaLabel: "Previous overload", title: "Alt+Up" }),
          `${index + 1} of ${overloads.length}`,
          button("›", () => cycle(view, 1), { tabIndex: -1, ariaLabel: "Next overload", title: "Alt+Down" })));
      }
      return { dom };
    },
  };
}
