export function formatDuration(milliseconds: number): string {
  return milliseconds < 100 ? "under 0.1 s" : `${(milliseconds / 1000).toFixed(milliseconds < 10_000 ? 1 : 0)} s`;
}

export function formatMegabytes(bytes: number): string {
  return (bytes / 1e6).toFixed(1);
}
