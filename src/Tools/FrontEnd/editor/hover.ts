// Describes the name under the pointer, or at the cursor on Ctrl+I.
import { forEachDiagnostic } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { activateHover, closeHoverTooltips, EditorView, hoverTooltip, keymap, type Tooltip } from "@codemirror/view";
import type { HoverHelp } from "../contract";
import { element } from "../dom";
import type { Language } from "./language";
import { renderSymbol, speakSymbol } from "./symbol-help";

export function hoverDocs(language: Language): Extension {
  /** Set while the keyboard opens the tooltip. It asks first, because any update cancels a pending hover. */
  let answered: HoverHelp | null | undefined;

  async function ask({ state }: EditorView, position: number): Promise<HoverHelp | null> {
    return state.wordAt(position) && await language.hover(state.doc.toString(), position);
  }

  async function describeAtCursor(view: EditorView): Promise<void> {
    const { doc, selection: { main: { head } } } = view.state;
    const help = await ask(view, head);
    if (view.state.doc !== doc || view.state.selection.main.head !== head || !view.hasFocus) return;
    announce(view, head, help);
    answered = help;
    activateHover(view, head, view.state.wordAt(head)?.to === head ? -1 : 1, {
      until: ({ docChanged, selection }) => docChanged || selection !== undefined,
    });
    answered = undefined;
  }

  return [
    hoverTooltip(
      (view, position) => answered === undefined ? ask(view, position).then(tooltipOf) : tooltipOf(answered),
      { hideOnChange: true }),
    keymap.of([{ key: "Mod-i", run: (view) => { void describeAtCursor(view); return true; } }]),
    EditorView.domEventHandlers({ blur: (_, view) => view.dispatch({ effects: closeHoverTooltips }) }),
  ];
}

function tooltipOf(help: HoverHelp | null): Tooltip | null {
  return help && { pos: help.from, end: help.to, above: true, create: () => ({ dom: renderHover(help) }) };
}

function renderHover({ symbol, origin }: HoverHelp): HTMLElement {
  const tooltip = renderSymbol(symbol);
  if (origin) tooltip.append(element("p", {}, element("em", {}, origin)));
  return tooltip;
}

function announce(view: EditorView, position: number, help: HoverHelp | null): void {
  const texts = help ? [speakSymbol(help.symbol)] : [];
  forEachDiagnostic(view.state, ({ message }, from, to) => {
    if (from <= position && position <= to) texts.push(message);
  });
  view.dispatch({ effects: EditorView.announce.of(texts.join(" ") || "No description.") });
}
