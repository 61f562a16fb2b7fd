// Chooses what to read next, in the book and in VS Code.

/**
 * Finds the first unfinished page after the current one. It skips the optional pages, except for a reader who has
 * chosen one. There is none after a page that isn't on the route.
 */
export function nextPage<Page extends { isOptional?: boolean }>(
  route: readonly Page[], current: Page, isFinished: (page: Page) => boolean,
): Page | undefined {
  const index = route.indexOf(current);
  const isWanted = (page: Page): boolean => !page.isOptional || current.isOptional === true;
  return index < 0 ? undefined : route.slice(index + 1).find((page) => isWanted(page) && !isFinished(page));
}
