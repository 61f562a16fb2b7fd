// Keeps the Course view's list of lessons up to date, with their ticks.
import { dirname } from "node:path";
import * as vscode from "vscode";
import type { Entry } from "../contract";
import { lessonsIn } from "./lesson-files";
import { watchTicksIn } from "./progress";
import { fileOf, findWorkspace } from "./workspace";

export class LessonList implements vscode.Disposable {
  #lessons: Entry[] = [];
  #tickWatchers: vscode.Disposable[] = [];
  readonly #listeners: vscode.Disposable;

  constructor(private readonly onChange: () => void) {
    const files = vscode.workspace.createFileSystemWatcher("**/*.ipynb");
    const update = (): void => this.#update();
    // The watcher can start seconds late, and doesn't report the files of a folder that is moved as a whole.
    this.#listeners = vscode.Disposable.from(
      files,
      files.onDidCreate(update),
      files.onDidChange(update),
      files.onDidDelete(update),
      vscode.workspace.onDidOpenNotebookDocument(update),
      vscode.workspace.onDidCreateFiles(update),
      vscode.workspace.onDidDeleteFiles(update),
      vscode.workspace.onDidRenameFiles(update),
      vscode.window.onDidChangeWindowState(update),
    );
    update();
  }

  /** Gets the group of lessons, or nothing if there are none. */
  get groups(): Entry[] {
    const group = { title: "Lessons", path: null, heading: null, exercise: null, check: null, isOptional: false };
    return this.#lessons.length > 0 ? [{ ...group, children: this.#lessons }] : [];
  }

  dispose(): void {
    vscode.Disposable.from(this.#listeners, ...this.#tickWatchers).dispose();
  }

  #update(): void {
    const workspace = findWorkspace();
    const lessons = workspace ? lessonsIn(workspace) : [];
    if (JSON.stringify(lessons) === JSON.stringify(this.#lessons)) return;
    this.#lessons = lessons;
    for (const watcher of this.#tickWatchers) watcher.dispose();
    const folders = new Set(lessons.map(({ path }) => dirname(fileOf(path!).fsPath)));
    this.#tickWatchers = [...folders].flatMap((folder) => watchTicksIn(folder, () => this.onChange()));
    this.onChange();
  }
}
