// An exercise's timer. It counts down from the estimate, and then counts the extra time instead of stopping anyone.
import { button, element } from "../dom";
import type { Beats } from "./blocks";

export function formatRemaining(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1000);
  const [minutes, rest] = [Math.floor(Math.abs(seconds) / 60), Math.abs(seconds) % 60];
  return `${seconds < 0 ? "+" : ""}${minutes}:${String(rest).padStart(2, "0")}`;
}

/** Returns the beats with which a remote starts it. Without an estimate, it is a stopwatch. */
export function addTimer(place: Element, minutes: number): Beats {
  const clock = element("span", { role: "timer" });
  const toggle = button("", () => setRunning(startedAt === undefined));
  let elapsedMs = 0;
  let startedAt: number | undefined;
  let ticking: number | undefined;

  const remainingMs = (): number => 60_000 * minutes - elapsedMs - (startedAt === undefined ? 0 : Date.now() - startedAt);
  const render = (): void => {
    clock.textContent = formatRemaining(remainingMs());
    clock.classList.toggle("over", minutes > 0 && remainingMs() <= 0);
  };
  function setRunning(isRunning: boolean): void {
    elapsedMs = 60_000 * minutes - remainingMs();
    startedAt = isRunning ? Date.now() : undefined;
    clearInterval(ticking);
    if (isRunning) ticking = window.setInterval(render, 250);
    toggle.textContent = isRunning ? "Pause timer" : "Start timer";
    render();
  }
  const reset = button("Reset", () => {
    setRunning(false);
    elapsedMs = 0;
    render();
  }, { ariaLabel: "Reset timer" });

  setRunning(false);
  place.append(element("div", { className: "timer" }, clock, toggle, reset));
  return {
    count: 2,
    show: (index) => { if (index === 1 && elapsedMs === 0) setRunning(true); },
  };
}
