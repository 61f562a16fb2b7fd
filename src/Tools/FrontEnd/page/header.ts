// The header wraps in a narrow or zoomed window, and link targets and sticky panels have to stay clear of it.
import { required } from "../dom";

export function followHeaderHeight(): void {
  const header = required<HTMLElement>(document, ".bar");
  new ResizeObserver(() => {
    document.documentElement.style.setProperty("--bar-height", `${header.offsetHeight}px`);
  }).observe(header);
}
