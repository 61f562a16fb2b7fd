// Suggests names while the reader types, and on Ctrl+Space.
import {
  acceptCompletion, autocompletion, closeCompletion, type Completion, type CompletionContext, completionKeymap,
  type CompletionResult, selectedCompletion,
} from "@codemirror/autocomplete";
import { type Extension, Prec } from "@codemirror/state";
import { type EditorView, keymap } from "@codemirror/view";
import type { Suggestions } from "../contract";
import type { Language } from "./language";
import { renderSymbol } from "./symbol-help";

const WORD = /[\p{L}\p{N}_]*$/u;

/** Breaks ties between equally good matches. */
const BOOST: Record<Suggestions["items"][number]["kind"], number> = {
  variable: 4, property: 3, constant: 3, keyword: 2, method: 1, parameter: 0, type: 0, namespace: -1,
};
const BOILERPLATE_BOOST = -2;

export function completion(language: Language): Extension {
  return [
    autocompletion({ override: [(context) => suggest(context, language)], defaultKeymap: false, icons: false }),
    Prec.high(keymap.of([
      { key: "Enter", run: acceptUnlessTyped },
      { key: "Tab", run: acceptCompletion },
      ...completionKeymap.filter(({ key }) => key !== "Enter" && key !== "Escape"),
    ])),
  ];
}

async function suggest(context: CompletionContext, language: Language): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(/(\.|[\p{L}_][\p{L}\p{N}_]*)$/u)) return null;
  const code = context.state.doc.toString();
  const found = await language.complete(code, context.pos);
  if (!found) return null;

  const describe = async ({ label }: Completion): Promise<Node | null> => {
    const accepted = `${code.slice(0, found.from)}${label} ${code.slice(context.pos)}`;
    const help = await language.hover(accepted, found.from);
    return help && renderSymbol(help.symbol);
  };
  const initial = code.slice(found.from, context.pos).slice(0, 1).toLowerCase();
  return {
    from: found.from,
    options: found.items.map(({ label, kind, isBoilerplate }) => ({
      label,
      detail: kind,
      boost: isBoilerplate ? BOILERPLATE_BOOST : BOOST[kind],
      ...kind !== "keyword" && { info: describe },
    })),
    validFor: (text) => WORD.exec(text)?.[0] === text && text.toLowerCase().startsWith(initial),
  };
}

/** After a finished word such as `else`, Enter should start a new line. */
function acceptUnlessTyped(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  const typed = WORD.exec(view.state.sliceDoc(view.state.doc.lineAt(head).from, head))?.[0];
  if (selectedCompletion(view.state)?.label !== typed) return acceptCompletion(view);
  closeCompletion(view);
  return false;
}
