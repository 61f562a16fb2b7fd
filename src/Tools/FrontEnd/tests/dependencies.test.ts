import assert from "node:assert/strict";
import { test } from "node:test";
import type { Statement } from "./toy-language";
import { ToyNotebook } from "./toy-notebook";

const declare = (name: string): Statement => ({ op: "new", name });
const increment = (name: string): Statement => ({ op: "increment", name });
const print = (name: string): Statement => ({ op: "print", name });

function published(cells: Record<string, Statement[]>): ToyNotebook {
  const notebook = new ToyNotebook(Object.entries(cells).map(([key, code]) => ({ key, code })));
  notebook.publish();
  return notebook;
}

test("skips cells that only read, and runs those that mutate", () => {
  const notebook = published({
    owner: [declare("a")], reader: [print("a")], unrelated: [declare("b")], writer: [increment("a")], last: [print("a")],
  });

  assert.equal(notebook.run(4), "1");
  assert.deepEqual(notebook.executed, ["owner", "writer", "last"]);
});

test("runs a reader again without its dependencies", () => {
  const notebook = published({ owner: [declare("a")], reader: [print("a")] });
  notebook.cells[1]!.code = [print("a"), print("a")];
  notebook.run(1);

  assert.equal(notebook.run(1), "0, 0");
  assert.deepEqual(notebook.executed, ["reader"]);
});

test("rebuilds an object before mutating it again", () => {
  const notebook = published({ owner: [declare("a")], writer: [increment("a"), print("a")] });
  notebook.run(1);

  assert.equal(notebook.run(1), "1");
  assert.deepEqual(notebook.executed, ["owner", "writer"]);
});

test("keeps an expensive cell while an unrelated one above it runs", () => {
  const notebook = published({ exercise: [declare("b")], expensive: [declare("a")], chart: [print("a")] });
  notebook.run(1);
  notebook.run(0);

  notebook.run(2);
  assert.deepEqual(notebook.executed, ["chart"]);
});

test("keeps an expensive cell while an unrelated one that ran before it runs again", () => {
  const notebook = published({
    first: [declare("b")], user: [print("b")], expensive: [declare("a")], chart: [print("a")],
  });
  notebook.run(1);
  notebook.run(3);
  notebook.cells[0]!.code = [declare("b"), increment("b")];
  assert.equal(notebook.run(1), "1");
  notebook.run(3);
  assert.deepEqual(notebook.executed, ["chart"]);
});

test("a cell's controls need a new run once what they use is edited or mutated", () => {
  const notebook = published({ owner: [declare("a")], controls: [print("a")], other: [declare("b")], writer: [increment("a")] });
  assert.ok(!notebook.isIntact(1));
  notebook.run(1);
  notebook.run(2);
  assert.ok(notebook.isIntact(1));
  notebook.run(3);
  assert.ok(!notebook.isIntact(1));
  notebook.run(1);
  assert.ok(notebook.isIntact(1));
  notebook.cells[0]!.code = [declare("a"), increment("a")];
  assert.ok(!notebook.isIntact(1));
});

test("an edit makes only its dependents stale, until it is seen to mutate nothing", () => {
  const notebook = published({ owner: [declare("a")], reader: [print("a")], last: [print("a")], other: [declare("b")] });
  const original = notebook.graph.map(({ signature }) => signature);
  const stale = (): string[] =>
    notebook.graph.filter(({ signature, index }) => signature !== original[index]).map(({ key }) => key);

  notebook.cells[1]!.code = [print("a"), print("a")];
  assert.deepEqual(stale(), ["reader", "last"]);
  notebook.run(1);
  assert.deepEqual(stale(), ["reader"]);
});

test("after any edits, a result equals a fresh run's, and so does every output not marked as stale", () => {
  let compared = 0;
  for (let seed = 1; seed <= (process.env.FUNDAMENTALS_FULL === "1" ? 2000 : 200); seed++) compared += editAndRun(seed);

  assert.ok(compared > 2000, `Only ${compared} runs gave a result.`);
});

function editAndRun(seed: number): number {
  const random = new RandomCode(seed);
  const start = [declare("a"), declare("b")];
  const notebook = published({
    first: start,
    second: [declare("c"), { op: "function", name: "f", body: [increment("c")] }],
    ...Object.fromEntries([...Array(7).keys()].map((key) => [`cell ${key}`, random.cell()])),
  });
  const { cells } = notebook;
  const originals = notebook.runFresh().outputs;
  const shown = new Map(notebook.graph.map(({ key, signature, index }) => [key, { signature, output: originals[index] }]));
  let compared = 0;
  for (let step = 0; step < 30; step++) {
    const index = random.below(cells.length);
    const change = random.below(12);
    if (change < 4) cells[index]!.code = index === 0 ? [...start, increment("a")] : random.cell();
    if (change === 4) cells.splice(index + 1, 0, { key: `added ${step}`, code: random.cell() });
    if (change === 5 && index > 0) cells.splice(index, 1);

    const target = random.below(cells.length);
    const output = notebook.run(target);
    const { outputs } = notebook.runFresh();
    const { graph } = notebook;
    if (output !== undefined) {
      assert.equal(output, outputs[target], `seed ${seed}, step ${step}`);
      shown.set(cells[target]!.key, { signature: graph[target]!.signature, output });
      compared++;
    }
    for (const { key, signature, index, needs } of graph) {
      // A cell below an error has no result to compare with.
      if (shown.get(key)?.signature !== signature || [...needs].some((node) => outputs[node.index] === "error")) continue;
      assert.equal(shown.get(key)!.output, outputs[index], `seed ${seed}, step ${step}: ${key} isn't marked as stale`);
    }
  }
  return compared;
}

class RandomCode {
  #state: number;

  constructor(seed: number) {
    this.#state = seed * 7919;
  }

  below(limit: number): number {
    this.#state = this.#state * 48271 % 2147483647;
    return this.#state % limit;
  }

  cell(): Statement[] {
    const other = this.#variable();
    const name = this.#pick(["a", "b", "c", "d"].filter((candidate) => candidate !== other));
    return this.#pick<Statement[]>([
      [this.#statement(), print(other)],
      [this.#statement(), this.#statement()],
      [print(other)],
      [{ op: this.#pick(["alias", "unlink"] as const), name, other }],
      [{ op: "alias", name, other }, { op: "assign", name: other, other: this.#variable() }],
      [declare(name), this.#statement()],
      [{ op: "function", name: "g", body: [this.#statement()] }],
      this.below(3) === 0 ? [{ op: this.#pick(["using", "useImport", "write"] as const) }] : [{ op: "read" }],
    ]);
  }

  #statement(): Statement {
    return this.#pick<Statement>([
      increment(this.#variable()),
      increment(this.#variable()),
      { op: this.#pick(["assign", "link"] as const), name: this.#variable(), other: this.#variable() },
      { op: "call", name: this.below(5) === 0 ? "g" : "f" },
    ]);
  }

  #variable(): string {
    return this.below(12) === 0 ? "d" : this.#pick(["a", "b", "c"]);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)]!;
  }
}
