// Polyglot Notebooks gives every code cell a language of its own, and keeps the real one in the cell's metadata.
import * as vscode from "vscode";
import { codeCells, markersOf } from "./cells";

export const POLYGLOT_LANGUAGE = "polyglot-notebook";

// Without Polyglot, VS Code doesn't know its language, and can report the cell as plain text.
function isPolyglots(cell: vscode.NotebookCell): boolean {
  const { languageId } = cell.document;
  const isUnknown = languageId === "plaintext" && markersOf(cell).polyglot_notebook !== undefined;
  return languageId === POLYGLOT_LANGUAGE || isUnknown;
}

const languageOf = (cell: vscode.NotebookCell): string => markersOf(cell).polyglot_notebook?.kernelName ?? "csharp";

/** Lists the C# cells that still have Polyglot's language. */
export const polyglotCSharpCells = (notebook: vscode.NotebookDocument): vscode.NotebookCell[] =>
  codeCells(notebook).filter((cell) => isPolyglots(cell) && languageOf(cell) === "csharp");

export function warnOfOtherLanguages(cells: vscode.NotebookCell[]): void {
  const others = new Set(cells.filter(isPolyglots).map(languageOf));
  if (others.size === 0) return;
  void vscode.window.showWarningMessage(`This kernel runs only C#, so it skipped the cells in ${[...others].join(", ")}.`);
}
