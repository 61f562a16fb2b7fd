// Makes the predictions, questions, hints and links in Markdown cells work, without changing the notebook.
import type { ActivationFunction } from "vscode-notebook-renderer";
import type { QuestionData } from "../../contract";
import { button, element } from "../../dom";
import "../../shared/debugger/main";
import "../../shared/diagram/main";
import { addHelpButtons } from "../../shared/exercise-help";
import { guessLine, showGuess } from "../../shared/guess";
import { hash } from "../../shared/hash";
import { Question } from "../../shared/question";
import type {
  ExplanationState, HideOutputs, KeyboardMessage, KeyboardRequest, OpenExplanation, Prediction, ShowControls,
  ShowOpener, ShowStale, ShowVerdict, StaleRequest, TextRequest, TextState,
} from "../contract";
import { hideOutputs } from "./hidden-outputs";
import { keepAnswersUnspoken, menuOf, press, showShortcut, usesScreenReader } from "./keyboard";
import { collectHelp, foldAnswer, foldExplanation } from "./lesson-text";
import { showControls, showOpener, showOutput, showParts, showVerdict } from "./scrolling";
import { StaleMarks } from "./stale-marks";
import { loadStyles } from "./styles";

type Message =
  TextState | OpenExplanation | HideOutputs | ShowVerdict | ShowControls | ShowOpener | ShowStale | KeyboardMessage;

interface MarkdownIt {
  renderer: { render(tokens: unknown, options: unknown, env?: { outputItem?: { metadata?: { id?: string } } }): string };
  utils: { escapeHtml(text: string): string };
}

const PROMPTS: Record<string, string> = { "Predict.": "prompt predict", "Change one thing.": "prompt change" };

/** What LearnerNotebook.cs puts under the title, for a reader without this extension. */
const SETUP_NOTE = /<p><span class="editor-only"><strong>Using VS Code\?.*?<\/p>/;
/** In Restricted Mode, VS Code strips our elements from Markdown, so the text has no buttons. */
const TRUST_NOTE = `<blockquote><p><strong>VS Code is in Restricted Mode.</strong>
  Run any code cell, and choose <strong>Trust Folder &amp; Continue</strong>.</p></blockquote>`;

/** The IDs of the course's questions and discussions. Other people's notebooks have no command that opens a fold. */
const MAY_HAVE_ANSWER = /^q-|-why$/;

/** A prediction's answer comes first in its text, which may be part of an explanation. */
const ANSWER_FOLD = ":scope > details:first-child:not(.explanation), :scope > .explanation > summary + details";

const connected = new Set<CourseText>();
let send: (request: TextRequest | KeyboardRequest | StaleRequest) => void;

/** Wraps a Markdown cell. It stays as it is until the extension says that the notebook is one of the course's. */
class CourseText extends HTMLElement {
  #isSetUp = false;
  #isRevealed = false;

  get key(): string {
    return this.dataset.key!;
  }

  connectedCallback(): void {
    connected.add(this);
    if (MAY_HAVE_ANSWER.test(this.key)) keepAnswersUnspoken(this.parentElement!);
    send({ type: "load", key: this.key });
  }

  disconnectedCallback(): void {
    connected.delete(this);
  }

  update(state: TextState, sheet: CSSStyleSheet): void {
    if (!this.#isSetUp) this.#setUp(state, sheet);
    if (state.explanation) this.explain(state.explanation);
    if (state.isRevealed && !this.#isRevealed) this.#reveal();
    if (state.verdict) this.#showVerdict(state.verdict);
    if (state.prediction) this.#ask(state.prediction);
    showShortcut(this);
  }

  /** Without this extension, each text of an explanation has a fold of its own. With it, one button opens them all. */
  explain(state: ExplanationState): void {
    const fold = this.querySelector<HTMLElement>(":scope > .explanation");
    if (!fold) return;
    if (state === "open") {
      this.querySelector(".show-explanation")?.remove();
      return unfold(fold);
    }
    if (state === "offered" && !fold.hidden) {
      const show = button(fold.querySelector("summary")!.textContent, () => send({ type: "explain", key: this.key }));
      fold.after(element("div", { className: "show-explanation help-buttons" }, show));
    }
    fold.hidden = true;
  }

  // The fold only says to run the cell first, which has happened.
  #reveal(): void {
    this.#isRevealed = true;
    const fold = this.querySelector(ANSWER_FOLD);
    if (fold) unfold(fold);
  }

  #setUp({ picks, help, explanation, needsAnswerFold }: TextState, sheet: CSSStyleSheet): void {
    this.#isSetUp = true;
    // Each Markdown cell has its own shadow root, where VS Code has already put its colors for code.
    const root = this.getRootNode() as ShadowRoot;
    if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
    for (const lead of this.querySelectorAll("p > strong:first-child")) {
      if (Object.hasOwn(PROMPTS, lead.textContent)) lead.parentElement!.className = PROMPTS[lead.textContent]!;
    }
    if (help) this.#addHelp(help);
    if (this.key.startsWith("q-")) this.#addQuestion(picks);
    if (needsAnswerFold) foldAnswer(this);
    if (explanation) foldExplanation(this);
    this.addEventListener("click", (event) => this.#follow(event));
    // A double click would open the cell's source, which has the answers. Enter still does.
    if (help ?? this.querySelector(".predict, .options")) this.addEventListener("dblclick", (event) => event.stopPropagation());
  }

  #addHelp({ html, minutes }: NonNullable<TextState["help"]>): void {
    if (html) this.insertAdjacentHTML("beforeend", html);
    const help = html ? this.lastElementChild : collectHelp(this);
    if (help) addHelpButtons(help, minutes);
  }

  #addQuestion(picks: TextState["picks"]): void {
    const explanations = this.querySelector(":scope > details:last-of-type > ul");
    const options = explanations?.parentElement!.previousElementSibling;
    const right = [...explanations?.children ?? []].findIndex((item) => /^\s*. is right\./.test(item.textContent));
    if (!explanations || right < 0 || options?.children.length !== explanations.children.length) return;
    [this.className, options.className, explanations.className] = ["question", "options", "explanations"];
    const revision = hash(`${right} ${options.textContent}`);
    this.dataset.question = JSON.stringify({ key: this.key, right, revision } satisfies QuestionData);
    let tried = picks[revision] ?? [];
    const write = (next: number[]): void => send({ type: "pick", key: this.key, revision, picks: tried = next });
    new Question(this, { read: () => tried, write }).render();
  }

  #ask({ answer, choices, saved }: Prediction): void {
    const prompt = this.querySelector(".predict");
    const shown = prompt?.querySelector(".ask");
    // Every run updates the texts, and replacing the buttons could swallow a click.
    if (shown && !saved) return;
    shown?.remove();
    if (saved) return prompt?.append(element("div", { className: "ask" }, guessLine(saved, answer)));
    const buttons = choices.length > 0
      ? choices.map((guess) => button(guess, () => send({ type: "guess", key: this.key, guess })))
      : [button("Enter a number", () => send({ type: "guess", key: this.key }))];
    // A prompt may ask several things, of which only one is judged.
    const question = prompt?.textContent.match(/\?/g)?.length === 1 ? [] : [element("p", {}, answer.question ?? "")];
    prompt?.append(element("div", { className: "ask", role: "group", ariaLabel: "Your prediction" },
      ...question, element("div", { className: "help-buttons" }, ...buttons)));
  }

  #showVerdict({ answer, choices, saved }: Required<Prediction>): void {
    if (this.querySelector(".prediction")) return;
    this.prepend(Object.assign(showGuess(saved, answer, choices), { role: "status" }));
  }

  // VS Code would open another notebook at its top, and a guide or ticket as source.
  #follow(event: MouseEvent): void {
    const link = (event.target as Element).closest("a");
    const href = link?.getAttribute("href") ?? "";
    if (!/^[^:]*\.(ipynb|md)(#|$)/.test(href)) return;
    event.preventDefault();
    event.stopPropagation();
    send({ type: "link", key: this.key, href, text: link!.textContent });
  }
}

function unfold(fold: Element): void {
  fold.replaceWith(...[...fold.children].filter(({ localName }) => localName !== "summary"));
}

function openExplanation({ explained }: OpenExplanation): void {
  for (const text of connected) if (explained.includes(text.key)) text.explain("open");
}

async function updateText(state: TextState): Promise<void> {
  const sheet = await loadStyles();
  for (const text of connected) if (text.key === state.key) text.update(state, sheet);
  if (!state.scrollTo || !state.verdict) return;
  // The text that has the verdict may be too far down to have been drawn yet.
  const { saved, answer, choices } = state.verdict;
  const verdict = showGuess(saved, answer, choices);
  verdict.querySelector(".if-edited")?.remove();
  announce(verdict.lastElementChild!.textContent);
  await showOutput(state.scrollTo);
}

async function presentVerdict({ outputIds, text }: ShowVerdict): Promise<void> {
  announce(text);
  await showVerdict(outputIds);
}

async function operate(message: KeyboardMessage): Promise<void> {
  const textsWith = (key: string): CourseText[] => [...connected].filter((text) => text.key === key);
  if (message.type === "list") {
    return send({ type: "offer", menu: message.keys.flatMap(textsWith).map(menuOf).find(Boolean) });
  }
  const opened = textsWith(message.key).flatMap((text) => press(text, message.label));
  if (opened.length === 0) return;
  announce(opened.map((part) => part.textContent).join(" "));
  await showParts(opened);
}

// A screen reader can miss a live region in this frame, which doesn't have the focus.
function announce(text: string): void {
  if (text && usesScreenReader()) send({ type: "announce", text });
}

export const activate: ActivationFunction = async (context) => {
  send = (request) => context.postMessage?.(request);
  const marks = new StaleMarks(send);
  context.onDidReceiveMessage?.((message: Message) => {
    if ("type" in message) void operate(message);
    else if ("explained" in message) openExplanation(message);
    else if ("hidden" in message) hideOutputs(message);
    else if ("stale" in message) marks.show(message.stale);
    else if ("controlsOf" in message) void showControls(message.controlsOf);
    else if ("opener" in message) void showOpener(message.opener);
    else if ("outputIds" in message) void presentVerdict(message);
    else void updateText(message);
  });
  customElements.define("course-text", CourseText);
  send({ type: "started" });

  const markdown = await context.getRenderer("vscode.markdown-it-renderer") as unknown as
    { extendMarkdownIt(extend: (markdown: MarkdownIt) => void): void };
  markdown.extendMarkdownIt(({ renderer, utils }) => {
    const render = renderer.render.bind(renderer);
    renderer.render = (tokens, options, env) => {
      const html = render(tokens, options, env).replace(SETUP_NOTE, context.workspace.isTrusted ? "" : TRUST_NOTE);
      const key = env?.outputItem?.metadata?.id;
      return key ? `<course-text style="display: block" data-key="${utils.escapeHtml(key)}">${html}</course-text>` : html;
    };
  });
};
