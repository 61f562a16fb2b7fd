import assert from "node:assert/strict";
import { test } from "node:test";
import { choicesOf, placeOnMap, radiusOf, type Spot, spotsNear } from "../shared/controls/attack/board";

test("a click means the nearest spot, a bar before the arrow that ends on it, or every arrow at a crossing", () => {
  const spot = (kind: Spot["kind"], ...line: Spot["line"]): Spot => ({ kind, line, text: "", handle: null, offers: [] });
  const down = spot("arrow", 0, 0, 100, 100);
  const up = spot("arrow", 0, 100, 100, 0);
  const bar = spot("bar", 100, 100, 300, 100);
  const near = (x: number, y: number) => spotsNear({ x, y }, [down, up, bar], 1);

  assert.deepEqual(near(20, 25), [down]);
  assert.deepEqual(near(50, 50), [down, up]);
  assert.deepEqual(near(100, 100), [bar]);
  assert.deepEqual(near(200, 40), []);
});

test("on a phone, a handle grows as far as it has room, and a tap on it means its own spot", () => {
  const arrow: Spot = { kind: "arrow", line: [0, 0, 0, 40], text: "", handle: { x: 0, y: 20, room: 14 }, offers: [] };
  const bar: Spot = { ...arrow, kind: "bar", line: [0, 40, 200, 40], handle: null };
  const phone = 3;

  assert.deepEqual([radiusOf(arrow.handle!, 1), radiusOf(arrow.handle!, phone)], [6, 11]);
  assert.deepEqual(spotsNear({ x: 9, y: 30 }, [bar, arrow], phone), [arrow]);
});

test("a long menu lists links and services, and then the messages of one", () => {
  const spot = (group: string, text: string): Spot =>
    ({ kind: "arrow", line: [0, 0, 1, 1], group, text, handle: null, offers: [] });
  const on = (group: string): Spot[] => [1, 2, 3, 4, 5].map((number) => spot(group, `message ${number}`));
  const [paris, tokyo] = [on("Ann ↔ Paris"), on("Ann ↔ Tokyo")];

  assert.deepEqual(choicesOf([...paris, ...tokyo]),
    [{ text: "Ann ↔ Paris", spots: paris }, { text: "Ann ↔ Tokyo", spots: tokyo }]);
  assert.equal(choicesOf([...paris, tokyo[0]!]).length, 6);
  assert.equal(choicesOf([...paris, ...paris]).length, 10);
});

test("a tap on a phone's map finds the spot by its place there", () => {
  const at = (x: number): Spot["onMap"] => ({ line: [x, 0, x, 100], handle: null });
  const arrow: Spot = { ...at(0)!, kind: "arrow", text: "", offers: [], onMap: at(700), onNarrowMap: at(200) };
  const near = (x: number) => spotsNear({ x, y: 50 }, placeOnMap([arrow], "onNarrowMap"), 1).length;

  assert.deepEqual([near(205), near(705)], [1, 0]);
});
