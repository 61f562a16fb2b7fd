// Decides which released version of a chapter the reader's saved code belongs to.
import type { ReleasedChapter } from "../contract";
import { type CellWork, type Edit, isBasedOn } from "../saved-work/data/model";

export type Work = ReadonlyMap<string, CellWork>;

/** The places for code in one version of a chapter. */
export type Places = Pick<ReleasedChapter, "hashes" | "tasks" | "notebook">;

/** The only release that didn't record what an edit was based on. */
const RELEASE_WITHOUT_BASES = "25 December 2026";

/**
 * The reader's code that was written for a release, as it would be saved on that release's page.
 * @param included The keys of edits to include whatever they were based on.
 */
export function workIn(release: ReleasedChapter, work: Work, included: readonly string[] = []): Map<string, CellWork> {
  const found = new Map<string, CellWork>();
  for (const [key, cellWork] of work) {
    const { position } = cellWork;
    const versions = included.includes(key) ? versionsOf(cellWork) : fitting(release, key, cellWork);
    const [first, ...others] = versions;
    const base = position ? { hash: "", code: "" } : baseIn(release, key);
    if (!first || !base) continue;
    const alternatives = others.map(({ code }) => ({ code, base, origin: "replaced" as const }));
    found.set(key, { edit: { code: first.code, base }, alternatives, position });
  }
  return found;
}

/** Sorts the releases by how much of the reader's code they hold. The newer one wins a tie. */
export function rank(releases: readonly ReleasedChapter[], work: Work): ReleasedChapter[] {
  const score = (release: ReleasedChapter): number => workIn(release, work).size;
  return releases.toReversed().sort((a, b) => score(b) - score(a));
}

/** The best releases that together hold all the code that was written for cells that have changed or are gone. */
export function releasesToOffer(releases: readonly ReleasedChapter[], current: Places, work: Work): ReleasedChapter[] {
  const held = new Set<Edit>();
  return rank(releases, work).filter((release) => {
    const outdated = [...work].flatMap(([key, cellWork]) => fitting(release, key, cellWork)
      .filter((version) => !held.has(version) && !fitsCurrent(current, key, cellWork, version)));
    for (const version of outdated) held.add(version);
    return outdated.length > 0;
  });
}

/** A release's code above a cell, with the reader's work in place. Undefined if the cell has no place there. */
export function codeAbove(release: ReleasedChapter, work: Work, key: string): string[] | undefined {
  const addedAfter = (anchor: string): string[] => [...work].filter(([, { position }]) => position?.after === anchor)
    .sort(([, a], [, b]) => a.position!.order - b.position!.order).map(([added]) => added);
  const keys = release.notebook.cells.flatMap(({ id = "" }) => id in release.hashes
    ? [id, ...addedAfter(id)]
    : release.tasks.filter(({ cell }) => cell === id).flatMap((task) => addedAfter(task.key)));
  if (!keys.includes(key)) return undefined;
  return keys.slice(0, keys.indexOf(key)).map((above) => work.get(above)?.edit?.code ?? baseIn(release, above)!.code);
}

function versionsOf({ edit, alternatives = [] }: CellWork): Edit[] {
  return edit ? [edit, ...alternatives] : alternatives;
}

function fitting(release: ReleasedChapter, key: string, work: CellWork): Edit[] {
  if (work.position) return hasAnchor(release, work.position.after) ? versionsOf(work) : [];
  const hash = release.hashes[key];
  if (hash === undefined) return [];
  return versionsOf(work).filter(({ base }) => base ? base.hash === hash : release.date === RELEASE_WITHOUT_BASES);
}

function fitsCurrent(current: Places, key: string, { position }: CellWork, edit: Edit): boolean {
  const base = baseIn(current, key);
  return position ? hasAnchor(current, position.after) : base !== undefined && isBasedOn(edit, base);
}

function hasAnchor({ hashes, tasks }: Places, key: string): boolean {
  return key in hashes || tasks.some((task) => task.key === key);
}

function baseIn({ hashes, notebook }: Places, key: string): Edit["base"] {
  const hash = hashes[key];
  const cell = notebook.cells.find(({ id }) => id === key);
  return hash === undefined || !cell ? undefined : { hash, code: [cell.source].flat().join("") };
}
