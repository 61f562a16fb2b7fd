/** Replaces a cell's outputs as new ones arrive, leaving identical ones alone. */
export class Outputs {
  constructor(place: Element);
  add(html: string, id?: string): void;
  update(id: string, html: string): void;
  clear(): void;
  show(elements: Element[]): void;
  keepPanels(): void;
  end(): void;
}
