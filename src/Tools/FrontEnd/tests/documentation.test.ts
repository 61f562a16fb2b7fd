import assert from "node:assert/strict";
import { test } from "node:test";
import type { SymbolHelp } from "../contract";
import { Documentation, type DocumentationFile } from "../workers/documentation";

const file: DocumentationFile = {
  version: 1,
  members: { "M:Base.Send": { summary: "Sends it.", parameters: { to: "The receiver." } } },
};

function symbol(...documentationIds: string[]): SymbolHelp {
  return { signature: "Send(to)", documentationIds, summary: null, parameter: { name: "to", from: 5, to: 7 } };
}

test("a symbol without its own documentation inherits it", async () => {
  const send = symbol("M:Derived.Send", "M:Base.Send");
  await new Documentation(() => Promise.resolve(file)).fillIn([send]);
  assert.deepEqual([send.summary, send.parameter?.summary], ["Sends it.", "The receiver."]);
});

test("the file is downloaded at first need, and again only after a failure", async () => {
  let downloads = 0;
  const documentation = new Documentation(() =>
    ++downloads === 1 ? Promise.reject(new Error("Offline.")) : Promise.resolve(file));
  const seen = [];
  for (const each of [symbol(), symbol("M:Base.Send"), symbol("M:Base.Send"), symbol("M:Base.Send")]) {
    await documentation.fillIn([each]);
    seen.push([downloads, each.summary]);
  }
  assert.deepEqual(seen, [[0, null], [1, null], [2, "Sends it."], [2, "Sends it."]]);
});

test("a file in another format is ignored", async () => {
  const send = symbol("M:Base.Send");
  await new Documentation(() => Promise.resolve({ ...file, version: 2 })).fillIn([send]);
  assert.equal(send.summary, null);
});
