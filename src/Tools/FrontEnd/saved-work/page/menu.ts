// The "Your work" menu: download, export, import and reset.
import type { PageData, WorkData } from "../../contract";
import { button, element, required } from "../../dom";
import { exportWork, type Imported, importWork } from "../data/backup";
import { type NotebookFile, notebookWithWork } from "../data/download";
import type { Bookmark, Store } from "../data/store";
import { actions, confirmedButton, count, readJson, saveFile } from "../ui";
import { discardedList, discardWork } from "../undoing";
import { PLACE_MOVED } from "./detour";

const HOW_TO_UNDO = " You can undo it in this menu.";
const PLACES = {
  moved: " On the front page, Continue now leads to where you were reading.",
  kept: " Continue still leads to your place in this browser.",
};

export function addMenu(store: Store, page: string, data: WorkData | undefined): void {
  const summary = element("p", { className: "summary" });
  const reset = (action: string, change: () => void): void => {
    discardWork(store, action, change);
    location.reload();
  };
  const resetPage = confirmedButton("Reset this page",
    "Delete your edits, added cells, guesses, answers and rounds' ticks on this page?"
      + (document.querySelector(".pager .review") ? " This also takes the chapter out of your review." : "")
      + HOW_TO_UNDO,
    () => reset("Reset the page", () => store.resetPage(page)));
  const resetProgress = confirmedButton("Reset exercise progress",
    `Mark every exercise, round and playground mission in the book as not solved?${HOW_TO_UNDO}`,
    () => reset("Reset your progress", () => store.resetProgress()));
  const canDownload = data && document.querySelector("script#notebook");
  const status = element("div", { className: "import-status", role: "status" });

  const menu = element("div", { id: "work", className: "menu", popover: "auto" },
    ...data ? [predictionSwitch()] : [],
    summary,
    actions(
      ...canDownload ? [button("Download as a notebook", () => downloadNotebook(store, page, data))] : [],
      exportButton(store), ...importControls(store, status), resetPage, resetProgress),
    status,
    discardedList(store));
  const update = (): void => {
    const saved = describePage(store, page);
    const { length: solved } = store.solved;
    const isStored = store.records.isAvailable && store.records.unsaved.length === 0;
    summary.textContent = isStored
      ? saved ? `Saved in this browser: ${saved}.` : "Your guesses and edits are saved in this browser."
      : `Export your work before you leave, because it can't be saved in this browser${saved && `: ${saved}`}.`;
    if (solved > 0) summary.append(` Solved across the book: ${count(solved, "exercise")}.`);
    const { ticks } = store.rounds;
    const hasWork = store.cells(page).size > 0 || store.answers(page).length > 0 || store.schedule(page) !== undefined;
    resetPage.hidden = !hasWork && !ticks.some((tick) => tick.page === page);
    resetProgress.hidden = solved + store.missions.solved.length + ticks.length === 0;
  };
  menu.addEventListener("beforetoggle", () => {
    status.replaceChildren();
    update();
  });
  store.onChange(update);
  const opener = element("button", { type: "button", className: "opener", popoverTargetElement: menu }, "Your work");
  required(document, ".bar").append(opener, menu);
}

export function exportButton(store: Store): HTMLButtonElement {
  return button("Export all work", () => downloadExport(store));
}

export function downloadExport(store: Store): void {
  const name = `fundamentals-work-${new Date().toISOString().slice(0, 10)}.json`;
  saveFile(name, "application/json", exportWork(store));
}

function describePage(store: Store, page: string): string {
  const cells = [...store.cells(page).values()];
  const edited = cells.filter(({ edit, alternatives, position }) => (edit ?? alternatives) && !position);
  return [
    count(cells.filter(({ guess }) => guess).length, "guess", "guesses"),
    count(new Set(store.answers(page).map(({ key }) => key)).size, "answer"),
    count(edited.length, "edited cell"),
    count(cells.filter(({ position }) => position).length, "added cell"),
  ].filter((part) => !part.startsWith("0")).join(", ");
}

function predictionSwitch(): HTMLElement {
  const box = element("input", { type: "checkbox", checked: document.documentElement.dataset.predict === "on" });
  box.addEventListener("change", () => {
    window.book.setAsking(box.checked);
    location.reload();
  });
  return element("label", {}, box, " Ask me to predict before I see an answer");
}

function importControls(store: Store, status: HTMLElement): HTMLElement[] {
  const input = element("input", { type: "file", accept: ".json,application/json", hidden: true });
  input.addEventListener("change", () => {
    const file = input.files?.[0];
    if (file) void importFile(store, file).then((message) => status.replaceChildren(message));
    // Otherwise choosing the same file again does nothing.
    input.value = "";
  });
  return [button("Import work", () => input.click()), input];
}

async function importFile(store: Store, file: File): Promise<string> {
  const moveTo = (place: Bookmark): void => {
    discardWork(store, "Replaced your place with the imported one", () => { store.bookmark = place; });
    dispatchEvent(new Event(PLACE_MOVED));
  };
  try {
    const imported = await importWork(store, file, moveTo);
    return describeImport(imported, file) + (imported.place ? PLACES[imported.place] : "");
  } catch (error) {
    return `Nothing was imported from ${file.name}. ${(error as Error).message}`;
  }
}

function describeImport({ cells, solved, missions, rounds, reviews }: Imported, file: File): string {
  if (cells + solved + missions + rounds + reviews === 0) return `You already have all the work in ${file.name}.`;
  const parts = [`work on ${count(cells, "cell")}`, count(solved, "solved exercise")];
  if (missions > 0) parts.push(count(missions, "solved mission"));
  if (rounds > 0) parts.push(`${count(rounds, "tick")} in rounds`);
  if (reviews > 0) parts.push(`the review of ${count(reviews, "chapter")}`);
  return `Imported ${new Intl.ListFormat("en-GB").format(parts)}. None of your work was replaced.`;
}

function downloadNotebook(store: Store, page: string, { tasks }: WorkData): void {
  const hashes = new Map(readJson<PageData>("page-data")!.cells.map(({ key, hash }) => [key, hash]));
  const chapter = { notebook: readJson<NotebookFile>("notebook")!, hashes, tasks };
  const notebook = notebookWithWork(chapter, store.cells(page), store.solved);
  const name = decodeURIComponent(page.split("/").at(-1)!).replace(/\.html$/, ".ipynb");
  saveFile(name, "application/x-ipynb+json", `${JSON.stringify(notebook, null, 1)}\n`);
}
