/** Frees a buffer now. Workers allocate so few JavaScript objects that they rarely collect garbage. */
export function release({ buffer }: Uint8Array<ArrayBuffer>): void {
  (buffer as { transfer?(length: number): unknown }).transfer?.(0);
}
