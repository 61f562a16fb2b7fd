// An open notebook's answers, and the warning when their file fails. answers.ts is tested without VS Code.
import * as vscode from "vscode";
import { type CellAnswer, readAnswers } from "./answers";

export type Answers = Record<string, CellAnswer>;

const warned = new Set<string>();

export const answersOf = ({ uri }: vscode.NotebookDocument): Answers => guarded(() => readAnswers(uri.fsPath)) ?? {};

/** Without its file the course still works, so the reader is told once. */
export function guarded<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    const message = `Your answers aren't being saved. ${(error as Error).message}`;
    if (!warned.has(message)) void vscode.window.showWarningMessage(message);
    warned.add(message);
    return undefined;
  }
}
