import assert from "node:assert/strict";
import { test } from "node:test";
import { type Label, placeLabels } from "../playground/labels";
import type { Box } from "../playground/layout";

const area = { x: 210, y: 210, width: 420, height: 420 };

const edges = ({ x, y, width, height }: Box) =>
  ({ left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 });

/** The distance between two boxes, which is negative if they overlap. */
function gap(one: Box, other: Box): number {
  const [a, b] = [edges(one), edges(other)];
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}

function randomScene(seed: number): { labels: Label[]; obstacles: Box[] } {
  let state = seed * 7919;
  const below = (limit: number): number => (state = state * 48271 % 2147483647) % limit;
  const box = (width: number, height: number): Box => ({ x: below(420), y: below(420), width, height });
  return {
    obstacles: Array.from({ length: below(8) }, () => box(30 + below(90), 18 + below(80))),
    labels: Array.from({ length: 1 + below(20) },
      () => ({ mark: box(14, 14), width: 30 + below(120), height: 18, side: below(2) ? below(8) : undefined })),
  };
}

test("in random scenes, labels touch their own mark, stay on the stage and cover nothing", () => {
  let [wanted, placed] = [0, 0];
  for (let seed = 1; seed <= 1000; seed++) {
    const { labels, obstacles } = randomScene(seed);
    const places = placeLabels(labels, obstacles, area);
    wanted += labels.length;
    for (const [index, place] of places.entries()) {
      if (!place) continue;
      placed++;
      const others = [...obstacles, ...labels.map(({ mark }) => mark), ...places.filter((one) => one !== place)];
      assert.ok(others.every((other) => !other || gap(place, other) >= 0), `seed ${seed}: a label covers something`);
      assert.ok(gap(place, labels[index]!.mark) <= 2, `seed ${seed}: a label is away from its mark`);
      assert.ok(Object.values(edges(place)).every((edge) => edge >= 0 && edge <= 420), `seed ${seed}: off the stage`);
    }
  }
  assert.ok(placed > 0.7 * wanted, `only ${placed} of ${wanted} labels found room`);
});

test("a label moves aside for an obstacle, and stays there when the obstacle is gone", () => {
  const label = { mark: { x: 200, y: 200, width: 14, height: 14 }, width: 60, height: 18 };
  const [above] = placeLabels([label], [], area);
  const [aside] = placeLabels([label], [{ ...above!, height: 10 }], area);
  assert.notDeepEqual(aside, above);
  assert.deepEqual(placeLabels([{ ...label, side: aside!.side }], [], area), [aside]);
});
