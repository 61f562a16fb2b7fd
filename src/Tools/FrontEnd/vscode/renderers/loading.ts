// Loads the renderers' own files. VS Code's window serves them, so a request can time out on a busy machine.
const ATTEMPTS = 3;

const urlOf = (name: string): string => new URL(name, import.meta.url).href;

/** Returns a function that loads a file once. If a few attempts fail, the next call starts anew. */
export function loaderOf<Result>(name: string, load: (url: string) => Promise<Result>): () => Promise<Result> {
  let loading: Promise<Result> | undefined;
  const attempt = (number: number): Promise<Result> => load(urlOf(name)).catch((cause: unknown) => {
    if (number < ATTEMPTS) return attempt(number + 1);
    loading = undefined;
    throw new Error(`${name} couldn't be loaded. Run the cell again, or reload the window.`, { cause });
  });
  return () => loading ??= attempt(1);
}

export async function fetchText(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} gave the status ${response.status}.`);
  return response.text();
}
