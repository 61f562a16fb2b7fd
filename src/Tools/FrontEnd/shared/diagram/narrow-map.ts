// A map's layout for phones. No image shows it, so the page draws its shapes, also while it's at rest.
import { AT_REST, Screen } from "./film";
import { Frame } from "./frame";
import type { Film } from "./markers";

export class NarrowMap {
  readonly frame: Frame;
  #screen: Screen | undefined;
  #position = AT_REST;

  constructor({ shapes, box }: NonNullable<Film["narrow"]>, darkRules: string) {
    this.frame = new Frame(box);
    this.frame.root.classList.add("narrow");
    const layer = this.frame.addLayer();
    // A wide window never shows it, so its shapes are copied only once it has a size.
    const sizes = new ResizeObserver(() => {
      if (this.frame.root.clientWidth === 0) return;
      sizes.disconnect();
      this.#screen = new Screen({ shapes, darkRules }, layer);
      this.#screen.show(this.#position);
    });
    sizes.observe(this.frame.root);
  }

  show(position = AT_REST): void {
    this.#position = position;
    this.#screen?.show(position);
  }
}
