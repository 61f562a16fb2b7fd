import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { QueryScheduler } from "../live/query-scheduler";

/** An engine that answers only when the test tells it to. */
function setUp() {
  const sent: string[] = [];
  const inFlight: { resolve(output: unknown): void; reject(error: Error): void }[] = [];
  const engine = {
    isStarted: true,
    isBusy: false,
    ready: Promise.resolve(),
    start: () => engine.ready,
    query(name: string, input: object): Promise<never> {
      sent.push("code" in input ? `${name} ${String(input.code)}` : name);
      return new Promise((resolve, reject) => inFlight.push({ resolve, reject }));
    },
  };
  async function answer(...outputs: unknown[]): Promise<void> {
    for (const output of outputs) {
      await settle();
      assert.equal(inFlight.length, 1);
      if (output instanceof Error) inFlight.pop()!.reject(output);
      else inFlight.pop()!.resolve(output);
    }
    await settle();
  }
  return { engine, sent, answer, scheduler: new QueryScheduler(engine, () => engine.isBusy) };
}

const at = (code: string) => ({ above: [], code, position: 0 });

test("a query is sent once the cells above are prepared", async () => {
  const { scheduler, sent, answer } = setUp();
  const result = scheduler.ask("diagnose", at("a"));
  await answer(false, false, true, []);
  assert.deepEqual(sent, ["prepare", "prepare", "prepare", "diagnose a"]);
  assert.deepEqual(await result, []);
});

test("a newer query replaces a waiting one, and completion goes before diagnostics", async () => {
  const { scheduler, sent, answer } = setUp();
  void scheduler.ask("diagnose", at("a"));
  const replaced = scheduler.ask("complete", at("b"));
  void scheduler.ask("complete", at("c"));
  await answer(true, null, true, []);
  assert.equal(await replaced, null);
  assert.deepEqual(sent, ["prepare", "complete c", "prepare", "diagnose a"]);
});

test("a run interrupts preparation, drops popups and postpones diagnostics", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const { scheduler, engine, sent, answer } = setUp();
  void scheduler.ask("diagnose", at("a"));
  await settle();
  engine.isBusy = true;
  const popup = scheduler.ask("hover", at("b"));
  await answer(false);
  assert.deepEqual(sent, ["prepare"]);
  assert.equal(await popup, null);

  engine.isBusy = false;
  context.mock.timers.tick(1000);
  await answer(true, []);
  assert.deepEqual(sent, ["prepare", "prepare", "diagnose a"]);
});

test("nothing is sent if Run is pressed while the engine starts", async () => {
  const { scheduler, engine, sent } = setUp();
  engine.ready = settle();
  const popup = scheduler.ask("complete", at("a"));
  engine.isBusy = true;
  assert.equal(await popup, null);
  assert.deepEqual(sent, []);
});

test("a stopped engine isn't started", async () => {
  const { scheduler, engine, sent } = setUp();
  engine.isStarted = false;
  engine.start = () => assert.fail("The engine was started.");
  assert.equal(await scheduler.ask("diagnose", at("a")), null);
  assert.deepEqual(sent, []);
});

test("a failed query has no answer, and the next one works", async () => {
  const { scheduler, answer } = setUp();
  const results = [scheduler.ask("hover", at("a")), scheduler.ask("diagnose", at("a"))];
  await answer(true, new Error("Stopped."), true, []);
  assert.deepEqual(await Promise.all(results), [null, []]);
});
