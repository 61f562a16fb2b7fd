// A cell's editor. The page loads this bundle when the reader first starts editing.
import { closeBrackets, closeBracketsKeymap, closeCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState, type Extension, Prec } from "@codemirror/state";
import { closeHoverTooltips, EditorView, keymap, lineNumbers, tooltips } from "@codemirror/view";
import { completion } from "./completion";
import { clearDiagnostics, diagnostics } from "./diagnostics";
import { highlighting } from "./highlighting";
import { hoverDocs } from "./hover";
import type { Language } from "./language";
import { closeSignatureHelp, signatureHelp } from "./signatures";

const KEYBOARD_HELP = "Control+Enter runs the cell. Control+Space suggests names, Control+I describes the name at the "
  + "cursor, Control+F finds text, and F8 goes to the next error. Tab indents. "
  + "To leave the editor, press Escape, then Tab.";
/** How long after Escape a Tab leaves the editor. The same as CodeMirror's default. */
const LEAVE_MS = 2000;
const POPUP_MARGIN_PX = 6;
/** Keeps the cursor clear of the header, and of the buttons that stick to the window under a challenge's node. */
const CURSOR_MARGIN_PX = { x: 5, y: 90 };

export interface EditorOptions {
  parent: Element;
  text: string;
  /** What a screen reader calls the editor. */
  label: string;
  /** Names that the page has highlighted, each as "typeName" or "method". */
  kinds: Map<string, string>;
  language: Language;
  changed: (text: string) => void;
}

export class CellEditor {
  readonly #view: EditorView;

  constructor({ parent, text, label, kinds, language, changed }: EditorOptions) {
    this.#view = new EditorView({
      parent,
      doc: text,
      extensions: [
        Prec.highest(keymap.of([{ key: "Escape", run: () => this.#escape() }])),
        completion(language), signatureHelp(language), hoverDocs(language), diagnostics(language),
        highlighting(kinds), textEditing(), finding(), tooltips({ tooltipSpace }),
        EditorView.editorAttributes.of({ translate: "no" }),
        EditorView.contentAttributes.of({
          "aria-label": label, "aria-description": KEYBOARD_HELP, spellcheck: "false", tabindex: "0",
        }),
        EditorView.updateListener.of(({ docChanged, state }) => { if (docChanged) changed(state.doc.toString()); }),
      ],
    });
  }

  /** Replaces the text as an ordinary change, so that Ctrl+Z brings back what was there. */
  setText(text: string): void {
    const { doc } = this.#view.state;
    if (doc.toString() !== text) this.#view.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
  }

  focus(): void {
    this.#view.focus();
  }

  moveCursor(at: number): void {
    this.#view.dispatch({ selection: { anchor: Math.min(at, this.#view.state.doc.length) } });
  }

  scrollToCursor(): void {
    this.#view.dispatch({ effects: EditorView.scrollIntoView(this.#view.state.selection.main.head, { y: "center" }) });
  }

  closePopups(): void {
    closeCompletion(this.#view);
    closeSignatureHelp(this.#view);
    this.#view.dispatch({ effects: closeHoverTooltips });
  }

  clearDiagnostics(): void {
    clearDiagnostics(this.#view);
  }

  destroy(): void {
    this.#view.destroy();
  }

  // One Escape does both, so that the way out of the editor doesn't depend on what is open.
  #escape(): boolean {
    this.closePopups();
    this.#view.setTabFocusMode(LEAVE_MS);
    return false;
  }
}

function textEditing(): Extension {
  return [
    lineNumbers(), history(), closeBrackets(), bracketMatching(), indentOnInput(),
    indentUnit.of("    "), EditorState.tabSize.of(4), EditorView.cursorScrollMargin.of(CURSOR_MARGIN_PX),
    keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
  ];
}

// The editor renders only the lines near the screen, so the browser's own search would miss the others.
function finding(): Extension {
  const keys = searchKeymap.filter(({ key }) => ["Mod-f", "Mod-g", "F3", "Escape"].includes(key ?? ""));
  return [
    search({ top: true, scrollToMatch: (range) => EditorView.scrollIntoView(range, { y: "center" }) }),
    keymap.of(keys),
  ];
}

function tooltipSpace(): { top: number; left: number; bottom: number; right: number } {
  const { clientWidth, clientHeight } = document.documentElement;
  const top = Math.max(0, document.querySelector(".bar")?.getBoundingClientRect().bottom ?? 0);
  return { top, left: POPUP_MARGIN_PX, bottom: clientHeight, right: clientWidth - POPUP_MARGIN_PX };
}
