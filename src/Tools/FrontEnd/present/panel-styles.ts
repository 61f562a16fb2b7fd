// Lays a <control-panel>'s inputs out for a slide. They form a strip of one or two rows, which leaves the picture the
// whole width. Beside a narrow picture, and around the map, they keep the layout that they have in the book.
const STRIP = ":host(:not(.two-columns, .with-map))";

export const PANEL_STYLES = new CSSStyleSheet();
PANEL_STYLES.replaceSync(`
.inputs { margin-bottom: 2px; padding: 2px 10px; line-height: 1.2; }
button { min-height: 1.55em; }
.earlier, .next-round { display: none; }
.static { margin: 0; font-size: 14px; }
.lesson:not(:empty) { margin: 0; padding: 2px 10px; font-size: 21px; line-height: 1.2; }
:host(.crowded) .lesson { position: absolute; top: 100%; }
:host(.crowded) .picture { flex: 1; }
.menu { font-size: 24px; }
:host(.explained) .lesson, :host(.with-map) .picture { display: none; }

${STRIP} .inputs { container-type: normal; display: flex; flex-wrap: wrap; align-items: center; gap: 2px 1.2em; }
${STRIP} :is(fieldset, .attack) { display: contents; }
${STRIP} .row { display: flex; gap: 0.6em; min-height: 0; }
${STRIP} .row.slider { flex: 1 1 auto; }
${STRIP} .name { flex: none; }
${STRIP} .row[role=radiogroup] > .name { align-self: center; line-height: inherit; }
${STRIP} input[type=range] { flex: 1; width: 7em; height: 1.55em; }
${STRIP} .readout { order: 1; width: var(--longest); }
${STRIP} .options { column-gap: 0.8em; }
${STRIP} .options label { min-height: 1.55em; }
${STRIP} .order { flex-wrap: wrap; row-gap: 0; }
${STRIP} .footer { flex: 1 1 auto; margin: 0; }
${STRIP} .footer:has(.goal:empty) { flex-grow: 0; }
${STRIP} :is(.goal, .verdict, .feedback):empty { display: none; }
${STRIP} .announcement { position: absolute; }
${STRIP} .aim { flex-basis: 36em; font-size: 1em; }
${STRIP} .feedback { order: 1; flex: 1 1 auto; padding-block: 2px; }
${STRIP} .chip { order: 2; }
${STRIP} .static { order: 3; }
`);
