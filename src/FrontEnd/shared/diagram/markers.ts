// Reads the markers in a diagram's SVG, which say where its parts and steps are. See Markers in C#.

const VERSION = "1";

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Passage {
  kind: string;
  text: string;
  /** The number that it has in the picture, or 0. */
  number: number;
  isHarm: boolean;
}

export interface Step extends Passage {
  mark: Box;
  /** The x and y of both ends, or nothing. */
  arrow: number[];
  /** The areas that show what happens later. */
  later: Box[];
}

export interface Drawing {
  width: number;
  height: number;
  /** The panels, or the picture without the text around it. An image without markers is one part. */
  parts: Box[];
  above: Passage[];
  below: Passage[];
  steps: Step[];
}

/** Returns undefined for an image that isn't an SVG with a size. */
export function readDrawing(address: string): Drawing | undefined {
  const [, data] = address.split("data:image/svg+xml;base64,");
  if (!data) return undefined;
  const text = new TextDecoder().decode(Uint8Array.from(atob(data), (character) => character.charCodeAt(0)));
  const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
  const [width, height] = [Number(svg.getAttribute("width")), Number(svg.getAttribute("height"))];
  if (!(width > 0 && height > 0)) return undefined;

  const all = (names: string): Element[] => [...svg.querySelectorAll(`metadata[data-markers="${VERSION}"] > :is(${names})`)];
  const parts = all("part").map((part) => boxOf(part.getAttribute("box")));
  return {
    width,
    height,
    parts: parts.length > 0 ? parts : [{ x: 0, y: 0, width, height }],
    above: all("heading, key").map(passageOf),
    below: all("sentence, verdict, note").map(passageOf),
    steps: all("step").map((step) => ({
      ...passageOf(step),
      mark: boxOf(step.getAttribute("mark")),
      arrow: numbersOf(step.getAttribute("arrow")),
      later: step.getAttribute("later")?.split(",").map(boxOf) ?? [],
    })),
  };
}

const numbersOf = (text: string | null): number[] => text?.split(" ").map(Number) ?? [];

function boxOf(text: string | null): Box {
  const [x = 0, y = 0, width = 0, height = 0] = numbersOf(text);
  return { x, y, width, height };
}

function passageOf(marker: Element): Passage {
  const [text, number] = [marker.getAttribute("says") ?? "", Number(marker.getAttribute("number"))];
  return { kind: marker.localName, text, number, isHarm: marker.hasAttribute("harm") };
}
