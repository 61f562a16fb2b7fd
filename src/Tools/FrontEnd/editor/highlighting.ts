// Colors C# like the page's static code. CodeMirror's C# mode lacks interpolated and raw strings, so this adds them.
import { StreamLanguage, type StringStream, syntaxHighlighting } from "@codemirror/language";
import { csharp } from "@codemirror/legacy-modes/mode/clike";
import type { Extension } from "@codemirror/state";
import { tagHighlighter, tags } from "@lezer/highlight";

interface OpenString {
  closingQuote: string;
  /** The braces that start an interpolation, or nothing if the string has none. */
  holeOpener: string;
  isVerbatim: boolean;
  outerDepth: number;
}

interface State {
  /** Innermost last. It is replaced rather than changed, because copies of the state share it. */
  strings: readonly OpenString[];
  /** How many braces are open in the innermost string's interpolation. */
  depth: number;
}

const classes = tagHighlighter([
  { tag: [tags.keyword, tags.atom], class: "k" },
  { tag: tags.typeName, class: "t" },
  { tag: tags.function(tags.variableName), class: "m" },
  { tag: tags.string, class: "s" },
  { tag: tags.number, class: "n" },
  { tag: tags.comment, class: "c" },
  { tag: tags.meta, class: "d" },
]);

/** @param kinds Names that the page has highlighted, each as "typeName" or "method". */
export function highlighting(kinds: Map<string, string>): Extension {
  const language = StreamLanguage.define<State>({
    ...csharp,
    copyState: undefined,
    startState: (unit) => ({ ...csharp.startState!(unit) as object, strings: [], depth: 0 }),
    tokenTable: { method: tags.function(tags.variableName) },
    token(stream, state) {
      const open = state.strings.at(-1);
      if (open && state.depth === 0) return readString(stream, state, open);
      if (startString(stream, state)) return "string";
      if (open && stream.peek() === "}" && --state.depth === 0) {
        stream.match("}".repeat(open.holeOpener.length));
        return null;
      }
      if (open && stream.peek() === "{") state.depth++;
      return refine(csharp.token(stream, state), stream, kinds);
    },
  });
  return [language, syntaxHighlighting(classes)];
}

function startString(stream: StringStream, state: State): boolean {
  const [opening, prefix = "", quote = ""] = stream.match(/^([$@]*)("""+|")/, false) as RegExpMatchArray | null ?? [];
  if (!opening || (!prefix.includes("$") && quote === '"')) return false;
  stream.match(opening);
  state.strings = [...state.strings, {
    closingQuote: quote,
    holeOpener: "{".repeat(prefix.replaceAll("@", "").length),
    isVerbatim: prefix.includes("@") || quote !== '"',
    outerDepth: state.depth,
  }];
  state.depth = 0;
  return true;
}

function readString(stream: StringStream, state: State, open: OpenString): string | null {
  const stop = skipText(stream, open);
  if (stop === "end") {
    state.strings = state.strings.slice(0, -1);
    state.depth = open.outerDepth;
  }
  if (stop !== "hole" || stream.current()) return "string";
  state.depth = 1;
  stream.match(open.holeOpener);
  return null;
}

/** Advances to the end of the string, to an interpolation or to the end of the line. */
function skipText(stream: StringStream, { closingQuote, holeOpener, isVerbatim }: OpenString): "end" | "hole" | "line" {
  while (!stream.eol()) {
    if (isVerbatim && closingQuote === '"' && stream.match('""')) continue;
    if (stream.match(closingQuote)) return "end";
    if (holeOpener === "{" && stream.match("{{")) continue;
    if (holeOpener && stream.match(holeOpener, false)) return "hole";
    if (!isVerbatim) stream.eat("\\");
    stream.next();
  }
  return isVerbatim ? "line" : "end";
}

function refine(kind: string | null, stream: StringStream, kinds: Map<string, string>): string | null {
  const word = stream.current();
  if (kind === "type" && /^[a-z]/.test(word)) return "keyword";
  if (!/^[A-Za-z_]\w*$/.test(word) || kind === "keyword" || kind === "string" || kind === "comment") return kind;
  const isCall = /^[A-Z]/.test(word) && stream.match(/^\s*\(/, false);
  return kinds.get(word) ?? (isCall ? "method" : kind === "type" ? "typeName" : kind);
}
