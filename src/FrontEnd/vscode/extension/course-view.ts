// The Course view: the tour, chapters, tickets, challenges and labs, with the learner's progress.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import { describeEarlierTick } from "../../saved-work/data/tick";
import type { Course, Entry } from "../contract";
import { NEW_VERSION_COMMAND } from "./earlier-version";
import { keptVersionsOf } from "./kept-versions";
import { findGoingDeeper, onDidRead, openAt, resume } from "./opening";
import { type OwnCopy, switchTo } from "./own-copy";
import { progressOf, watchProgress } from "./progress";
import { Reading } from "./reading";
import { onDidReplace } from "./replacing";
import { replaceIfMissing } from "./restoring";
import type { Sessions } from "./sessions";
import { testTicket, ticketAt } from "./terminal";
import { openExercise, openNewVersion } from "./upgrading";
import { courseOf, fileOf, findWorkspace } from "./workspace";

/** VS Code remembers by its ID whether a row is expanded. */
type Row = { id: string; entry: Entry } | { item: vscode.TreeItem };

export function addCourseView(
  context: vscode.ExtensionContext, sessions: Sessions, ownCopy: OwnCopy,
): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const { outline, route, tour } = courseOf(context);
  const reading = new Reading(context.workspaceState, {
    entries: route,
    tour,
    fullPathOf: (entry) => fileOf(entry.path!).fsPath,
    isTicked: (entry) => progressOf(entry).isTicked,
  });
  const openEntry = async (entry: Entry): Promise<void> => {
    if (!await replaceIfMissing(entry.path!, context)) return;
    await (entry.exercise ? openExercise(entry, context, sessions) : open(entry));
  };
  const goBack = (): Promise<void> => {
    const { bookmark } = reading;
    return bookmark && existsSync(bookmark.path)
      ? resume(context, vscode.Uri.file(bookmark.path), bookmark.cell)
      : openEntry(startOf(courseOf(context)));
  };
  const startsExpanded = (group: Entry): boolean => {
    const target = reading.next ?? reading.current;
    return [route[0], target].some((entry) => entry && contains(group, entry));
  };
  void vscode.commands.executeCommand("setContext", "fundamentals.hasWorkspace", findWorkspace() !== undefined);

  return vscode.Disposable.from(
    vscode.window.registerTreeDataProvider<Row>("fundamentals.course", {
      onDidChangeTreeData: changed.event,
      getChildren: (row) => row && "entry" in row
        ? [...rowsOf(row.entry.children, row.id), ...keptVersionRows(row.entry)]
        : [...ownCopy.elsewhere ? [rowToOwnCopy()] : shortcuts(reading), ...rowsOf(outline, "")],
      getTreeItem: (row) => {
        if ("item" in row) return row.item;
        const isGroup = row.entry.path === null;
        const item = isGroup ? groupItem(row.entry, startsExpanded(row.entry)) : itemOf(row.entry, reading);
        if (row.entry.path === tour.path) item.description = "the tour, about an hour";
        item.id = row.id;
        return item;
      },
    }),
    vscode.commands.registerCommand("fundamentals.open", openEntry),
    vscode.commands.registerCommand(NEW_VERSION_COMMAND, (path: string) => openNewVersion(path, context, sessions)),
    vscode.commands.registerCommand("fundamentals.testTicket",
      ({ entry }: { entry: Entry }) => testTicket(context, ticketAt(entry.path!)!)),
    vscode.commands.registerCommand("fundamentals.goBack", goBack),
    vscode.commands.registerCommand("fundamentals.continue", () => {
      if (ownCopy.elsewhere) return switchTo(ownCopy.elsewhere);
      const chapter = reading.next;
      return chapter ? openEntry(chapter) : goBack();
    }),
    onDidRead(({ notebook, visibleRanges }) => {
      const hasChanged = reading.follow({
        path: notebook.uri.fsPath,
        ranges: visibleRanges.filter((range) => !range.isEmpty),
        cellCount: notebook.cellCount,
        deeper: findGoingDeeper(notebook),
      });
      if (hasChanged) changed.fire();
    }),
    onDidReplace(() => changed.fire()),
    vscode.workspace.onDidDeleteFiles(() => changed.fire()),
    vscode.workspace.onDidRenameFiles(() => changed.fire()),
    ...watchProgress(courseOf(context), () => changed.fire()),
  );
}

/** Chooses a page for a reader without a bookmark, who may have worked in another editor or on another machine. */
function startOf({ route, tour }: Course): Entry {
  const hasBegun = route.some((entry) => progressOf(entry).solved > 0 || progressOf(entry).isTicked);
  if (!hasBegun && existsSync(fileOf(tour.path!).fsPath)) return tour;
  return route.find((entry) => !progressOf(entry).isTicked) ?? route[0]!;
}

const contains = (group: Entry, entry: Entry): boolean =>
  group.children.some((child) => child.title === entry.title || contains(child, entry));

async function open({ path, heading }: Pick<Entry, "path" | "heading">): Promise<void> {
  const uri = fileOf(path!);
  if (uri.path.endsWith(".ipynb")) await openAt(uri, heading === null ? [] : [heading]);
  else await vscode.commands.executeCommand("markdown.showPreview", uri);
}

const rowsOf = (entries: Entry[], parent: string): Row[] => entries.map((entry, index) => ({ id: `${parent}/${index}`, entry }));

function commandRow(
  label: string, description: string | undefined, icon: string, command: string, ...values: unknown[]
): Row {
  const iconPath = new vscode.ThemeIcon(icon);
  return { item: { label, description, iconPath, command: { title: label, command, arguments: values } } };
}

const rowToOwnCopy = (): Row => commandRow("Continue", "in your own copy", "play", "fundamentals.continue");

/** The reader may want to stay for "Going deeper", so there is also a way back. */
function shortcuts({ bookmark, next }: Reading): Row[] {
  const label = bookmark ? "Continue" : "Start";
  const onward = commandRow(label, (next ?? bookmark)?.title, "play", "fundamentals.continue");
  return next ? [onward, commandRow("Go back", bookmark?.title, "history", "fundamentals.goBack")] : [onward];
}

function keptVersionRows({ path }: Entry): Row[] {
  if (!path?.endsWith(".ipynb")) return [];
  return keptVersionsOf(fileOf(path).fsPath).map((name) => {
    const version = { path: join(dirname(path), name), heading: null };
    return commandRow("Your earlier version", name, "history", "fundamentals.open", version);
  });
}

function groupItem({ title }: Entry, isExpanded: boolean): vscode.TreeItem {
  const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
  return new vscode.TreeItem(title, isExpanded ? Expanded : Collapsed);
}

function itemOf(entry: Entry, reading: Reading): vscode.TreeItem {
  const { Collapsed, None } = vscode.TreeItemCollapsibleState;
  const item = new vscode.TreeItem(entry.title, entry.children.length === 0 ? None : Collapsed);
  item.command = { title: "Open", command: "fundamentals.open", arguments: [entry] };
  if (ticketAt(entry.path!)) item.contextValue = "ticket";
  const { solved, count, isTicked } = progressOf(entry);
  if (count === 0) return item;
  item.iconPath = isTicked
    ? new vscode.ThemeIcon("pass-filled", new vscode.ThemeColor("testing.iconPassed"))
    : new vscode.ThemeIcon("circle-large");
  const remark = isTicked && solved < count ? describeEarlierTick(count - solved) : remarkOn(entry, isTicked, reading);
  const showsCount = !entry.exercise && solved < count;
  item.description = remark ?? (showsCount ? `${solved}/${count}` : undefined);
  const label = [entry.title, `${solved} of ${count} solved`, remark].filter(Boolean).join(", ");
  item.accessibilityInformation = { label };
  item.tooltip = label;
  return item;
}

/** A tick stands for the exercises, which can all come early in a chapter. */
function remarkOn(entry: Entry, isTicked: boolean, reading: Reading): string | undefined {
  if (entry.exercise) return entry.isOptional ? "optional" : undefined;
  return isTicked && reading.isHalfRead(entry) ? "read on" : undefined;
}
