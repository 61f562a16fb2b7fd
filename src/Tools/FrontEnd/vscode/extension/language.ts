// Hover, signature help and diagnostics, from the same queries as the book's editor.
import * as vscode from "vscode";
import type { CellContext, CellDiagnostic, Queries, SymbolHelp } from "../../contract";
import { cellWith, codeCells, NOTEBOOK_TYPE, textOf } from "./cells";
import type { Sessions } from "./sessions";

const PAUSE_MS = 500;
export const SELECTOR = { language: "csharp", notebookType: NOTEBOOK_TYPE };
/** The queries don't restore packages, so they would report everything from one as unknown. */
const USES_PACKAGES = /^\s*(#r\s+"nuget:|#:package)/im;

type CaretQuery = "hover" | "signatures";

export function addLanguageFeatures(sessions: Sessions): vscode.Disposable {
  // A failure of the engine is reported when the reader runs a cell.
  const ask = async <Name extends CaretQuery>(
    name: Name, document: vscode.TextDocument, at: vscode.Position, token: vscode.CancellationToken,
  ): Promise<Queries[Name]["output"] | undefined> => {
    const cell = cellWith(document);
    return cell && await sessions.find(cell.notebook)?.engine
      .query(name, { ...contextOf(cell), position: document.offsetAt(at) }, token).catch(() => undefined);
  };

  return vscode.Disposable.from(
    vscode.languages.registerHoverProvider(SELECTOR, {
      async provideHover(document, at, token) {
        const help = await ask("hover", document, at, token);
        if (!help) return undefined;
        // appendText would make every space a non-breaking one, so that the summary couldn't wrap.
        const summary = (help.symbol.summary ?? "").replace(/[!-/:-@[-`{-~]/g, "\\$&");
        const text = new vscode.MarkdownString().appendCodeblock(help.symbol.signature, "csharp").appendMarkdown(summary);
        if (help.origin) text.appendMarkdown(`\n\n*${help.origin}*`);
        return new vscode.Hover(text, rangeIn(document, help));
      },
    }),
    vscode.languages.registerSignatureHelpProvider(SELECTOR, {
      async provideSignatureHelp(document, at, token) {
        const help = await ask("signatures", document, at, token);
        return help ? { signatures: help.overloads.map(toSignature), activeSignature: 0, activeParameter: 0 } : undefined;
      },
    }, "(", ","),
    addDiagnostics(sessions),
  );
}

function addDiagnostics(sessions: Sessions): vscode.Disposable {
  const problems = vscode.languages.createDiagnosticCollection("fundamentals");
  let timer: NodeJS.Timeout | undefined;

  // An edit can also fix the cells below it, so those that have underlines are checked again.
  const check = async (edited: vscode.NotebookCell): Promise<void> => {
    const marked = codeCells(edited.notebook).filter(({ index, document }) => index > edited.index && problems.get(document.uri)?.length);
    for (const cell of [edited, ...marked]) {
      const { document, document: { version } } = cell;
      const context = contextOf(cell);
      const isKnown = ![...context.above, context.code].some((code) => USES_PACKAGES.test(code));
      const found = isKnown ? await sessions.find(cell.notebook)?.engine.query("diagnose", context).catch(() => []) : [];
      if (document.version === version && !document.isClosed) problems.set(document.uri, found?.map((each) => toDiagnostic(document, each)));
    }
  };

  return vscode.Disposable.from(
    problems,
    vscode.workspace.onDidCloseTextDocument(({ uri }) => problems.delete(uri)),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      const cell = contentChanges.length > 0 && vscode.languages.match(SELECTOR, document) > 0 ? cellWith(document) : undefined;
      if (!cell) return;
      clearTimeout(timer);
      timer = setTimeout(() => void check(cell), PAUSE_MS);
    }),
  );
}

export function contextOf(cell: vscode.NotebookCell): CellContext {
  return { above: codeCells(cell.notebook).filter(({ index }) => index < cell.index).map(textOf), code: cell.document.getText() };
}

export function rangeIn(document: vscode.TextDocument, { from, to }: { from: number; to: number }): vscode.Range {
  return new vscode.Range(document.positionAt(from), document.positionAt(to));
}

function toSignature({ signature, summary, parameter }: SymbolHelp): vscode.SignatureInformation {
  const parameters = parameter ? [new vscode.ParameterInformation([parameter.from, parameter.to], parameter.summary ?? undefined)] : [];
  return { label: signature, documentation: summary ?? undefined, parameters };
}

function toDiagnostic(document: vscode.TextDocument, found: CellDiagnostic): vscode.Diagnostic {
  const severity = found.severity === "error" ? vscode.DiagnosticSeverity.Error : vscode.DiagnosticSeverity.Warning;
  return Object.assign(new vscode.Diagnostic(rangeIn(document, found), found.message, severity), { code: found.id });
}
