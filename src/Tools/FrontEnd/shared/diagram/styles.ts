/** In less width than this, in pixels, panels stack and the text around them wraps. */
export const STACKED_BELOW = 500;

// The colors are those of DiagramPalette.cs, because the text around a cropped picture continues that picture.
export const STYLES = `
:host { display: block; }
* { box-sizing: border-box; }
.view { --ink: light-dark(#1f2933, #e4e1da); --quiet: light-dark(#52606d, #a9b1b9); --paper: light-dark(#ffffff, #17191b); }
.view { --mark: light-dark(#0072b2, #6cb9ea); max-width: 100%; container-type: inline-size; white-space: normal; }
.view { color: var(--ink); background: var(--paper); border-radius: 6px; font: 14px/1.4 Arial, Helvetica, sans-serif; }
p { margin: 0; padding: 2px 10px; overflow-wrap: anywhere; }

.frame { overflow-x: auto; }
.area { position: relative; max-width: var(--natural); margin: 0 auto; overflow: clip; }
.area > :is(img, svg) { position: absolute; }
.area > svg { inset: 0; width: 100%; height: 100%; pointer-events: none; }
::slotted(img) { display: block; width: 100%; }
.still, .other { inset: 0; width: 100%; }
.film { font-family: Arial, Helvetica, "Liberation Sans", sans-serif; }
/* A browser would keep animating an image that is only transparent. */
slot:has(+ .still)::slotted(img) { clip-path: inset(50%); }
.shrunk .frame { cursor: zoom-in; }
.enlarged .frame { cursor: zoom-out; }
.enlarged .area { width: var(--natural); }
.later { fill: var(--paper); opacity: 0.88; }
.arrow { stroke: var(--mark); stroke-width: 10; stroke-linecap: round; opacity: 0.3; }
.ring { fill: none; stroke: var(--mark); stroke-width: 3; }

.area > .spots { pointer-events: auto; }
.spots.pointing { cursor: pointer; }
.spots path { fill: none; stroke: var(--mark); stroke-width: 12; stroke-linecap: round; opacity: 0; }
.spots .on-bar path { stroke-width: 30; stroke-linecap: butt; }
.spots :is(circle, rect) { fill: var(--paper); stroke: var(--mark); vector-effect: non-scaling-stroke; }
.spots circle { stroke-width: 2.2; }
.spots rect { stroke-width: 1.5; }
.spots .box { fill: var(--mark); stroke: none; opacity: 0; }
.spots .lit .box { opacity: 0.15; }
/* Squares would crowd the circles. A pointer brings them out, and without circles they are the game. */
@media (hover: hover) { .spots:has(circle) .on-bar:not(.lit) rect { opacity: 0; } }
.rewound .spots > * { display: none; }
.spots .lit path { opacity: 0.25; }
.spots .lit :is(circle, rect) { fill: var(--mark); }
@media (prefers-reduced-motion: no-preference) { .inviting circle { animation: invite 0.6s 8 alternate ease-in-out; } }
@keyframes invite { to { stroke-width: 6; } }
@media print { .spots { display: none; } }

.stacked { display: none; padding: 6px 0; }
.stacked .frame + .frame { margin-top: 8px; }
@container (width < ${STACKED_BELOW}px) {
  .stacked { display: block; }
  /* The image stays, for its alt text. */
  .whole { position: absolute; width: 1px; height: 1px; overflow: clip; opacity: 0; }
  .panels .controls { display: none; }
}
.heading { font-size: 17px; font-weight: 700; line-height: 1.25; }
.key, .note, .count { font-size: 13px; color: var(--quiet); }
.sentence { display: flex; gap: 8px; }
.sentence b { flex: none; width: 20px; height: 20px; text-align: center; }
.sentence b { color: var(--paper); background: var(--ink); border-radius: 50%; }
.verdict { font-weight: 700; }
.harm { color: light-dark(#b9241a, #ff9084); }

.controls { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; padding: 2px 10px 8px; }
.controls:not(:has(button:not([hidden]))) { display: none; }
button { min-width: 58px; min-height: 28px; padding: 0 10px; font: inherit; font-size: 13px; }
button { color: inherit; cursor: pointer; background: none; border: 1px solid var(--quiet); border-radius: 99px; }
:focus-visible { outline: 3px solid var(--mark); outline-offset: 1px; }
.scrubber { flex: 1; min-width: 80px; min-height: 28px; margin: 0; accent-color: var(--mark); }
.zoom { margin-left: auto; }
.tabs { display: flex; margin-left: auto; }
.zoom:not([hidden]) + .tabs { margin-left: 0; }
.tabs button:first-child { border-radius: 99px 0 0 99px; }
.tabs button:last-child { border-radius: 0 99px 99px 0; border-left: 0; }
.tabs [aria-pressed=true] { color: var(--paper); background: var(--quiet); }
/* Two lines fit beside the buttons, so that a sentence doesn't move the page. */
.beat { flex: 1 1 0; min-width: 0; padding: 0 4px; font-size: 13px; line-height: 14px; }
@container (width < 640px) { .beat { flex-basis: 100%; order: 1; min-height: 42px; } }
.caption { flex: 1 0 100%; padding: 0; }
.caption:not(:empty) { min-height: 2.8em; padding-left: 8px; border-left: 3px solid var(--mark); }
.caption:empty { margin-top: -6px; }
.scrubber ~ .caption { min-height: 1.4em; font-variant-numeric: tabular-nums; }
@container (width < 640px) { .scrubber ~ .caption { min-height: 2.8em; } }
@media (pointer: coarse) { button, .scrubber { min-height: 36px; } }
@media print { .controls { display: none; } }
`;
