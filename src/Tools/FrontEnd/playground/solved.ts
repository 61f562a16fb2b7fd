// Which missions the reader has solved. They are part of the book's saved work.
import type { Catalog, Frame } from "./contract";

export const solvedMissions = (): string[] => window.book.work.store.missions.solved;

export const isSolved = ({ missions }: Catalog, { mission }: Frame): boolean =>
  mission !== undefined && mission.goals === missions.find(({ id }) => id === mission.id)!.goals.length;

/** A run that came from a link doesn't count, even if the reader plays it to its end. */
export function saveIfSolved(catalog: Catalog, frame: Frame): void {
  if (frame.mission?.isOwn && isSolved(catalog, frame)) window.book.work.store.missions.add([frame.mission.id]);
}
