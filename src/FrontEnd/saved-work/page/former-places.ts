// Finds where a cell was in the released chapters, so that saved work can be named after its section.
import type { ReleasedChapter } from "../../contract";

const HEADING = /^#{2,} (.*)/gm;

/** Returns the heading above a cell or a task, in the newest release that has it. */
export function formerHeadingOf(releases: readonly ReleasedChapter[], key: string): string | undefined {
  return releases.map((release) => headingIn(release, key)).findLast(Boolean);
}

function headingIn({ notebook: { cells }, tasks }: ReleasedChapter, key: string): string | undefined {
  const task = tasks.find((each) => each.key === key);
  const index = cells.findIndex(({ id }) => id === (task?.cell ?? key));
  const texts = cells.slice(0, index + 1).filter((cell) => cell.cell_type === "markdown");
  const lines = texts.map(({ source }) => [source].flat().join("").split("\n"));
  // A task's cell can go on with another section.
  if (task) lines.at(-1)?.splice(task.endLine);
  return [...lines.flat().join("\n").matchAll(HEADING)].at(-1)?.[1];
}
