// Reads a notebook's cells as VS Code presents an .ipynb file.
import { join } from "node:path";
import * as vscode from "vscode";
import type { PredictionAnswer } from "../../contract";
import { pathWithin } from "../handover";
import { isError } from "./outputs";

export const NOTEBOOK_TYPE = "jupyter-notebook";
export const KERNEL_NAME = "fundamentals-csharp";
const POLYGLOT_KERNEL_NAME = ".net-csharp";

/** docs/writing-a-chapter.md describes these. */
interface Markers {
  jupyter?: { source_hidden?: boolean };
  tags?: string[];
  answer?: PredictionAnswer;
  guesses?: (string | number)[];
  minutes?: number;
  /** Written by `init` on the cells of an explanation: the ID of their game. */
  explains?: string;
  /** Written by Polyglot Notebooks, and by `init --polyglot`. */
  polyglot_notebook?: { kernelName?: string };
}

interface FileMetadata {
  kernelspec?: { name?: string };
  /** Written by `init`. `original` is the notebook's path within a new workspace, and `edition` its version. */
  course?: { version?: number; original?: string; edition?: string };
  mutations?: unknown;
  /** Comes from the template for lessons. */
  lesson?: { version?: number };
}

export const metadataOf = (notebook: vscode.NotebookDocument): FileMetadata =>
  (notebook.metadata.metadata as FileMetadata | undefined) ?? {};

export function isOurs(notebook: vscode.NotebookDocument): boolean {
  const { kernelspec, course } = metadataOf(notebook);
  const wasRunInPolyglot = course !== undefined && kernelspec?.name === POLYGLOT_KERNEL_NAME;
  return notebook.uri.scheme === "file" && (kernelspec?.name === KERNEL_NAME || wasRunInPolyglot);
}

/** Tells whether a notebook is a lesson as its author wrote it, rather than one that `init` has prepared. */
export function isOwnLesson(notebook: vscode.NotebookDocument): boolean {
  const { lesson, course } = metadataOf(notebook);
  return lesson !== undefined && course === undefined;
}

/** Tells whether a file is one of the clone's notebooks, where the starter leads to the reader's own copy instead. */
export function isLeftToStarter({ fsPath }: vscode.Uri): boolean {
  const starter = vscode.extensions.getExtension("fundamentals.start");
  if (!starter) return false;
  const clone = join(starter.extensionPath, "..", "..", "..");
  return pathWithin(join(clone, "notebooks"), fsPath) !== undefined;
}

export const isCode = (cell: vscode.NotebookCell): boolean => cell.kind === vscode.NotebookCellKind.Code;

export const codeCells = (notebook: vscode.NotebookDocument): vscode.NotebookCell[] => notebook.getCells().filter(isCode);

export const textOf = (cell: vscode.NotebookCell): string => cell.document.getText().replaceAll("\r\n", "\n");

export const markersOf = (cell: vscode.NotebookCell): Markers => (cell.metadata.metadata as Markers | undefined) ?? {};

export const hasResult = ({ outputs }: vscode.NotebookCell): boolean => outputs.length > 0 && !outputs.some(isError);

export const isInView = (editor: vscode.NotebookEditor, { index }: vscode.NotebookCell): boolean =>
  editor.visibleRanges.some(({ start, end }) => start <= index && index < end);

/** The cell's ID in the file. A new or pasted cell may not have one of its own yet. */
export function keyOf(cell: vscode.NotebookCell): string {
  const id = cell.metadata.id as string | undefined;
  const isUnique = id !== undefined && cell.notebook.getCells().find(({ metadata }) => metadata.id === id) === cell;
  return isUnique ? id : cell.document.uri.fragment;
}

export function headingsOf(cell: vscode.NotebookCell): string[] {
  return isCode(cell) ? [] : [...textOf(cell).matchAll(/^#+ (.*)/gm)].map(([, heading]) => heading!);
}

export function cellWith(document: vscode.TextDocument): vscode.NotebookCell | undefined {
  return vscode.workspace.notebookDocuments.flatMap(codeCells).find((cell) => cell.document === document);
}

/** Gets the ID that renderers know an output by. The API's types leave it out. */
export const idOf = (output: vscode.NotebookCellOutput): string => (output as unknown as { id: string }).id;

export const rangeOf = ({ index }: vscode.NotebookCell): { start: number; end: number } => ({ start: index, end: index + 1 });
