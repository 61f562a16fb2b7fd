// The editor of a cell: CodeMirror, with the colours that the page gives C#. What `npm run build` makes of it is committed.
import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { csharp } from "@codemirror/legacy-modes/mode/clike";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";

const colours = tagHighlighter([
  { tag: [tags.keyword, tags.atom], class: "k" },
  { tag: tags.typeName, class: "t" },
  { tag: tags.function(tags.variableName), class: "m" },
  { tag: tags.string, class: "s" },
  { tag: tags.number, class: "n" },
  { tag: tags.comment, class: "c" },
  { tag: tags.meta, class: "d" },
]);

// Reads a text up to its end, to a hole in it ("{…}"), or to the end of the line.
const readText = (stream, text) => {
  while (!stream.eol()) {
    if (text.isVerbatim && text.end === '"' && stream.match('""')) continue;
    if (stream.match(text.end)) return "end";
    if (text.hole === "{" && stream.match("{{")) continue;
    if (text.hole && stream.match(text.hole, false)) return "hole";
    if (!text.isVerbatim) stream.eat("\\");
    stream.next();
  }
  return text.isVerbatim ? "more" : "end";
};

// C# as the mode for languages like C has it, and what that does not know: texts with holes, and raw ones.
const language = (kinds) => StreamLanguage.define({
  ...csharp,
  startState: (unit) => ({ ...csharp.startState(unit), texts: [], depth: 0 }),
  tokenTable: { method: tags.function(tags.variableName) },
  token(stream, state) {
    const text = state.texts.at(-1);
    if (text && state.depth === 0) {
      const stop = readText(stream, text);
      if (stop === "end") state.depth = state.texts.pop().depth;
      if (stop !== "hole" || stream.current()) return "string";
      state.depth = 1;
      stream.match(text.hole);
      return null;
    }

    const opening = stream.match(/^([$@]*)("""+|")/, false);
    if (opening && (opening[1].includes("$") || opening[2] !== '"')) {
      const [all, signs, end] = opening;
      stream.match(all);
      const holes = signs.replaceAll("@", "").length;
      state.texts = [...state.texts, { end, hole: "{".repeat(holes), isVerbatim: signs.includes("@") || end !== '"', depth: state.depth }];
      state.depth = 0;
      return "string";
    }

    if (text && stream.peek() === "}" && --state.depth === 0) {
      stream.match("}".repeat(text.hole.length));
      return null;
    }
    if (text && stream.peek() === "{") state.depth++;
    const kind = csharp.token(stream, state);
    const word = stream.current();
    if (kind === "type" && /^[a-z]/.test(word)) return "keyword";
    if (!/^[A-Za-z_]\w*$/.test(word) || kind === "keyword" || kind === "string" || kind === "comment") return kind;
    return kinds.get(word) ?? (stream.match(/^\s*\(/, false) && /^[A-Z]/.test(word) ? "method" : kind === "type" ? "typeName" : kind);
  },
});

/**
 * Opens an editor.
 * @param {object} cell
 * @param {Element} cell.parent What it stands in.
 * @param {string} cell.text The code to begin with.
 * @param {number} cell.at Where the cursor is at first, in characters from the start.
 * @param {string} cell.label What a screen reader calls it.
 * @param {Map<string, string>} cell.kinds Names that the page knows: "typeName" or "method".
 * @param {(text: string) => void} cell.changed Is told the code after each change.
 */
export const open = ({ parent, text, at, label, kinds, changed }) => new EditorView({
  parent,
  state: EditorState.create({
    doc: text,
    selection: { anchor: Math.min(at, text.length) },
    extensions: [
      history(), closeBrackets(), bracketMatching(), indentOnInput(), indentUnit.of("    "), EditorState.tabSize.of(4),
      language(kinds), syntaxHighlighting(colours),
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.contentAttributes.of({ "aria-label": label, "aria-description": "Press Control+Enter to run. Tab indents. To leave the editor, press Escape, then Tab.", spellcheck: "false", tabindex: "0" }),
      EditorView.updateListener.of((update) => { if (update.docChanged) changed(update.state.doc.toString()); }),
    ],
  }),
});
