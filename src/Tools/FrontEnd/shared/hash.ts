/** 64-bit FNV-1a over UTF-16 code units. SubtleCrypto is asynchronous, and unavailable on plain HTTP. */
export function hash(text: string): string {
  let value = 0xcbf29ce484222325n;
  for (let i = 0; i < text.length; i++) {
    value = BigInt.asUintN(64, (value ^ BigInt(text.charCodeAt(i))) * 0x100000001b3n);
  }
  return value.toString(36);
}
