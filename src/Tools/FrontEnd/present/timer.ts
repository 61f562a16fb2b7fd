// An exercise's timer. It counts down from the estimate, and then counts the extra time instead of stopping anyone.
import { button, element } from "../dom";
import type { Memory, Stopwatch } from "./memory";
import type { Beats } from "./model";

const TICK_MS = 250;

export function formatRemaining(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1000);
  const [minutes, rest] = [Math.floor(Math.abs(seconds) / 60), Math.abs(seconds) % 60];
  return `${seconds < 0 ? "+" : ""}${minutes}:${String(rest).padStart(2, "0")}`;
}

/**
 * Returns the beats with which a remote starts it.
 * @param task The cell or text that has the estimate. Without one, the timer is a stopwatch.
 */
export function addTimer(place: Element, task: HTMLElement, memory: Memory): Beats {
  const minutes = Number(task.dataset.minutes ?? 0);
  // A text has no key.
  const key = task.dataset.key ?? `${[...document.querySelectorAll(".prose[data-minutes]")].indexOf(task)}`;
  const clock = element("span", { role: "timer" });
  let watch = memory.timerOf(key);
  let ticking: number | undefined;

  const isRunning = (): boolean => watch.startedAt !== undefined;
  const elapsedMs = (): number => watch.elapsedMs + (watch.startedAt === undefined ? 0 : Date.now() - watch.startedAt);
  const start = (): void => set({ elapsedMs: watch.elapsedMs, startedAt: Date.now() });
  const stopAt = (elapsedMs: number): void => set({ elapsedMs, startedAt: undefined });
  const toggle = button("", () => isRunning() ? stopAt(elapsedMs()) : start());
  const reset = button("Reset", () => stopAt(0), { ariaLabel: "Reset timer" });

  function set(next: Stopwatch): void {
    watch = next;
    memory.saveTimer(key, watch);
    render();
  }
  function render(): void {
    clearInterval(ticking);
    if (isRunning()) ticking = window.setInterval(tick, TICK_MS);
    toggle.textContent = isRunning() ? "Pause timer" : "Start timer";
    tick();
  }
  function tick(): void {
    const remainingMs = 60_000 * minutes - elapsedMs();
    clock.textContent = formatRemaining(remainingMs);
    clock.classList.toggle("over", minutes > 0 && remainingMs <= 0);
  }

  render();
  place.append(element("div", { className: "timer" }, clock, toggle, reset));
  return {
    count: 2,
    show: (index) => { if (index === 1 && !isRunning() && watch.elapsedMs === 0) start(); },
  };
}
