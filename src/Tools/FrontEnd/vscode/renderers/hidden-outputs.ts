// Hides the outputs that give an answer away. VS Code gives each output an element with its ID, and follows its height.
import type { HideOutputs } from "../contract";

const sheet = new CSSStyleSheet();

/** Shows all the others. A rule also applies to an output that VS Code draws later, when it comes into view. */
export function hideOutputs({ hidden, unanswered }: HideOutputs): void {
  sheet.replaceSync(rulesFor(hidden, "This result opens with the explanation.")
    + rulesFor(unanswered, "This result appears after your prediction."));
  const adopted = document.adoptedStyleSheets;
  if (!adopted.includes(sheet)) document.adoptedStyleSheets = [...adopted, sheet];
}

function rulesFor(ids: string[], note: string): string {
  const outputs = `:is(${ids.map((id) => `#${CSS.escape(id)}`).join(", ")})`;
  return `
    ${outputs} > * { display: none !important; }
    ${outputs}::before {
      content: "${note}"; font-family: var(--vscode-font-family); color: var(--vscode-descriptionForeground);
    }`;
}
