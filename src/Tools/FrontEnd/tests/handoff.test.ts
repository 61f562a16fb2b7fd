import assert from "node:assert/strict";
import { test } from "node:test";
import { Handoff } from "../saved-work/data/handoff";

function newStorage() {
  const items = new Map<string, string>();
  return () => ({
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
  });
}

test("only the offered link can be claimed, once, and in the same book", () => {
  const storage = newStorage();
  const handoff = new Handoff("/book/", storage);
  assert.equal(handoff.claim("#share=1.mine"), false);
  handoff.offer("#share=1.mine");
  assert.equal(handoff.claim("#share=1.theirs"), false);
  assert.equal(new Handoff("/fork/", storage).claim("#share=1.mine"), false);
  assert.equal(handoff.claim("#share=1.mine"), true);
  assert.equal(handoff.claim("#share=1.mine"), false);
});

test("an offer that nobody claimed expires", () => {
  const handoff = new Handoff("/", newStorage());
  handoff.offer("#share=1.mine", 0);
  assert.equal(handoff.claim("#share=1.mine", 3_600_000), false);
});

test("damaged, newer or blocked storage vouches for nothing", () => {
  for (const text of ["{", "null", JSON.stringify({ version: 2, link: "#share=1.mine", atMs: 0 })]) {
    const storage = newStorage();
    storage().setItem("handoff /", text);
    assert.equal(new Handoff("/", storage).claim("#share=1.mine", 0), false);
  }
  const blocked = new Handoff("/", () => { throw new Error("blocked"); });
  blocked.offer("#share=1.mine");
  assert.equal(blocked.claim("#share=1.mine"), false);
});
