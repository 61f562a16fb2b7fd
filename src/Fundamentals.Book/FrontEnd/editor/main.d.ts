import type { EditorView } from "@codemirror/view";

export function open(options: {
  parent: Element;
  text: string;
  at: number;
  label: string;
  kinds: Map<string, string>;
  changed: (text: string) => void;
}): EditorView;
