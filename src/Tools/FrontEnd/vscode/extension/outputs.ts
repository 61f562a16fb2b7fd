// Turns the engine's outputs, which are in the notebook's format, into those that VS Code shows and saves.
import * as vscode from "vscode";
import { CONTROLS_MIME_TYPE, isGame, readState } from "../../shared/controls/state";
import { CHART_MIME_TYPE, type PanelKey } from "../contract";

type Lines = string | string[];

export type Output =
  | { output_type: "stream"; name: "stdout" | "stderr"; text: Lines }
  | { output_type: "error"; ename: string; evalue: string; traceback: string[] }
  | { output_type: "display_data" | "execute_result"; data: Record<string, unknown>; metadata: object; execution_count?: number };

export interface OutputMessage {
  /** The number of the run that it belongs to, which may have ended. */
  run: number;
  /** Null clears the cell's outputs. */
  output: Output | null;
  displayId: string | null;
  isUpdate: boolean;
}

/** The outputs of one run of a cell. */
export class CellOutputs {
  /** Resolves when the cell has what was last shown. VS Code applies those changes in batches. */
  applied: Thenable<void> | undefined;

  readonly #outputs: Output[] = [];
  readonly #displays = new Map<string, Output>();
  #shown: { output: Output; length: number; cell: vscode.NotebookCellOutput }[] = [];

  /** @param key The cell's key. */
  constructor(private readonly key: string) {}

  /** The display IDs of its panels of controls, in order. */
  get controls(): string[] {
    return [...this.#displays].filter(([, output]) => hasControls(output) && this.#outputs.includes(output)).map(([id]) => id);
  }

  /** Whether it has the verdict of a check that didn't pass. StatusText.cs has the signs. */
  get isUnsolved(): boolean {
    return this.#outputs.some((output) => "data" in output && /^[✘○] /.test(joined(output.data["text/plain"] as Lines)));
  }

  has(displayId: string): boolean {
    return this.#displays.has(displayId);
  }

  add({ output, displayId, isUpdate }: OutputMessage): void {
    const last = this.#outputs.at(-1);
    if (!output) {
      this.#outputs.length = 0;
    } else if (output.output_type === "stream" && last?.output_type === "stream" && last.name === output.name) {
      last.text = joined(last.text) + joined(output.text);
    } else if (isUpdate) {
      const index = this.#outputs.indexOf(this.#displays.get(displayId!)!);
      if (index >= 0) this.#outputs[index] = output;
    } else {
      this.#outputs.push(output);
    }
    if (output && displayId) this.#displays.set(displayId, output);
  }

  /** Shows what has changed since the last call, so that a chart isn't drawn again for each line below it. */
  show(execution: vscode.NotebookCellExecution): void {
    if (this.#shown.length > this.#outputs.length) {
      this.#shown = [];
      void execution.clearOutput();
    }
    this.#outputs.forEach((output, index) => {
      const shown = this.#shown[index];
      const length = output.output_type === "stream" ? joined(output.text).length : 0;
      if (shown?.output === output && shown.length === length) return;
      if (shown && shown.output.output_type !== output.output_type) return this.#replaceAll(execution);
      const cell = shown?.cell ?? convert(output, [this.key, this.#outputs.slice(0, index).filter(hasControls).length]);
      this.applied = shown ? execution.replaceOutputItems(itemsOf(output), cell) : execution.appendOutput(cell);
      this.#shown[index] = { output, length, cell };
    });
  }

  #replaceAll(execution: vscode.NotebookCellExecution): void {
    this.#shown = [];
    void execution.clearOutput();
    this.show(execution);
  }
}

export function errorOutput(name: string, message: string): vscode.NotebookCellOutput {
  return convert({ output_type: "error", ename: name, evalue: message, traceback: message.split("\n") });
}

export const isError = ({ metadata }: vscode.NotebookCellOutput): boolean => metadata?.outputType === "error";

export function plainTextOf({ items, metadata }: vscode.NotebookCellOutput): string {
  const error = metadata?.originalError as { evalue: string } | undefined;
  return error?.evalue ?? new TextDecoder().decode(items.find(({ mime }) => mime === "text/plain")?.data);
}

/** Whether it's the result of a check or a fault search, which ExerciseHtml.cs and DiagramHtml.cs begin alike. */
export function isVerdict({ items }: vscode.NotebookCellOutput): boolean {
  const html = items.find(({ mime }) => mime === "text/html");
  return new TextDecoder().decode(html?.data).startsWith('<div role="status"');
}

export const isPanel = ({ items }: vscode.NotebookCellOutput): boolean =>
  items.some(({ mime }) => mime === CONTROLS_MIME_TYPE);

/** Whether it's a panel with a goal. */
export function isGamePanel({ items }: vscode.NotebookCellOutput): boolean {
  const controls = items.find(({ mime }) => mime === CONTROLS_MIME_TYPE);
  const state = controls && readState(new TextDecoder().decode(controls.data));
  return state !== undefined && isGame(state);
}

/** Whether it's one of the two warnings in CSharpSession.cs that an interrupt has left code running. */
export function warnsOfRunningCode({ output }: OutputMessage): boolean {
  const isWarning = output?.output_type === "stream" && output.name === "stderr";
  return isWarning && /restart the kernel to end it/i.test(joined(output.text));
}

const joined = (lines: Lines): string => [lines].flat().join("");

const hasControls = (output: Output): boolean => "data" in output && CONTROLS_MIME_TYPE in output.data;

// VS Code's serializer reads these metadata to write the output back as it came.
function convert(output: Output, panel?: PanelKey): vscode.NotebookCellOutput {
  const details = output.output_type === "error" ? { originalError: output }
    : output.output_type === "stream" ? {}
    : { metadata: output.metadata, executionCount: output.execution_count };
  return new vscode.NotebookCellOutput(itemsOf(output), { outputType: output.output_type, ...details, ...hasControls(output) && { panel } });
}

function itemsOf(output: Output): vscode.NotebookCellOutputItem[] {
  const Item = vscode.NotebookCellOutputItem;
  if (output.output_type === "stream") return [Item[output.name](joined(output.text))];
  if (output.output_type === "error") {
    return [Item.error({ name: output.ename, message: output.evalue, stack: output.traceback.join("\n") })];
  }
  const figure = hasControls(output) ? undefined : output.data["application/vnd.plotly.v1+json"];
  return Object.entries(figure ? { [CHART_MIME_TYPE]: figure, ...output.data } : output.data).map(([mime, value]) => {
    if (mime.endsWith("json")) return Item.json(value, mime);
    const text = joined(value as Lines);
    return /^image\/(?!svg)/.test(mime) ? new Item(Buffer.from(text, "base64"), mime) : Item.text(text, mime);
  });
}
