// Red and green are the outcome map's. A win is neither, because the reader succeeded and the design failed.
export const ATTACK_STYLES = `
.attack { display: flex; flex-wrap: wrap; grid-column: 1 / -1; align-items: center; gap: 0.25em 0.5em; }
.attack { padding-block: 0.15em; }
.attack p { margin: 0; }
.aim { flex: 1 1 14em; font-size: 1.08em; }
.aim b { color: var(--task); }
.tools { display: flex; flex-wrap: wrap; gap: 0.4em; }
.attack button { font-size: 0.9em; }
.attack button:disabled { color: var(--quiet); border-color: var(--line); }
.feedback { flex: 1 0 100%; margin: 0; box-sizing: border-box; }
.feedback:not([data-tone=plain]) { padding: 0.2em 0.5em; font-weight: 700; border-radius: 4px; }
.attack, .verdict { scroll-margin-bottom: 6em; }
.attack .feedback { padding-block: 0.2em; }
.feedback[data-tone=win] { background: var(--win-ground); }
.feedback[data-tone=partial] { background: light-dark(#fbeec4, #463a14); }
.feedback[data-tone=safe] { background: light-dark(#cdebdf, #17392d); }
.feedback[data-tone=harm] { background: light-dark(#fbdcd9, #4a211e); }
.chips { display: contents; }
.attack .chip { flex: 0 1 auto; text-align: left; border-color: light-dark(#b9241a, #ff9084); border-radius: 1em; }
.chip::after { content: " ✕" / ""; }
.attack .chip.idle { color: var(--quiet); border: 1px dashed var(--quiet); }
.lesson { margin: 0; font-family: var(--sans); line-height: 1.45; color: var(--text); white-space: normal; }
.lesson:not(:empty) { margin-block: 0.3em; padding: 0.3em 0.9em; border-left: 4px solid var(--accent); }
.menu { position: absolute; z-index: 5; width: max-content; max-width: min(38em, 96%); max-height: 100%; }
.menu { overflow: auto; padding: 0.3em; font-family: var(--sans); color: var(--text); white-space: normal; }
.menu { background: var(--raised); border: 1px solid var(--quiet); border-radius: 8px; box-shadow: 0 4px 16px #0004; }
.menu p { margin: 0; padding: 0.2em 0.6em; font-size: 0.85em; color: var(--quiet); }
.menu pre { margin: 0; padding: 0.4em 0.6em; font-size: 0.8em; white-space: pre-wrap; }
.menu button { display: block; width: 100%; font-size: 0.95em; text-align: left; border: 0; border-radius: 5px; }
.menu :focus-visible { outline-offset: -3px; }
.menu button:hover { background: var(--line); }
.strip:not([hidden]) { display: flex; flex-wrap: wrap; align-items: center; gap: 0.25em; }
.menu.strip { box-sizing: border-box; width: 100%; max-width: none; }
.menu.strip button { width: auto; font-size: 0.85em; border: 1px solid var(--line); }
.menu.strip pre { width: 100%; }
@media (pointer: coarse) { .menu button { min-height: 36px; } }
.still img { max-width: 100%; }
/* Controls that stick would cover the arrows of a phone's picture. */
@media (width < 46rem) { .inputs:has(.attack) { position: relative !important; top: 0 !important; } }
`;
