// Groups a chapter's blocks into steps that each fit the screen.

export type Kind =
  /** Stays with whatever follows it. */
  | "heading"
  | "paragraph"
  /** A list, table, listing or prompt. */
  | "text"
  | "code"
  /** A cell whose code is folded into one line. */
  | "folded"
  /** An output other than a figure. */
  | "output"
  /** An exercise's cell with its timer, which ends its step. */
  | "exercise"
  /** These three get a step to themselves. */
  | "figure" | "poll" | "answer";

export interface Piece<Self> {
  kind: Kind;
  /** A list's items or a table's rows, for when the whole doesn't fit. */
  parts?: Self[];
}

export interface Step<Block> {
  blocks: Block[];
  /** The result that the text explains, shown again beside it, or above it if it is a wide diagram. */
  beside?: Block | undefined;
}

const isAlone = ({ kind }: Piece<unknown>): boolean => kind === "figure" || kind === "poll" || kind === "answer";
const isLead = ({ kind }: Piece<unknown>): boolean => kind === "heading" || kind === "folded";

export function toSteps<Block extends Piece<Block>>(
  blocks: Block[],
  fits: (step: Step<Block>) => boolean,
): Step<Block>[] {
  const steps: Step<Block>[] = [];

  function add(block: Block): void {
    const step = steps.at(-1);
    const lead = step?.blocks.every(isLead) ? step.blocks : undefined;
    if (block.parts && !fits({ blocks: [...lead ?? [], block] })) block.parts.forEach(add);
    else if (step && (lead || joins(step, block))) step.blocks.push(block);
    else steps.push(explanation(block) ?? run(block) ?? { blocks: [...takeIntroduction(step, block), block] });
  }

  function joins(step: Step<Block>, block: Block): boolean {
    const last = step.blocks.at(-1)!;
    if (isAlone(last) || last.kind === "exercise" || isAlone(block) || block.kind === "heading") return false;
    if (block.kind === "folded") return true;
    const suitsColumn = block.kind === "paragraph" || block.kind === "code";
    return (!step.beside || suitsColumn) && fits({ ...step, blocks: [...step.blocks, block] });
  }

  /** The first paragraph after a result gets to show that result again. */
  function explanation(block: Block): Step<Block> | undefined {
    const result = steps.slice(-2).flatMap(({ blocks }) => blocks).findLast(({ kind }) => kind !== "answer");
    if (block.kind !== "paragraph" || (result?.kind !== "figure" && result?.kind !== "output")) return undefined;
    const layouts = [{ blocks: [result, block] }, { blocks: [block], beside: result }];
    return layouts.slice(result.kind === "figure" ? 1 : 0).find(fits);
  }

  /** The result of a prediction appears under the code that the room has just voted on. */
  function run(block: Block): Step<Block> | undefined {
    const code = steps.at(-2)?.blocks.at(-1);
    if (block.kind !== "output" || steps.at(-1)?.blocks.at(-1)?.kind !== "poll" || code?.kind !== "code") return undefined;
    return [{ blocks: [code, block] }].find(fits);
  }

  /** Code and lists bring along the paragraph before them, unless that would leave a heading or a result alone. */
  function takeIntroduction(step: Step<Block> | undefined, block: Block): Block[] {
    if (!step || !["code", "exercise", "text"].includes(block.kind)) return [];
    const start = step.blocks.findLastIndex(({ kind }) => kind !== "folded");
    const [first, ...rest] = step.blocks.slice(start);
    const leavesText = step.blocks.slice(0, start).some(({ kind }) => kind === "paragraph" || kind === "code");
    const isProse = first?.kind === "paragraph" || (first?.kind === "text" && block.kind !== "text");
    return isProse && leavesText && fits({ blocks: [first, ...rest, block] }) ? step.blocks.splice(start) : [];
  }

  blocks.forEach(add);
  return steps;
}
