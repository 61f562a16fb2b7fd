// The language features that change a cell: Format Cell, and the quick fix for a missing using directive.
import * as vscode from "vscode";
import type { UsingFix } from "../contract";
import { cellWith } from "./cells";
import { contextOf, rangeIn, SELECTOR } from "./language";
import type { Sessions } from "./sessions";

/** The compiler's errors for an unknown name, type, generic type and member. */
const UNKNOWN_NAME_ERRORS = new Set<unknown>(["CS0103", "CS0246", "CS0308", "CS1061"]);

export function addFixes(sessions: Sessions): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.languages.registerDocumentFormattingEditProvider(SELECTOR, {
      async provideDocumentFormattingEdits(document, _options, token) {
        const edits = await sessions.find(cellWith(document)?.notebook)?.engine
          .query("format", { code: document.getText() }, token).catch(() => undefined);
        return edits?.map((edit) => vscode.TextEdit.replace(rangeIn(document, edit), edit.text));
      },
    }),
    vscode.languages.registerCodeActionsProvider(SELECTOR, {
      async provideCodeActions(document, _range, { diagnostics }, token) {
        const cell = cellWith(document);
        const error = diagnostics.find(({ code }) => UNKNOWN_NAME_ERRORS.has(code));
        if (!cell || !error) return undefined;
        const input = { ...contextOf(cell), position: document.offsetAt(error.range.start) };
        const fixes = await sessions.find(cell.notebook)?.engine
          .query("findUsings", input, token).catch(() => undefined);
        return fixes?.map((fix) => toAction(document, error, fix));
      },
    }, { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] }),
  );
}

function toAction(document: vscode.TextDocument, error: vscode.Diagnostic, fix: UsingFix): vscode.CodeAction {
  const action = new vscode.CodeAction(fix.directive, vscode.CodeActionKind.QuickFix);
  action.diagnostics = [error];
  action.edit = new vscode.WorkspaceEdit();
  action.edit.insert(document.uri, new vscode.Position(fix.line, 0), `${fix.directive}\n`);
  return action;
}
