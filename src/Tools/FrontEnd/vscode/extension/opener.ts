// Brings the game that a chapter opens with into view, because its title and story leave too little of a small window.
import * as vscode from "vscode";
import type { FrameStarted, ShowOpener } from "../contract";
import { idOf } from "./cells";
import { LAST_OPENER_CELL, onDidOpenAtTop } from "./opening";
import { isGamePanel } from "./outputs";

export function showOpeners(): vscode.Disposable {
  const channel = vscode.notebooks.createRendererMessaging("fundamentals.text");
  /** The editors that have opened at the top, and whose frame may have missed the message. */
  const atTop = new WeakSet<vscode.NotebookEditor>();
  const show = (editor: vscode.NotebookEditor): void => {
    const cells = editor.notebook.getCells().slice(0, LAST_OPENER_CELL + 1);
    const game = cells.flatMap(({ outputs }) => outputs).find(isGamePanel);
    if (game) void channel.postMessage({ opener: idOf(game) } satisfies ShowOpener, editor);
  };
  return vscode.Disposable.from(
    onDidOpenAtTop((editor) => {
      atTop.add(editor);
      show(editor);
    }),
    channel.onDidReceiveMessage(({ editor, message }) => {
      const isWaiting = (message as FrameStarted).type === "started" && atTop.delete(editor);
      if (isWaiting && editor.visibleRanges[0]?.start === 0) show(editor);
    }),
  );
}
