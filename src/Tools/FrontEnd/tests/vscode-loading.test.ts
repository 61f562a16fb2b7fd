import assert from "node:assert/strict";
import { test } from "node:test";
import { fetchText, loaderOf } from "../vscode/renderers/loading";

const TIMED_OUT = 408;

test("a request that times out is repeated, and a file that has loaded isn't requested again", async (context) => {
  const responses = [new Response("Request Timeout", { status: TIMED_OUT }), new Response("{}")];
  const fetch = context.mock.method(globalThis, "fetch", () => Promise.resolve(responses.shift()));
  const load = loaderOf("colors.json", fetchText);

  assert.deepEqual(await Promise.all([load(), load()]), ["{}", "{}"]);
  assert.equal(await load(), "{}");
  assert.equal(fetch.mock.callCount(), 2);
});

test("a file that keeps failing is named in the error, and the next call tries again", async (context) => {
  let status = TIMED_OUT;
  context.mock.method(globalThis, "fetch", () => Promise.resolve(new Response("{}", { status })));
  const load = loaderOf("colors.json", fetchText);

  await assert.rejects(load(), /colors\.json couldn't be loaded/);
  status = 200;

  assert.equal(await load(), "{}");
});
