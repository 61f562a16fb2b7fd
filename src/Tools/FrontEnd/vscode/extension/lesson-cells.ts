// Set Up This Cell: asks an author for a cell's markers, so that nobody has to edit its metadata as JSON.
import { randomUUID } from "node:crypto";
import * as vscode from "vscode";
import { isCode, isOurs, keyOf, markersOf } from "./cells";

type Metadata = Record<string, unknown> & { tags?: string[] };
/** Resolves to undefined if the author cancels. */
type Change = (metadata: Metadata) => Metadata | Promise<Metadata | undefined>;

const MARKER_TAGS = ["exercise", "explanation", "hide-input"];
const MARKER_KEYS = ["guesses", "answer", "minutes", "jupyter"];
/** A question is marked by its cell's ID instead. */
const QUESTION = "Question: give its options buttons";

const FOR_CODE: Record<string, Change> = {
  "Prediction: set its choices and answer": askForPrediction,
  "Exercise: set its minutes": askForMinutes,
  "Fold its code": (metadata) => ({ ...withTag(metadata, "hide-input"), jupyter: { source_hidden: true } }),
};
const FOR_TEXT: Record<string, Change> = { [QUESTION]: (metadata) => metadata };
const FOR_ALL: Record<string, Change> = {
  "Explanation: hide it until the round is won": (metadata) => withTag(metadata, "explanation"),
  "Make it an ordinary cell": withoutMarkers,
};

export function addCellSetup(): vscode.Disposable {
  return vscode.commands.registerCommand("fundamentals.setUpCell", async (clicked?: vscode.NotebookCell) => {
    const editor = vscode.window.activeNotebookEditor;
    const cell = clicked?.notebook ? clicked : editor?.notebook.getCells()[editor.selection.start];
    if (!cell || !isOurs(cell.notebook)) {
      return void vscode.window.showInformationMessage("Select a cell of your lesson first.");
    }
    const changes = { ...isCode(cell) ? FOR_CODE : FOR_TEXT, ...FOR_ALL };
    const label = await vscode.window.showQuickPick(Object.keys(changes), { placeHolder: "What is this cell for?" });
    const metadata = label && await changes[label]!({ ...markersOf(cell) });
    if (!metadata) return;
    const id = label === QUESTION && !keyOf(cell).startsWith("q-") ? { id: `q-${randomUUID().slice(0, 8)}` } : {};
    const change = vscode.NotebookEdit.updateCellMetadata(cell.index, { ...cell.metadata, ...id, metadata });
    const edit = new vscode.WorkspaceEdit();
    edit.set(cell.notebook.uri, [change]);
    await vscode.workspace.applyEdit(edit);
    void vscode.window.showInformationMessage("The cell is set up. Save and reopen the lesson to see it as a learner.");
  });
}

const withTag = (metadata: Metadata, tag: string): Metadata =>
  ({ ...metadata, tags: [...new Set([...metadata.tags ?? [], tag])] });

function withoutMarkers(metadata: Metadata): Metadata {
  const kept = Object.entries(metadata).filter(([key]) => !MARKER_KEYS.includes(key));
  return { ...Object.fromEntries(kept), tags: (metadata.tags ?? []).filter((tag) => !MARKER_TAGS.includes(tag)) };
}

function ask(prompt: string, value: string, isValid: (text: string) => boolean): Thenable<string | undefined> {
  const validateInput = (text: string): string | undefined => isValid(text) ? undefined : prompt;
  return vscode.window.showInputBox({ prompt, value, validateInput, ignoreFocusOut: true });
}

const splitChoices = (text: string): string[] =>
  [...new Set(text.split(";").map((each) => each.trim()).filter(Boolean))];

async function askForPrediction(metadata: Metadata): Promise<Metadata | undefined> {
  const before = metadata as { guesses?: string[]; answer?: { evidence?: string[] } };
  const choices = await ask("Enter two or more choices, with semicolons between them",
    before.guesses?.join("; ") ?? "Yes; No", (text) => splitChoices(text).length > 1);
  if (!choices) return undefined;
  const guesses = splitChoices(choices);
  const choice = await vscode.window.showQuickPick(guesses, { placeHolder: "Which is right?", ignoreFocusOut: true });
  if (!choice) return undefined;
  const evidence = await ask("Quote a few words of the cell's output or chart title, which verify will look for",
    before.answer?.evidence?.[0] ?? "", (text) => text.trim() !== "");
  return evidence ? { ...metadata, guesses, answer: { choice, evidence: [evidence.trim()] } } : undefined;
}

async function askForMinutes(metadata: Metadata): Promise<Metadata | undefined> {
  const { minutes = 10 } = metadata as { minutes?: number };
  const typed = await ask("Enter the minutes for the slide's timer, as a whole number", String(minutes),
    (text) => /^[1-9]\d{0,2}$/.test(text.trim()));
  return typed ? { ...withTag(metadata, "exercise"), minutes: Number(typed) } : undefined;
}
