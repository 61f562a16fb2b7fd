// Keeps the original of each chapter that the reader works in, because an upgrade replaces the extension's copy.
import { copyFileSync, existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type * as vscode from "vscode";
import { metadataOf } from "./cells";
import { isEarlierVersion } from "./earlier-version";
import { fileOf, originalOf } from "./workspace";

const pathOf = (edition: string): string =>
  fileOf(`.fundamentals/editions/${encodeURIComponent(edition)}.ipynb`).fsPath;

export function keepEdition(notebook: vscode.NotebookDocument, context: vscode.ExtensionContext): void {
  const original = originalOf(context, notebook);
  if (!original || isEarlierVersion(notebook, original)) return;
  const path = pathOf(original.edition);
  if (existsSync(path)) return;
  mkdirSync(dirname(path), { recursive: true });
  copyFileSync(context.asAbsolutePath(`originals/${original.path}`), path);
}

/** Finds the full path of the very file that a notebook started as, which is never one from another edition. */
export function findEdition(notebook: vscode.NotebookDocument, context: vscode.ExtensionContext): string | undefined {
  const original = originalOf(context, notebook);
  if (original && !isEarlierVersion(notebook, original)) return context.asAbsolutePath(`originals/${original.path}`);
  const edition = metadataOf(notebook).course?.edition;
  return edition !== undefined && existsSync(pathOf(edition)) ? pathOf(edition) : undefined;
}
