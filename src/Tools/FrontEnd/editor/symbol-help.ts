// How every popup shows a symbol: its signature, then its documentation.
import type { SymbolHelp } from "../contract";
import { element } from "../dom";

export function renderSymbol({ signature, summary, parameter }: SymbolHelp): HTMLElement {
  const declaration = parameter
    ? [signature.slice(0, parameter.from), element("strong", {}, parameter.name), signature.slice(parameter.to)]
    : [signature];
  const help = element("div", { className: "symbol-help", translate: true },
    element("div", { className: "signature", translate: false }, ...declaration));
  if (summary) help.append(element("p", {}, summary));
  if (parameter?.summary) {
    help.append(element("p", {}, element("strong", { translate: false }, parameter.name), `: ${parameter.summary}`));
  }
  return help;
}

/** The same, for a screen reader. */
export function speakSymbol({ signature, summary, parameter }: SymbolHelp): string {
  return [signature, summary, parameter?.name, parameter?.summary].filter(Boolean).join(". ");
}
