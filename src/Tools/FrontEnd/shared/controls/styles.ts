// The variables are those of book.css, except for the counts that map.ts sets and the scale that fit.ts sets.

/** For the outputs, which are outside the shadow root. */
export const OUTPUT_STYLES = `
control-panel diagram-view { zoom: var(--shrink, 1); }
control-panel diagram-view::part(controls),
control-panel diagram-view::part(player) { zoom: calc(1 / var(--shrink, 1)); }
control-panel .picture { margin: 0; }
control-panel .description { padding-block: 0.1em; }
control-panel .chart .frame { overflow-y: hidden; }
`;

const MAP = `
.map, .captions { display: contents; }
.grid { display: grid; grid-column: 1 / -1; gap: 2px 0; margin-block: 2px; font-size: 0.87em; line-height: 1.2; }
.grid { grid-template-rows: auto repeat(var(--down), var(--row, 2.7em)); }
.grid { grid-template-columns: fit-content(30%) repeat(var(--across), minmax(0, 1fr)); }
.dense .grid { --row: clamp(1.1em, 10em / var(--down), 1.9em); }
.too-large :is(.grid, .legend), .dense small { display: none; }
.sweep { display: flex; grid-column: 1 / -1; align-items: center; gap: 0.6em; }
.progress, .legend { font-size: 0.8em; line-height: 1.15; color: var(--quiet); }
.try-all { width: 10.6em; padding: 0; font-size: 0.9em; white-space: nowrap; }
.heading { font-size: 0.92em; font-weight: 600; }
.top { align-self: end; text-align: center; overflow-wrap: anywhere; }
.tick { justify-self: center; font-weight: 400; white-space: nowrap; }
.side { align-self: center; padding-right: 0.5em; text-align: right; }
.safe { --fill: light-dark(#cdebdf, #17392d); --stroke: light-dark(#087a55, #5cc9a0); }
.lucky { --fill: light-dark(#ecdaf0, #3a2843); --stroke: light-dark(#8a4a9c, #cfa4ee); }
.refused { --fill: light-dark(#dfe3e8, #32383f); }
.harm { --fill: light-dark(#fbdcd9, #4a211e); --stroke: light-dark(#b9241a, #ff9084); }
.win { --fill: var(--win-ground); --stroke: var(--win); }
/* Green would pass for a win. */
.with-goal .safe { --fill: var(--paper); --stroke: var(--quiet); }
.failed { --fill: var(--warning-ground); --stroke: var(--warning); }
button.setting { position: relative; min-width: 0; min-height: 0; margin: 0 1px; padding: 0; border: 0; }
button.setting { border-radius: 4px; background: var(--fill, none); }
button.setting:enabled:hover { border: 2px solid var(--quiet); }
.grid button.setting[aria-current] { border: 3px solid var(--text); }
/* An outline would cut through a label that several cells share. */
.strip .grid { --row: 3em; }
.strip .grid button.setting[aria-current] { border-width: 5px 0; }
.setting:focus-visible { outline-offset: 0; }
.caption { position: relative; display: grid; place-content: center; margin: 0 1px; }
.caption { overflow: hidden; pointer-events: none; }
.caption { container: caption / inline-size; border: 1px solid var(--stroke, var(--quiet)); border-radius: 4px; }
.caption.untried { color: var(--quiet); border-style: dashed; }
.caption > * { overflow: hidden; text-align: center; text-overflow: ellipsis; white-space: nowrap; }
.caption > * { justify-self: center; max-width: calc(100cqw - 4px); line-height: 1.08; background: var(--fill, none); }
.caption small { font-size: 0.88em; }
/* A label that doesn't fit wraps out of sight instead of being cut off. The legend has it. */
.strip .caption b { display: flex; flex-wrap: wrap; justify-content: center; height: 1.08em; white-space: pre; }
@container caption (width < 8em) { .caption small { display: none; } }
@container caption (width < 4em) {
  .caption b span { display: none; }
  .caption b { max-width: none; background: none; }
}
@container (width >= 44em) {
  fieldset:has(.beside) { grid-template-columns: fit-content(18%) minmax(5em, 1fr) auto minmax(0, 60%); }
  fieldset:has(.beside) { column-gap: 0.6em; }
  fieldset:has(.beside) .readout { width: min(var(--longest), 9em); }
  fieldset:has(.beside) :is(.row, .sweep) { grid-column: 1 / 4; }
  .beside .grid { grid-area: 1 / 4 / span calc(var(--controls) + 1); }
  fieldset:has(.strip) { grid-template-columns: fit-content(24%) minmax(0, 1fr) 9.6em; }
  fieldset:has(.strip) [type=range] { justify-self: center; width: calc(100% - 100% / var(--across) + 16px); }
  .strip .sweep { display: contents; }
  .strip .progress { grid-area: 2 / 1; align-self: center; min-width: 8em; contain: inline-size; }
  .strip .grid { grid-area: 2 / 2; }
  .strip .legend { grid-area: 3 / 2 / auto / -1; min-height: 1.15em; }
  .strip .try-all { grid-area: 2 / 3; align-self: center; }
}
@container (width < 480px) { .minor { display: none; } }
/* With a map, controls that stick would cover most of a phone. */
@media (width < 46rem) { .inputs:has(.map) { position: relative !important; top: 0 !important; } }
`;

export const STYLES = `
:host { display: block; }
* { box-sizing: border-box; }
.inputs { container-type: inline-size; margin-bottom: 6px; padding: 0.35em 0.9em; line-height: 1.35; }
.inputs { position: relative; font-family: var(--sans); color: var(--text); background: var(--raised); white-space: normal; }
.inputs { border: 1px solid var(--line); border-left: 4px solid var(--accent); border-radius: 6px; }
fieldset { display: grid; grid-template-columns: fit-content(34%) minmax(0, 1fr) 12em; gap: 0 0.9em; }
fieldset { min-width: 0; margin: 0; padding: 0; border: 0; }
.row { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; align-items: center; min-height: 1.75em; }
.name { font-weight: 600; overflow-wrap: anywhere; }
.readout { grid-area: 1 / 3; font-variant-numeric: tabular-nums; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
input { margin: 0; accent-color: var(--accent); cursor: pointer; }
input:disabled, button:disabled { cursor: default; }
input[aria-disabled] { opacity: 0.4; cursor: default; }
input[type=range] { grid-area: 1 / 2; width: 100%; height: 1.75em; touch-action: pan-y; }
input:not([type=range]) { flex: none; width: 1.15em; height: 1.15em; }
.options { display: flex; flex-wrap: wrap; grid-column: 2 / -1; column-gap: 1.1em; }
.row[role=radiogroup] > .name { align-self: start; line-height: 1.75em; }
.options label, .toggle { display: flex; align-items: center; gap: 0.4em; min-height: 1.75em; }
.toggle { justify-self: start; }
.order .options { gap: 0.3em; padding-top: 0.25em; }
.order .hint { grid-column: 2 / -1; font-size: 0.85em; color: var(--quiet); }
.order .step { padding: 0 0.6em; border-radius: 6px; }
.order .step[aria-pressed=true] { color: var(--paper); background: var(--text); border-color: var(--text); }
.footer { display: flex; align-items: center; gap: 0.6em; margin-top: 0.1em; }
.footer p { flex: 1; margin: 0; }
.goal { display: grid; align-items: center; }
.goal > span { grid-area: 1 / 1; }
.found .task, :not(.found) > .success { visibility: hidden; }
.success { color: var(--win); }
/* It lies on the border, so that nothing moves when it appears. */
.earlier { position: absolute; top: -0.9em; left: 0.9em; margin: 0; padding: 0 0.6em; border-radius: 99px; }
.earlier { font-size: 0.8em; font-weight: 600; line-height: 1.25; color: var(--win); background: var(--win-ground); }
.earlier:empty { display: none; }
/* So does this. */
.next-round { position: absolute; right: 0.9em; bottom: -1.55em; font-size: 0.95em; font-weight: 650; }
.next-round { color: var(--paper); background: var(--win); border-color: var(--win); }
.inputs:has(.next-round:not([hidden])) { z-index: 1; }
.next-round::after { content: " ↓" / ""; }
.announcement { width: 1px; height: 1px; margin: -1px 0 0; overflow: hidden; clip-path: inset(50%); }
.goal b { color: var(--task); }
.verdict { flex: none; width: 6em; font-weight: 600; color: var(--quiet); text-align: right; white-space: nowrap; }
.verdict.met { color: var(--accent); }
.verdict[data-tone=win] { color: var(--win); }
button { flex: none; min-width: 4.6em; min-height: 1.9em; padding: 0 0.7em; font: inherit; color: inherit; cursor: pointer; }
button { background: none; border: 1px solid var(--quiet); border-radius: 99px; }
button[aria-disabled=true] { color: var(--quiet); border-color: var(--line); cursor: default; }
:focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; }
.picture { position: relative; display: flow-root; }
.outdated slot { opacity: 0.4; transition: opacity 0s 0.15s; }
slot { display: flow-root; }
.flowing { display: flex; flex-wrap: wrap; align-items: start; column-gap: 8px; }
.flowing::slotted(*) { max-width: 100%; }
.flowing::slotted(:is(.chart, pre, :first-child:nth-last-child(odd))) { width: 100%; }
::slotted(:last-child) { margin-bottom: 0 !important; }
.notice { position: absolute; z-index: 3; top: 0.6em; left: 50%; translate: -50%; width: max-content; max-width: 94%; }
.notice { margin: 0; font-family: var(--sans); color: var(--text); }
.notice:not(:empty) { padding: 0.4em 0.9em; background: var(--raised); border: 1px solid var(--quiet); border-radius: 6px; }
.notice button { margin-left: 0.7em; }
.picture:has(.notice:not(:empty)) { min-height: 4em; }
.static { margin: 0.3em 0 0; color: var(--quiet); }
/* Without a goal, the buttons don't need a row. */
.inputs { --buttons: 6em; }
.inputs:has(.show-map:not([hidden])) { --buttons: 10em; }
@container (width >= 52em) {
  fieldset:has(+ .footer .goal:empty) { display: inline-grid; width: calc(100% - var(--buttons)); vertical-align: top; }
  .footer:has(.goal:empty) { display: inline-grid; width: var(--buttons); vertical-align: top; }
  .footer:has(.goal:empty) { gap: 2px; padding-left: 0.5em; }
  .goal:empty, .verdict:empty { display: none; }
}
@container (width < 480px) {
  fieldset { grid-template-columns: auto minmax(0, 1fr); }
  .readout { grid-area: 1 / 2; text-align: right; }
  input[type=range], .options { grid-area: 2 / 1 / 3 / 3; }
  .order .hint { grid-column: 1 / -1; }
  .footer { flex-wrap: wrap; }
  .footer p { flex-basis: 100%; }
  .verdict { flex: 1; text-align: left; }
}
@media (pointer: coarse) { input[type=range] { height: 2.4em; } .options label, .toggle, button { min-height: 2.6em; } }
@media print { button:not(.setting), .static { display: none; } }
${MAP}`;
