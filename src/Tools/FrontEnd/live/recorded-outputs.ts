import { Outputs } from "./outputs";

/** Shows a cell's outputs, and keeps their HTML as the engine sent it, before charts are drawn. */
export class RecordedOutputs extends Outputs {
  #received: { html: string; id: string | undefined }[] = [];

  get html(): string[] {
    return this.#received.map(({ html }) => html);
  }

  override add(html: string, id?: string): void {
    this.#received.push({ html, id });
    super.add(html, id);
  }

  override update(id: string, html: string): void {
    for (const output of this.#received.filter((candidate) => candidate.id === id)) output.html = html;
    super.update(id, html);
  }

  override clear(): void {
    this.#received = [];
    super.clear();
  }
}
