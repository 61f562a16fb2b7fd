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

/** A path of a playback. Its colors are for a light and a dark page. */
export interface Layer {
  colors: string[];
  /** The width of its line, or 0 if it's filled. */
  thickness: number;
  /** Its path data in each frame, or only once if it never changes. */
  frames: string[];
}

export interface Playback {
  /** The address of the image without its own animation. */
  still: string;
  layers: Layer[];
  /** One for each frame. */
  captions: string[];
  /** The index of the frame that the still image shows. */
  position: number;
}

/** A map's run. See Film in C#. */
export interface Film {
  /** Its shapes, each group with the beats at which it shows. They aren't safe to put on a page as they are. */
  shapes: Element;
  /** The same run laid out for a phone, if it fits one. The image doesn't show it. */
  narrow: { shapes: Element; box: Box } | undefined;
  /** The style sheet that gives each color's replacement on a dark page. */
  darkRules: string;
  /** What happens at each beat. The still image shows the last one. */
  beats: string[];
}

export interface Drawing {
  width: number;
  height: number;
  /** The panels, or the picture without the text around it. An image without markers is one part. */
  parts: Box[];
  above: Passage[];
  below: Passage[];
  steps: Step[];
  playback: Playback | undefined;
  film: Film | undefined;
  /** The SVG of the view behind the other tab, if the run has both a map and a timeline. */
  otherView: string | undefined;
}

/** Returns undefined for an image that isn't an SVG with a size. */
export function readDrawing(address: string): Drawing | undefined {
  const [, data] = address.split("data:image/svg+xml;base64,");
  if (!data) return undefined;
  return readSvg(new TextDecoder().decode(Uint8Array.from(atob(data), (character) => character.charCodeAt(0))));
}

export function readSvg(text: string): Drawing | undefined {
  const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
  const [width, height] = [Number(svg.getAttribute("width")), Number(svg.getAttribute("height"))];
  if (!(width > 0 && height > 0)) return undefined;

  const all = (names: string): Element[] => [...svg.querySelectorAll(`metadata[data-markers="${VERSION}"] > :is(${names})`)];
  const parts = all("part").map((part) => boxOf(part.getAttribute("box")));
  return {
    width,
    height,
    parts: parts.length > 0 ? parts : [{ x: 0, y: 0, width, height }],
    above: all("heading, verdict:has(~ key), key").map(passageOf),
    below: all("sentence, verdict:not(:has(~ key)), note").map(passageOf),
    steps: all("step").map((step) => ({
      ...passageOf(step),
      mark: boxOf(step.getAttribute("mark")),
      arrow: numbersOf(step.getAttribute("arrow")),
      later: step.getAttribute("later")?.split(",").map(boxOf) ?? [],
    })),
    playback: playbackOf(svg, all("frame").map((frame) => passageOf(frame).text)),
    film: filmOf(svg, all("beat").map((beat) => passageOf(beat).text)),
    otherView: svg.querySelector(`metadata[data-other-view="${VERSION}"]`)?.textContent,
  };
}

function filmOf(svg: Element, beats: string[]): Film | undefined {
  const shapes = svg.querySelector(":scope > g.film");
  if (!shapes) return undefined;
  return { shapes, narrow: narrowOf(svg), darkRules: svg.querySelector("style")?.textContent ?? "", beats };
}

function narrowOf(svg: Element): Film["narrow"] {
  const paper = svg.querySelector(`metadata[data-narrow="${VERSION}"] > g.film > rect`);
  if (!paper) return undefined;
  const box = boxOf(["x", "y", "width", "height"].map((name) => paper.getAttribute(name)).join(" "));
  return { shapes: paper.parentElement!, box };
}

function playbackOf(svg: Element, captions: string[]): Playback | undefined {
  const motion = svg.querySelector("g.motion");
  if (!motion || captions.length < 2) return undefined;
  const layers = [...motion.querySelectorAll("path")].map((path) => ({
    colors: [path.getAttribute("stroke") ?? path.getAttribute("fill"), path.getAttribute("data-dark")]
        .map((color) => color?.match(/^#[0-9a-f]{6}$/)?.[0] ?? "transparent"),
    thickness: Number(path.getAttribute("stroke-width")),
    frames: (path.querySelector("animate")?.getAttribute("values") ?? path.getAttribute("d") ?? "").split(";"),
  }));
  motion.remove();
  const still = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(svg))}`;
  return { still, layers, captions, position: Number(motion.getAttribute("data-still") ?? captions.length - 1) };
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
