// An episode: a chapter's own games, one per screen. It's the chapter's page with "?play" in its address.
import { required } from "../dom";
import type { LiveCell } from "../live/cell";
import { isPresenting } from "../page/presenting";
import { readJson } from "../saved-work/ui";
import type { EpisodeData, Screen } from "./contract";
import { createFinish } from "./finish";
import { FixScene } from "./fix-scene";
import { PictureScene } from "./picture-scene";
import { isAchieved, isGame, resumeAt } from "./progress";
import { project } from "./projector";
import { RoundScene } from "./round-scene";
import { cellOf, type Chapter, Scene } from "./scene";
import { addressOf, Steps } from "./steps";

const FINISH = "finish";

export class Episode {
  readonly #data = readJson<EpisodeData>("episode-data")!;
  readonly #ids = [...this.#data.screens.map(({ id }) => id), FINISH];
  readonly #steps: Steps;
  #position = 0;
  #scene: Scene | undefined;

  /** @param onShow Is told the cell that a screen shows. */
  constructor(private readonly chapter: Chapter, private readonly onShow: (cell: LiveCell) => void) {
    // Otherwise book.js would turn to the next chapter on an arrow key.
    document.querySelector(".bar .steps")?.remove();
    this.#steps = new Steps(this.#data, chapter, (position) => this.#goTo(position));
    addEventListener("popstate", () => this.#showAddress());
    if (isPresenting) project(() => this.#advance(), () => this.#goTo(Math.max(0, this.#position - 1)));
    this.#showAddress();
  }

  /** The games that may need the engine next: this screen's, for an unlikely move, and then the fix's. */
  get upcoming(): LiveCell[] {
    const ahead = this.#data.screens.slice(this.#position);
    return ahead.filter((screen, index) => index === 0 ? isGame(screen) : screen.kind === "fix")
      .map(({ cell }) => cellOf(this.chapter, cell));
  }

  #showAddress(): void {
    const named = this.#ids.indexOf(new URLSearchParams(location.search).get("play") ?? "");
    const position = named >= 0 ? named : resumeAt(this.#data.screens, (screen) => isAchieved(screen, this.chapter));
    history.replaceState(history.state, "", addressOf(this.#ids[position]!));
    this.#show(position);
  }

  #goTo(position: number): void {
    if (position === this.#position) return;
    history.pushState(null, "", addressOf(this.#ids[position]!));
    this.#show(position);
  }

  #advance(): void {
    if (this.#scene?.isExplained) this.#goTo(this.#position + 1);
    else this.#scene?.reveal();
  }

  #show(position: number): void {
    this.#scene?.close();
    document.querySelector("main > .screen")?.remove();
    const screen = this.#data.screens[position];
    this.#position = position;
    this.#scene = screen && this.#createScene(screen);
    const root = this.#scene?.root ?? createFinish(this.#data, this.chapter);
    required(document, "main > article").after(root);
    document.documentElement.dataset.screen = this.#ids[position];
    this.#scene?.open();
    this.#steps.mark(position);
    if (screen && screen.kind !== "work") this.onShow(cellOf(this.chapter, screen.cell));
    required(root, "h1").focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  #createScene(screen: Screen): Scene {
    const goOn = (): void => this.#goTo(this.#position + 1);
    const rounds = this.#data.screens.filter(({ kind }) => kind === "round");
    switch (screen.kind) {
      case "round": {
        const label = `Round ${rounds.indexOf(screen) + 1} of ${rounds.length}`;
        return new RoundScene(screen, this.chapter, label, goOn);
      }
      case "fix": return new FixScene(screen, this.chapter, goOn);
      case "picture": return new PictureScene(screen, this.chapter, goOn);
      case "work": return new Scene(screen, this.chapter, "At work", goOn);
    }
  }
}
