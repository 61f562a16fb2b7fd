// Underlines errors and warnings when the reader pauses. F8 goes to the next one.
import { diagnosticCount, forEachDiagnostic, nextDiagnostic, setDiagnostics } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { EditorView, keymap, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import type { Language } from "./language";

/** Also the time that a reader has to press Run without waiting for a check. */
const PAUSE_MS = 700;

export function diagnostics(language: Language): Extension {
  return [ViewPlugin.define((view) => new Checker(view, language)), keymap.of([{ key: "F8", run: goToNext }])];
}

export function clearDiagnostics(view: EditorView): void {
  if (diagnosticCount(view.state) > 0) view.dispatch(setDiagnostics(view.state, []));
}

/** Unlike CodeMirror's linter, this leaves an editor alone until it is focused or changed. */
class Checker {
  readonly #view: EditorView;
  readonly #language: Language;
  #timer: number | undefined;
  #version = 0;

  constructor(view: EditorView, language: Language) {
    this.#view = view;
    this.#language = language;
  }

  update({ docChanged, focusChanged }: ViewUpdate): void {
    if (!docChanged && !(focusChanged && this.#view.hasFocus)) return;
    this.#cancel();
    this.#timer = window.setTimeout(() => void this.#check(), PAUSE_MS);
  }

  destroy(): void {
    this.#cancel();
  }

  #cancel(): void {
    clearTimeout(this.#timer);
    this.#version++;
  }

  async #check(): Promise<void> {
    const [view, version] = [this.#view, this.#version];
    const found = await this.#language.diagnose(view.state.doc.toString());
    if (version !== this.#version) return;
    // Without an answer, the old underlines may be about code that has been fixed.
    if (!found?.length) return clearDiagnostics(view);
    view.dispatch(setDiagnostics(view.state, found.map(({ id, ...diagnostic }) => ({ ...diagnostic, source: id }))));
  }
}

function goToNext(view: EditorView): boolean {
  if (!nextDiagnostic(view)) return false;
  const { from } = view.state.selection.main;
  const messages: string[] = [];
  forEachDiagnostic(view.state, ({ message }, start) => { if (start === from) messages.push(message); });
  view.dispatch({ effects: EditorView.announce.of(messages.join(" ")) });
  return true;
}
