// Turns the <failure-replay> of a challenge's report into a debugger. It lives in a shadow root, so the output's own
// HTML stays as the engine sent it, for the code that compares and restores outputs.
import { element } from "../../dom";
import { Debugger } from "./debugger";
import { parseReplay } from "./replay";
import { STYLES } from "./styles";

class FailureReplay extends HTMLElement {
  connectedCallback(): void {
    const data = this.shadowRoot ? undefined : parseReplay(this.dataset.replay ?? "");
    if (!data) return;
    const { root } = new Debugger(data);
    const styles = new CSSStyleSheet();
    styles.replaceSync(STYLES);
    const shadow = this.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = [styles];
    shadow.append(root);
    if (this.firstElementChild) shadow.append(storyboard());
  }
}

function storyboard(): HTMLElement {
  return element("details", {}, element("summary", {}, "Storyboard of the key events"), element("slot"));
}

customElements.define("failure-replay", FailureReplay);
