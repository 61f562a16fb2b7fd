// Finds the numbered moments in a diagram's SVG, as Canvas.Badge and the diagrams' alt texts write them.

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Moment {
  number: number;
  /** Where its number is in the picture. */
  badge: Box;
  /** In a storyboard, its panel, which holds its own caption. */
  panel: Box | undefined;
  sentence: string;
}

export interface Drawing {
  width: number;
  height: number;
  /** Where the picture ends and the numbered sentences under it start. */
  bottom: number;
  moments: Moment[];
}

const BADGE = 'rect[width="20"][height="20"][rx="10"]';
const PANEL = 'rect[rx="8"]';

function boxOf(shape: Element): Box {
  const read = (name: string): number => Number.parseFloat(shape.getAttribute(name) ?? "0");
  return { x: read("x"), y: read("y"), width: read("width"), height: read("height") };
}

/** Returns undefined for an image that isn't an SVG with a size. */
export function readDrawing(address: string): Drawing | undefined {
  const [, data] = address.split("data:image/svg+xml;base64,");
  if (!data) return undefined;
  const text = new TextDecoder().decode(Uint8Array.from(atob(data), (character) => character.charCodeAt(0)));
  const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
  const { width, height } = boxOf(svg);
  if (!(width > 0 && height > 0)) return undefined;

  // An XML parser turns the line breaks in an attribute into spaces.
  const label = new DOMParser().parseFromString(text, "text/html").querySelector("svg")?.ariaLabel ?? "";
  const badges = [...svg.querySelectorAll(BADGE)];
  const numbered = (number: number): Element[] =>
    badges.filter((badge) => badge.nextElementSibling?.textContent === String(number));
  const moments = [...label.matchAll(/^\((\d+)\) (.*)$/gm)].flatMap(([, digits, sentence = ""]): Moment[] => {
    const [badge] = numbered(Number(digits));
    if (!badge) return [];
    const before = badge.previousElementSibling;
    const panel = before?.matches(PANEL) && numbered(Number(digits)).length === 1 ? boxOf(before) : undefined;
    return [{ number: Number(digits), badge: boxOf(badge), panel, sentence }];
  });
  const firstSentence = numbered(1).slice(1).at(-1);
  return { width, height, bottom: firstSentence ? boxOf(firstSentence).y - 10 : height, moments };
}
