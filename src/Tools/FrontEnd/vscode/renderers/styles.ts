// Takes the book's own rules for the parts that the editor shows too.
import { fetchText, loaderOf } from "./loading";

const CLASSES = [
  "question", "option", "feedback", "interactive", "clear-answer", "prediction", "guess-verdict", "prompt", "predict",
  "change", "exercise-help", "help-buttons", "chart", "frame", "plot", "slider", "choices", "chosen",
];
/** The colors of C#. Other outputs may use such short names too. */
const CODE = /^\.[kstmnc]$/;
const SHARED = new RegExp(`^(:is\\()?\\.(${CLASSES.join("|")})\\b`);

const OWN = `
  course-text { display: block; }
  course-text :is(button, .feedback, .prediction, .prompt), .chart button { box-sizing: border-box; }
  course-text button { font: inherit; color: inherit; cursor: pointer; }
  course-text .editor-only, course-text .if-edited { display: none; }
  course-text.question { margin: 0; }
  .question .options, .prediction, .exercise-help, .prompt { max-width: 52rem; }
  .prediction { margin: 0.5rem 0; padding-block: 0.6rem; }
  .show-explanation { margin: 0.4rem 0; font-size: inherit; }
  .ask { margin-top: 0.5rem; }
  .ask p { margin: 0; }
  .ask strong { margin-right: 0.3em; color: var(--task); }
  .ask .help-buttons { flex-wrap: wrap; font-size: inherit; }
  .help-buttons .estimate { margin-left: 0; }
  course-text [data-shortcut]::after {
    content: "Keyboard: " attr(data-shortcut);
    align-self: center; margin-left: 0.8em; font-size: 0.8rem; color: var(--vscode-descriptionForeground);
  }
  .solution pre { padding: 0.6rem; overflow-x: auto; background: var(--raised); }
  .solution code { padding: 0; color: var(--text); background: none; }
  /* A check offers the first hint, but the exercise's buttons know which one is next. */
  .output [role="status"][style^="border-left"] > div:has(> code) { display: none; }
  /* VS Code can leave a hidden output over other cells, where its box and a chart's layers would take the clicks. */
  .output_container:has(> [style*="visibility: hidden"]),
  [style*="visibility: hidden"] > .output_container { clip-path: inset(50%); }
  /* A round's tick sticks out at the top. */
  control-panel { max-width: 900px; padding-top: 0.75em; }
  /* The smallest scale that fit.ts uses. */
  control-panel.compact diagram-view { --shrink: 0.8; }
control-panel img, diagram-view img { max-width: 100%; }
control-panel pre { margin: 0.5em 0; white-space: pre-wrap; }
.chart { max-width: 900px; margin: 0; color: var(--text); }`;

export const isDark = (): boolean =>
  document.body.matches(".vscode-dark, .vscode-high-contrast:not(.vscode-high-contrast-light)");

export const loadStyles = loaderOf("book.css", async (url) => adoptStyles(await fetchText(url)));

async function adoptStyles(css: string): Promise<CSSStyleSheet> {
  const book = new CSSStyleSheet();
  await book.replace(css);
  const colors = (book.cssRules[0] as CSSStyleRule).style;
  const variables = [...colors].filter((name) => name.startsWith("--")).map((name) => `${name}: ${colors.getPropertyValue(name)};`);
  const styles = new CSSStyleSheet();
  styles.replaceSync(`
    course-text, failure-replay, control-panel, .chart { ${variables.join(" ")} }
    course-text, failure-replay, control-panel, .chart, diagram-view { color-scheme: var(--course-scheme); }
    body { --course-scheme: light; }
    body:is(.vscode-dark, .vscode-high-contrast:not(.vscode-high-contrast-light)) { --course-scheme: dark; }
    ${sharedRules(book.cssRules)} ${OWN}`);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, styles];
  return styles;
}

function sharedRules(rules: CSSRuleList): string {
  return [...rules].map((rule) => {
    if (rule instanceof CSSMediaRule) return `@media ${rule.conditionText} { ${sharedRules(rule.cssRules)} }`;
    if (!(rule instanceof CSSStyleRule)) return "";
    if (CODE.test(rule.selectorText)) return `.solution ${rule.cssText}`;
    return SHARED.test(rule.selectorText) ? rule.cssText : "";
  }).join("\n");
}
