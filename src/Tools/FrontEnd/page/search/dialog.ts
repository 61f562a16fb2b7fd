import { button, element } from "../../dom";
import type { Highlighted, Result, Search } from "../../search/entries";
import { bookUrl } from "../scripts";
import { loadSearch } from "./loader";

function render(text: Highlighted, className: string, isCode: boolean): HTMLElement {
  const pieces = text.map((piece) => (piece.isMatch ? element("mark", {}, piece.text) : piece.text));
  return element("span", { className, translate: !isCode }, ...pieces);
}

function renderResult(result: Result, index: number): HTMLAnchorElement {
  return element(
    "a",
    { id: `search-result-${index}`, href: bookUrl(result.url), role: "option", tabIndex: -1 },
    render(result.title, "result-title", result.isTitleCode),
    element("span", { className: "result-page" }, result.pageTitle),
    render(result.snippet, "result-snippet", result.isSnippetCode),
  );
}

function describe(shown: number, total: number): string {
  if (total === 0) return "No results. Try fewer or different words.";
  if (shown < total) return `The best ${shown} of ${total} results`;
  return total === 1 ? "1 result" : `${total} results`;
}

/** A modal combobox: the focus stays in the text field while the arrow keys select a result. */
export class SearchDialog {
  readonly #input = element("input", {
    type: "text", role: "combobox", ariaLabel: "Search the book", ariaAutoComplete: "list", ariaExpanded: "false",
    placeholder: "Search the book", autocomplete: "off", spellcheck: false, enterKeyHint: "go", maxLength: 200,
  });
  readonly #status = element("p", { role: "status" });
  readonly #list = element("div", { id: "search-results", role: "listbox", ariaLabel: "Results", hidden: true });
  readonly #dialog = element("dialog", { className: "search-dialog", ariaLabel: "Search" });
  #options: HTMLAnchorElement[] = [];
  #selected = 0;
  #search: Search | undefined;
  #isLoading = false;

  constructor() {
    const close = () => this.#dialog.close();
    this.#input.setAttribute("aria-controls", this.#list.id);
    this.#dialog.append(element("div", { className: "search-field" }, this.#input, button("Close", close)));
    this.#dialog.append(this.#status, this.#list);
    this.#input.addEventListener("input", () => this.#update());
    this.#input.addEventListener("keydown", (event) => this.#onKey(event));
    // The arrow keys would otherwise turn the page behind the dialog.
    this.#dialog.addEventListener("keydown", (event) => event.stopPropagation());
    // A click on the backdrop targets the dialog itself. A result may be on this page, so it closes the dialog too.
    this.#dialog.addEventListener("click", ({ target, ctrlKey, metaKey }) => {
      const followsLink = (target as Element).closest("a") && !ctrlKey && !metaKey;
      if (target === this.#dialog || followsLink) close();
    });
    document.body.append(this.#dialog);
  }

  open(): void {
    if (!this.#dialog.open) this.#dialog.showModal();
    this.#input.focus();
    this.#input.select();
    if (!this.#search && !this.#isLoading) void this.#load();
  }

  async #load(): Promise<void> {
    this.#isLoading = true;
    this.#status.textContent = "Loading the index…";
    try {
      this.#search = await loadSearch();
      this.#update();
    } catch (error) {
      const advice = "Reload the page, or build the book again.";
      this.#status.textContent = `Search isn't available. ${(error as Error).message} ${advice}`;
    } finally {
      this.#isLoading = false;
    }
  }

  #update(): void {
    if (!this.#search) return;
    const { results, total } = this.#search(this.#input.value);
    this.#options = results.map(renderResult);
    this.#list.replaceChildren(...this.#options);
    this.#list.hidden = total === 0;
    this.#input.ariaExpanded = String(total > 0);
    this.#status.textContent = this.#input.value.trim()
      ? describe(results.length, total)
      : "Search the chapters, challenges, labs, glossary, guides and API.";
    this.#select(0);
  }

  #select(index: number): void {
    this.#selected = index;
    this.#options.forEach((option, at) => { option.ariaSelected = String(at === index); });
    const option = this.#options[index];
    if (option) this.#input.setAttribute("aria-activedescendant", option.id);
    else this.#input.removeAttribute("aria-activedescendant");
    option?.scrollIntoView({ block: "nearest" });
  }

  #onKey(event: KeyboardEvent): void {
    const count = this.#options.length;
    if (count === 0 || event.isComposing) return;
    if (event.key === "ArrowDown") this.#select((this.#selected + 1) % count);
    else if (event.key === "ArrowUp") this.#select((this.#selected + count - 1) % count);
    else if (event.key === "Enter") this.#options[this.#selected]?.click();
    else return;
    event.preventDefault();
  }
}
