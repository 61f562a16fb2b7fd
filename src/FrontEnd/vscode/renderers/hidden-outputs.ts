// Hides the outputs of closed explanations. VS Code gives each output an element with its ID, and follows its height.
const NOTE = "This result opens with the explanation.";
const sheet = new CSSStyleSheet();

/** Shows all the others. A rule also applies to an output that VS Code draws later, when it comes into view. */
export function hideOutputs(ids: string[]): void {
  const outputs = `:is(${ids.map((id) => `#${CSS.escape(id)}`).join(", ")})`;
  sheet.replaceSync(`
    ${outputs} > * { display: none !important; }
    ${outputs}::before {
      content: "${NOTE}"; font-family: var(--vscode-font-family); color: var(--vscode-descriptionForeground);
    }`);
  const adopted = document.adoptedStyleSheets;
  if (!adopted.includes(sheet)) document.adoptedStyleSheets = [...adopted, sheet];
}
