// The debugger's shadow root inherits the book's variables, but none of its rules.
export const STYLES = `
:host { display: block; --fault: light-dark(#b9241a, #ff9084); --changed: light-dark(#fff06b, #6b5d00); }
* { box-sizing: border-box; }
:focus-visible { outline: 3px solid var(--accent); outline-offset: -2px; }
section { padding: 0.7rem; background: var(--paper); border: 1px solid var(--line); border-radius: 8px; }
section { font-size: 0.85rem; overflow-wrap: anywhere; }
p { margin: 0.3rem 0; }
.quiet, dt, small { color: var(--quiet); font-size: 0.78rem; }
.fault { color: var(--fault); }
.verdict { padding-left: 0.5rem; font-weight: 600; color: var(--fault); border-left: 3px solid; }
.event { min-height: 4.8em; }

.controls { display: flex; flex-wrap: wrap; align-items: center; gap: 0.22rem; margin-bottom: 0.4rem; }
button { padding: 0.2rem 0.42rem; font: inherit; color: inherit; cursor: pointer; }
button { background: none; border: 1px solid var(--quiet); border-radius: 99px; }
button[aria-disabled="true"] { opacity: 0.45; cursor: default; }
button[aria-current="true"] { color: var(--paper); background: var(--text); }

ul { margin: 0; padding: 0; list-style: none; }
.node { padding: 0.35rem 0 0.35rem 0.4rem; border-top: 1px solid var(--line); border-left: 3px solid transparent; }
.node.active { border-left-color: var(--text); }
.facts { display: flex; flex-wrap: wrap; gap: 0 0.6rem; }
.own { gap: 0 0.9rem; font: 0.74rem/1.6 var(--mono); }
mark { padding: 0 0.2rem; font-weight: 600; color: var(--text); background: var(--changed); border-radius: 3px; }
.leader { padding: 0 0.5rem; color: var(--paper); background-color: var(--hue-line); border-radius: 99px; }
mark.leader, .entry.changed { box-shadow: 0 0 0 3px var(--changed); }
.value, .entry { padding: 0.1rem 0.2rem; background-color: var(--hue-fill); border: 1px solid var(--hue-line); }
.value, .entry { margin-top: 0.25rem; border-radius: 4px; }
.log { display: grid; grid-template-columns: repeat(5, minmax(0, 1fr)); gap: 0.25rem; min-height: 2.6rem; }
.log small { grid-column: 1 / -1; align-self: center; }
.entry { font-size: 0.68rem; line-height: 1.3; text-align: center; }
.entry span { white-space: nowrap; }
.entry.pending { background: none; border-style: dashed; }

dl { display: grid; grid-template-columns: fit-content(45%) 1fr; gap: 0 0.8rem; align-items: baseline; margin: 0; }
dd { margin: 0; font: 0.78rem/1.5 var(--mono); }
summary { margin-top: 0.5rem; cursor: pointer; }
@media print { .controls { display: none; } }
`;
