import type { CellDiagnostic, HoverHelp, SignatureHelp, Suggestions } from "../contract";

/** What an editor can ask about its code. Null means that there is no answer, for example while a cell runs. */
export interface Language {
  complete(code: string, position: number): Promise<Suggestions | null>;
  hover(code: string, position: number): Promise<HoverHelp | null>;
  signatures(code: string, position: number): Promise<SignatureHelp | null>;
  diagnose(code: string): Promise<CellDiagnostic[] | null>;
}
