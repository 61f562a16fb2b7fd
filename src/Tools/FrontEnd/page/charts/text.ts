/** Counts the characters of the longest line of a plotly.js label. */
export function lengthOf(label: string): number {
  return Math.max(...label.split("<br>").map((line) => line.replace(/<[^>]*>/g, "").length));
}

function wrapLine(line: string, maxLength: number): string {
  const lines: string[] = [];
  // A space inside a tag isn't a place to break.
  for (const word of line.split(/ (?![^<]*>)/)) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && lengthOf(joined) <= maxLength) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines.join("<br>");
}

/** Breaks a plotly.js label between words. */
export function wrap(label: string, maxLength: number): string {
  return label.split("<br>").map((line) => wrapLine(line, maxLength)).join("<br>");
}
