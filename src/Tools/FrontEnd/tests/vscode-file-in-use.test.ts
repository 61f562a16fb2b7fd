import assert from "node:assert/strict";
import { test } from "node:test";
import { retryWhileInUse } from "../vscode/extension/file-in-use";

function countAttempts(code: string, failures: number): number {
  let attempts = 0;
  const rename = (): void => {
    attempts++;
    if (attempts <= failures) throw Object.assign(new Error(code), { code });
  };
  retryWhileInUse(rename, () => undefined);
  return attempts;
}

test("a file that is briefly in use is replaced once it's free", () => {
  assert.equal(countAttempts("EPERM", 2), 3);
});

test("a file that stays in use is reported", () => {
  assert.throws(() => countAttempts("EBUSY", Infinity), /EBUSY/);
});

test("another error is reported at once", () => {
  assert.throws(() => countAttempts("ENOSPC", 1), /ENOSPC/);
});
