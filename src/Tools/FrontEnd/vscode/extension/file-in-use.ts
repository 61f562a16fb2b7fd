// Windows can't replace a file while another window or a virus scanner has it open.
const IN_USE_CODES = ["EACCES", "EBUSY", "EPERM"];
const MAX_ATTEMPTS = 50;
const PAUSE_MS = 20;

/** Retries for up to a second. It blocks, so that no other save can come between a caller's read and its write. */
export function retryWhileInUse(changeFile: () => void, pause = pauseThread): void {
  for (let attempt = 1; ; attempt++) {
    try {
      return changeFile();
    } catch (error) {
      const mayBeInUse = IN_USE_CODES.includes((error as NodeJS.ErrnoException).code ?? "");
      if (!mayBeInUse || attempt === MAX_ATTEMPTS) throw error;
      pause();
    }
  }
}

function pauseThread(): void {
  const neverChanges = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  Atomics.wait(neverChanges, 0, 0, PAUSE_MS);
}
