// The Course view: the tour, chapters, rounds, tickets, challenges and labs, with the learner's progress.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import { describeEarlierTick } from "../../saved-work/data/tick";
import type { Course, Entry, Round } from "../contract";
import { PLAY_COMMAND } from "./book";
import { ASK_NEW_VERSION_COMMAND, hasNewVersion, NEW_VERSION_COMMAND, newVersionOf } from "./earlier-version";
import { keptVersionsOf } from "./kept-versions";
import { LessonList } from "./lesson-list";
import { findGoingDeeper, onDidRead, openAt, resume } from "./opening";
import { type OwnCopy, switchTo } from "./own-copy";
import { progressOf, watchProgress } from "./progress";
import { Reading } from "./reading";
import { onDidReplace } from "./replacing";
import { replaceIfMissing } from "./restoring";
import { featsOfCell } from "./rounds";
import type { Sessions } from "./sessions";
import { testTicket, ticketAt } from "./terminal";
import { askAboutNewVersion, openExercise, openNewVersion, openRound } from "./upgrading";
import { courseOf, fileOf, findWorkspace } from "./workspace";

const ROUND_COMMAND = "fundamentals.openRound";
const LESSONS_ID = "lessons";

/** VS Code remembers by its ID whether a row is expanded. */
type Row = { id: string; entry: Entry } | { item: vscode.TreeItem };

export function addCourseView(
  context: vscode.ExtensionContext, sessions: Sessions, ownCopy: OwnCopy,
): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const { outline, route, tour } = courseOf(context);
  const lessons = new LessonList(() => changed.fire());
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
    lessons,
    vscode.window.registerTreeDataProvider<Row>("fundamentals.course", {
      onDidChangeTreeData: changed.event,
      getChildren: (row) => row && "entry" in row
        ? [...roundRows(row.entry), ...rowsOf(row.entry.children, row.id), ...versionRows(row.entry, context)]
        : [
          ...ownCopy.elsewhere ? [rowToOwnCopy()] : shortcuts(reading),
          ...rowsOf(lessons.groups, LESSONS_ID),
          ...rowsOf(outline, ""),
        ],
      getTreeItem: (row) => {
        if ("item" in row) return row.item;
        const isGroup = row.entry.path === null;
        const isExpanded = row.id.startsWith(LESSONS_ID) || startsExpanded(row.entry);
        const item = isGroup ? groupItem(row.entry, isExpanded) : itemOf(row.entry, reading);
        if (row.entry.path === tour.path) item.description = "the tour, about an hour";
        item.id = row.id;
        return item;
      },
    }),
    vscode.commands.registerCommand("fundamentals.open", openEntry),
    vscode.commands.registerCommand(ROUND_COMMAND, async (path: string, round: Round) => {
      if (await replaceIfMissing(path, context)) await openRound(path, round, context, sessions);
    }),
    vscode.commands.registerCommand(NEW_VERSION_COMMAND, (path: string) => openNewVersion(path, context, sessions)),
    vscode.commands.registerCommand(ASK_NEW_VERSION_COMMAND, (chosen: unknown) => {
      const active = vscode.window.activeNotebookEditor?.notebook;
      const path = typeof chosen === "string" ? chosen : active && newVersionOf(context, active)?.path;
      return path && askAboutNewVersion(path, context, sessions);
    }),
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
  return route.find((entry) => !entry.isOptional && !progressOf(entry).isTicked) ?? route[0]!;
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

function roundRows({ path, rounds = [], hasEpisode }: Entry): Row[] {
  const episode = hasEpisode ? [commandRow("Play the episode", "in the book", "play-circle", PLAY_COMMAND, path)] : [];
  return [...episode, ...rounds.map((round) => ({ item: roundItem(path!, round) }))];
}

/** A long title pushes the description out of view, so the icon says the same, with the signs of the game's panel. */
function roundItem(path: string, round: Round): vscode.TreeItem {
  const feats = featsOfCell(fileOf(path).fsPath, round.cell);
  const description = feats.join(" and ");
  const label = `Round: ${round.title}, ${description || "not won yet"}`;
  const icon = feats.includes("fixed") ? "check" : "star-full";
  return {
    label: round.title,
    description,
    tooltip: label,
    accessibilityInformation: { label },
    iconPath: feats.length > 0 ? earnedIcon(icon) : new vscode.ThemeIcon("star-empty"),
    command: { title: "Open", command: ROUND_COMMAND, arguments: [path, round] },
  };
}

const earnedIcon = (id: string): vscode.ThemeIcon =>
  new vscode.ThemeIcon(id, new vscode.ThemeColor("testing.iconPassed"));

function versionRows({ path }: Entry, context: vscode.ExtensionContext): Row[] {
  if (!path?.endsWith(".ipynb")) return [];
  const kept = keptVersionsOf(fileOf(path).fsPath).map((name) => {
    const version = { path: join(dirname(path), name), heading: null };
    return commandRow("Your earlier version", name, "history", "fundamentals.open", version);
  });
  if (!hasNewVersion(context, path)) return kept;
  return [commandRow("New version available", undefined, "arrow-circle-up", ASK_NEW_VERSION_COMMAND, path), ...kept];
}

function groupItem({ title }: Entry, isExpanded: boolean): vscode.TreeItem {
  const { Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
  return new vscode.TreeItem(title, isExpanded ? Expanded : Collapsed);
}

function itemOf(entry: Entry, reading: Reading): vscode.TreeItem {
  const { Collapsed, None } = vscode.TreeItemCollapsibleState;
  const hasRows = entry.children.length > 0 || Boolean(entry.rounds?.length);
  const item = new vscode.TreeItem(entry.title, hasRows ? Collapsed : None);
  item.command = { title: "Open", command: "fundamentals.open", arguments: [entry] };
  if (ticketAt(entry.path!)) item.contextValue = "ticket";
  const { solved, count, isTicked } = progressOf(entry);
  if (count === 0) return item;
  item.iconPath = isTicked ? earnedIcon("pass-filled") : new vscode.ThemeIcon("circle-large");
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
  if (!entry.exercise && isTicked && reading.isHalfRead(entry)) return "read on";
  return entry.isOptional ? "optional" : undefined;
}
