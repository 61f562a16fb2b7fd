// Chooses what to read next. Readers don't pick a route, so their finished chapters have to show which one they're on.

/** Earlier releases recommended going from chapter 01 straight to the services, in this order. */
const SERVICES_FIRST = ["12-messages.html", "08-failure-modes.html", "13-staying-up.html"];

/**
 * @param route The recommended route's pages.
 * @param course Every chapter and challenge, in order.
 */
export function nextPage(current: string, finished: readonly string[], route: string[], course: string[]): string | undefined {
  const isFinished = (page: string): boolean => finished.includes(page);
  const nextIn = (pages: string[]): string | undefined =>
    pages.includes(current) ? pages.slice(pages.indexOf(current) + 1).find((page) => !isFinished(page)) : undefined;
  const earlier = course.slice(0, course.indexOf(current));
  if (earlier.every(isFinished) && earlier.some((page) => !route.includes(page))) return nextIn(course);
  const isServicesFirst = isFinished(SERVICES_FIRST[0]!) && !isFinished("04-consistency-models.html");
  return (isServicesFirst ? nextIn(SERVICES_FIRST) : undefined) ?? nextIn(route) ?? nextIn(course);
}
