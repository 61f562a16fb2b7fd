// The rule for a chapter's tick, which the book and VS Code share. ChapterProgress in C# has the same one.

/** Says whether the reader has solved the core path, or a set of exercises that earned the tick in a release. */
export function hasTick(core: string[], earlierTicks: string[][], solved: readonly unknown[]): boolean {
  return [core, ...earlierTicks].some((set) => set.length > 0 && set.every((id) => solved.includes(id)));
}

/** Explains a tick that only an earlier set has earned. */
export function describeEarlierTick(unsolved: number): string {
  return `Finished in an earlier edition; ${unsolved} new ${unsolved === 1 ? "exercise" : "exercises"}`;
}
