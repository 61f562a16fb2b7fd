// What a cell puts out while it runs, in the place of what stood there before. An output that comes out as it was is left
// alone, so that nothing moves on a page whose cells say again what is printed.
const parse = (html) => {
  const template = document.createElement("template");
  template.innerHTML = html;
  return template.content.firstElementChild;
};

const isEqual = (a, b) => a === b
  || (a && b && typeof a === "object" && typeof b === "object" && Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((key) => isEqual(a[key], b[key])));

// The page adds to charts, and to what scrolls, and writes styles in its own way: what counts is the data of a chart, and
// the text and the tags of all else.
const figureOf = (element) => element.querySelector(':scope > script[type="application/json"]')?.textContent;
const contentOf = (element) =>
  element.className + element.innerHTML.replace(/ (style|open|tabindex|translate|data-more|data-long)="[^"]*"/g, "")
    .replace(/<style>.*?<\/style>/gs, "");
const isSame = (a, b) => {
  const [one, other] = [figureOf(a), figureOf(b)];
  return one && other ? isEqual(JSON.parse(one), JSON.parse(other)) : !one && !other && contentOf(a) === contentOf(b);
};

const isBeginning = (element, old) =>
  element.matches(".stream") && old.className === element.className && old.textContent.startsWith(element.textContent);

// Displays may be updated by later cells, though not where a cell has run again since.
const named = new Map();
const owners = new WeakMap();
// Each cell's panels of controls. They hold the reader's values, so they outlast a run that ends in an error.
const panels = new WeakMap();
const isPanel = (element) => element.localName === "control-panel";

export class Outputs {
  #place;
  #outputs = [];
  #isWaiting = false;

  /** @param {Element} place Where outputs stand. */
  constructor(place) {
    this.#place = place;
    owners.set(place, this);
    place.setAttribute("aria-busy", "true");
    for (const old of place.children) delete old.dataset.new;
    const shown = [...place.children].filter(isPanel);
    panels.set(place, [...shown, ...(panels.get(place) ?? []).slice(shown.length)]);
  }

  add(html, id) {
    const output = { element: parse(html) };
    if (!output.element) return;
    this.#outputs.push(output);
    if (id) named.set(id, { output, owner: this });
    this.#settleSoon();
  }

  update(id, html) {
    const { output, owner } = named.get(id) ?? {};
    if (!output) return;
    const element = parse(html);
    if (output.element.parentNode) put(element, output.element);
    output.element = element;
    owner.#settleSoon();
  }

  clear() {
    this.#outputs = [];
  }

  /** Puts elements in the place of all that the cell has put out. */
  show(elements) {
    this.#outputs = elements.map((element) => ({ element }));
  }

  /** The cell was stopped. Its panels hold the reader's values, so those that it didn't reach stay. */
  keepPanels() {
    const reached = this.#outputs.filter(({ element }) => isPanel(element)).length;
    const rest = panels.get(this.#place).slice(reached).filter((panel) => panel.isConnected);
    this.#outputs.push(...rest.map((element) => ({ element })));
  }

  /** The cell has ended: what it did not put out again goes. */
  end() {
    this.#settle(true);
    while (this.#place.children.length > this.#outputs.length) this.#place.lastElementChild.remove();
    this.#place.removeAttribute("aria-busy");
  }

  #settleSoon() {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    requestAnimationFrame(() => this.#settle(!this.#place.ariaBusy));
  }

  #settle(isOver) {
    this.#isWaiting = false;
    if (owners.get(this.#place) !== this) return;
    this.#outputs.forEach(({ element }, i) => {
      if (this.#place.children[i] === element) return;
      // A panel of controls stays, with the reader's values, and takes over the new one's outputs.
      if (isPanel(element) && this.#reusePanel(i)) return;
      const old = this.#place.children[i];
      if (old && (isSame(old, element) || (!isOver && isBeginning(element, old)))) old.dataset.new = "";
      else put(element, old, this.#place);
    });
  }

  /** Shows an output in the panel that was at its position among the cell's panels, if there was one. */
  #reusePanel(index) {
    const output = this.#outputs[index];
    const position = this.#outputs.slice(0, index).filter(({ element }) => isPanel(element)).length;
    const panel = panels.get(this.#place)[position];
    if (!panel?.take) return false;
    // The panel has to be on the page before it can draw, or ask its cell for the reader's values.
    const old = this.#place.children[index] ?? null;
    if (old !== panel) this.#place.insertBefore(panel, old);
    if (panel !== output.element && !panel.take(output.element)) return false;
    output.element = panel;
    panel.dataset.new = "";
    return true;
  }
}

// Drawn in the same moment, so that the page never sees a chart without its height.
const put = (element, old, place) => {
  element.dataset.new = "";
  if (old) old.replaceWith(element);
  else place.append(element);
  window.book.adopt(element);
};
