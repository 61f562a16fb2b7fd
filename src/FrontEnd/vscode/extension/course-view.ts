// The Course view: the routes, chapters, challenges, labs and tickets, with the learner's progress.
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import type { Entry } from "../contract";
import { headingsOf, isOurs } from "./cells";
import { openAt } from "./opening";
import { testTicket, ticketAt } from "./terminal";
import { courseOf, findWorkspace, readJson } from "./workspace";

interface Bookmark {
  path: string;
  title: string;
  cell: number;
}

/** The same chapter is in several routes, so a row needs an identity of its own. */
interface Row {
  id: string;
  entry: Entry;
}

const CONTINUE: Row = { id: "continue", entry: { title: "Continue", path: null, heading: null, exercise: null, children: [] } };

export function addCourseView(context: vscode.ExtensionContext): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const bookmark = (): Bookmark | undefined => context.workspaceState.get("bookmark");
  const progress = vscode.workspace.createFileSystemWatcher("**/.progress.json");
  void vscode.commands.executeCommand("setContext", "fundamentals.hasWorkspace", findWorkspace() !== undefined);

  return vscode.Disposable.from(
    vscode.window.registerTreeDataProvider<Row>("fundamentals.course", {
      onDidChangeTreeData: changed.event,
      getChildren: (row) => row ? rowsOf(row.entry.children, row.id) : [CONTINUE, ...rowsOf(courseOf(context).outline, "")],
      getTreeItem: (row) => row === CONTINUE ? continueItem(bookmark()) : itemOf(row),
    }),
    vscode.commands.registerCommand("fundamentals.open", open),
    vscode.commands.registerCommand("fundamentals.testTicket", ({ entry }: Row) => testTicket(context, ticketAt(entry.path!)!)),
    vscode.commands.registerCommand("fundamentals.continue", () => {
      const last = bookmark();
      return last ? openAt(vscode.Uri.file(last.path), last.cell) : open({ path: "00-start-here.ipynb", heading: null });
    }),
    vscode.window.onDidChangeNotebookEditorSelection(({ notebookEditor: { notebook }, selections: [selection] }) => {
      if (!isOurs(notebook) || !selection || notebook.cellCount === 0) return;
      const isNew = bookmark()?.path !== notebook.uri.fsPath;
      const title = headingsOf(notebook.cellAt(0))[0] ?? "";
      void context.workspaceState.update("bookmark", { path: notebook.uri.fsPath, title, cell: selection.start } satisfies Bookmark);
      if (isNew) changed.fire();
    }),
    progress,
    ...[progress.onDidCreate, progress.onDidChange, progress.onDidDelete].map((on) => on(() => changed.fire())),
  );
}

async function open({ path, heading }: Pick<Entry, "path" | "heading">): Promise<void> {
  const uri = vscode.Uri.file(join(findWorkspace() ?? "", path!));
  if (uri.path.endsWith(".ipynb")) await openAt(uri, heading === null ? [] : [heading]);
  else await vscode.commands.executeCommand("markdown.showPreview", uri);
}

const rowsOf = (entries: Entry[], parent: string): Row[] => entries.map((entry, index) => ({ id: `${parent}/${index}`, entry }));

function continueItem(bookmark: Bookmark | undefined): vscode.TreeItem {
  return {
    label: bookmark ? "Continue" : "Start",
    description: bookmark?.title,
    iconPath: new vscode.ThemeIcon("play"),
    command: { title: "Continue", command: "fundamentals.continue" },
  };
}

function itemOf({ id, entry }: Row): vscode.TreeItem {
  const { Collapsed, Expanded, None } = vscode.TreeItemCollapsibleState;
  const item = new vscode.TreeItem(entry.title, entry.children.length === 0 ? None : entry.title === "Chapters" ? Expanded : Collapsed);
  item.id = id;
  if (entry.path === null) return item;
  item.command = { title: "Open", command: "fundamentals.open", arguments: [entry] };
  if (ticketAt(entry.path)) item.contextValue = "ticket";
  const exercises = [entry, ...entry.children].flatMap(({ exercise }) => exercise ?? []);
  if (exercises.length === 0) return item;
  const solved = solvedBeside(entry.path);
  const count = exercises.filter((exercise) => solved.includes(exercise)).length;
  item.iconPath = new vscode.ThemeIcon(count === exercises.length ? "pass-filled" : "circle-large");
  item.description = entry.exercise ? undefined : `${count}/${exercises.length}`;
  item.accessibilityInformation = { label: `${entry.title}, ${count} of ${exercises.length} solved` };
  return item;
}

// A check reports a damaged file when it tries to save to it.
function solvedBeside(notebook: string): unknown[] {
  try {
    const { solved } = readJson(join(findWorkspace() ?? "", dirname(notebook), ".progress.json")) as { solved: unknown };
    return Array.isArray(solved) ? solved : [];
  } catch {
    return [];
  }
}
