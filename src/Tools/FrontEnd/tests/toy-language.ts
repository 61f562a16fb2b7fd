// A tiny language with the features that make notebooks hard: aliases, closures, shadowing, imports and a file.
import type { CellSymbols, Declaration } from "../contract";

export type Statement =
  | { op: "new" | "increment" | "print" | "call"; name: string }
  | { op: "alias" | "assign" | "link" | "unlink"; name: string; other: string }
  | { op: "function"; name: string; body: Statement[] }
  | { op: "write" | "read" | "using" | "useImport" };

interface Box { count: number; next?: Box | undefined }
interface Slot { value: Box }
type Action = (output: string[]) => void;
export type Scope = Map<string, Slot | Action | undefined>;

export class CompileError extends Error {}

const isVariable = ({ op }: Statement): boolean => op === "new" || op === "alias" || op === "unlink";
const writes = (code: Statement[]): boolean =>
  code.some((statement) => statement.op === "write" || (statement.op === "function" && writes(statement.body)));

function mentions(statement: Statement): string[] {
  if (statement.op === "function") return statement.body.flatMap(mentions);
  return [
    ..."name" in statement && !isVariable(statement) ? [statement.name] : [],
    ..."other" in statement ? [statement.other] : [],
  ];
}

export function analyze(code: Statement[]): CellSymbols {
  const declares = code.flatMap((statement): Declaration[] => {
    if (!("name" in statement) || !(isVariable(statement) || statement.op === "function")) return [];
    const hasState = isVariable(statement);
    const uses = hasState ? [] : mentions(statement);
    const kind = hasState ? "variable" : "function";
    return [{ name: statement.name, kind, hasState, uses, hasSideEffects: writes([statement]) }];
  });
  return {
    declares,
    uses: code.flatMap(mentions).filter((used) => !declares.some(({ name, hasState }) => hasState && name === used)),
    usings: code.some(({ op }) => op === "using") ? ["Library"] : [],
    isGlobal: false,
    usesEverything: false,
    hasSideEffects: writes(code),
  };
}

/** Runs cells as the engine does: each in a scope of its own, on top of the earlier ones. */
export class Machine {
  readonly scopes: Scope[] = [];
  #file = 0;

  /** @throws CompileError A name or an import is missing. Nothing has run. */
  run(code: Statement[], usings: readonly string[]): string[] {
    const scope: Scope = new Map();
    this.scopes.push(scope);
    if (usings.length > 0 || code.some(({ op }) => op === "using")) scope.set("Library", () => {});
    for (const statement of code) {
      if (isVariable(statement) && "name" in statement) scope.set(statement.name, { value: { count: 0 } });
    }
    try {
      const output: string[] = [];
      code.map((statement) => this.#compile(statement, scope)).forEach((action) => action(output));
      return output;
    } catch (error) {
      // Cells that name a failed cell's declarations fail too, instead of finding earlier ones.
      for (const { name } of analyze(code).declares) scope.set(name, undefined);
      throw error;
    }
  }

  /** Every object that a cell's variables reach, with its contents. */
  snapshot(position: number): unknown[] {
    const slots = [...this.scopes[position]!.values()].filter((entry) => typeof entry === "object");
    return slots.flatMap(({ value }) => chain(value).flatMap((box) => [box, box.count, box.next]));
  }

  #lookUp<Found extends Slot | Action>(name: string): Found {
    const found = this.scopes.findLast((scope) => scope.has(name))?.get(name);
    if (!found) throw new CompileError(name);
    return found as Found;
  }

  #compile(statement: Statement, scope: Scope): Action {
    switch (statement.op) {
      case "new": case "using": return () => {};
      case "write": return () => { this.#file++; };
      case "read": return (output) => output.push(`file ${this.#file}`);
      case "useImport": return this.#lookUp<Action>("Library");
      case "call": return this.#lookUp<Action>(statement.name);
      case "function": {
        const body = statement.body.map((inner) => this.#compile(inner, scope));
        scope.set(statement.name, (output) => body.forEach((action) => action(output)));
        return () => {};
      }
    }
    const slot = this.#lookUp<Slot>(statement.name);
    const other = "other" in statement ? this.#lookUp<Slot>(statement.other) : slot;
    switch (statement.op) {
      case "increment": return () => { slot.value.count++; };
      case "print": return (output) => output.push(chain(slot.value).map(({ count }) => count).join(" > "));
      case "alias": case "assign": return () => { slot.value = other.value; };
      case "link": return () => { slot.value.next = other.value; };
      case "unlink": return () => {
        const { value } = other;
        slot.value = value.next ?? { count: 0 };
        value.next = undefined;
      };
    }
  }
}

function chain(first: Box): Box[] {
  const boxes = new Set<Box>();
  for (let box: Box | undefined = first; box && !boxes.has(box); box = box.next) boxes.add(box);
  return [...boxes];
}
