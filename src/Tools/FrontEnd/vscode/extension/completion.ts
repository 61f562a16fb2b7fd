// Suggests names, each with its signature and summary.
import * as vscode from "vscode";
import type { CaretContext, Suggestions, SymbolHelp } from "../../contract";
import { cellWith } from "./cells";
import { contextOf, SELECTOR } from "./language";
import type { Session, Sessions } from "./sessions";

type Suggestion = Suggestions["items"][number];

const Kind = vscode.CompletionItemKind;
const KINDS: Record<Suggestion["kind"], vscode.CompletionItemKind> = {
  variable: Kind.Variable, parameter: Kind.Variable, constant: Kind.Constant, property: Kind.Property,
  method: Kind.Method, type: Kind.Class, namespace: Kind.Module, keyword: Kind.Keyword,
};

/** Where a list was asked for. `from` is the start of the word being typed. */
interface Origin {
  session: Session;
  caret: CaretContext;
  from: number;
}

class Item extends vscode.CompletionItem {
  constructor(readonly suggestion: Suggestion, readonly origin: Origin) {
    const { label, kind, isBoilerplate, parameters, symbol } = suggestion;
    // VS Code hides the pane with the details at first, so the row itself has to say enough.
    super({ label, detail: parameters, description: symbol?.summary ?? undefined }, KINDS[kind]);
    this.sortText = `${Number(isBoilerplate ?? false)}${label}`;
    this.describe(symbol);
  }

  describe(symbol: SymbolHelp | undefined): void {
    this.detail = symbol?.signature;
    this.documentation = symbol?.summary ?? undefined;
  }
}

export function addCompletion(sessions: Sessions): vscode.Disposable {
  const provider: vscode.CompletionItemProvider<Item> = {
    async provideCompletionItems(document, at, token) {
      const cell = cellWith(document);
      const session = sessions.find(cell?.notebook);
      if (!cell || !session) return undefined;
      const caret = { ...contextOf(cell), position: document.offsetAt(at) };
      const found = await session.engine.query("complete", { ...caret, withHelp: true }, token).catch(() => undefined);
      return found?.items.map((suggestion) => new Item(suggestion, { session, caret, from: found.from }));
    },

    // Names from .NET and from cells come without help, so this asks what a hover would show once one is accepted.
    async resolveCompletionItem(item, token) {
      const { label, kind, symbol } = item.suggestion;
      if (symbol || kind === "keyword") return item;
      const { session, caret, from } = item.origin;
      const code = `${caret.code.slice(0, from)}${label} ${caret.code.slice(caret.position)}`;
      const accepted = { ...caret, code, position: from };
      const help = await session.engine.query("hover", accepted, token).catch(() => undefined);
      item.describe(help?.symbol);
      return item;
    },
  };
  return vscode.languages.registerCompletionItemProvider(SELECTOR, provider, ".");
}
