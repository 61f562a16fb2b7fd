// Follows the build on a page that `serve` sent before the book was finished. The server adds this script to such pages.
// The root element has data-build: building, stopped, ready, failed or restarted.
import type { BuildStatus } from "../contract";
import { button, type Content, element } from "../dom";

const POLL_MS = 500;
const READY_NOTICE_MS = 8000;

const { build } = document.currentScript!.dataset;
const page = document.documentElement.dataset;
const isPlaceholder = "placeholder" in page;
const region = document.body.appendChild(element("div", { className: "edition-notice draft", ariaLive: "polite" }));
const hide = (): void => region.replaceChildren();

/** Shows each state once, so that a dismissed notice stays away. */
function show(state: string, content: Content[], ...actions: HTMLElement[]): void {
  if (page.build === state) return;
  page.build = state;
  region.replaceChildren(element("aside", { ariaLabel: "The book's build" },
    element("div", {}, ...content), ...actions, button("Dismiss", hide)));
}

/** The result is "none" if the server isn't building a book. */
async function askServer(): Promise<BuildStatus | "none" | "unreachable"> {
  try {
    // The new page follows the build from here on.
    if (isPlaceholder && (await fetch(location.href, { method: "HEAD" })).status < 500) location.reload();
    const response = await fetch("/serve/status.json");
    return response.status === 404 ? "none" : await response.json() as BuildStatus;
  } catch {
    return "unreachable";
  }
}

function finish(edition: string): string {
  if (isPlaceholder) location.reload();
  show("ready", [element("strong", {}, "C# is ready."), " You can run cells now."]);
  setTimeout(hide, READY_NOTICE_MS);
  return edition;
}

function fail(error: string): never {
  show("failed", [
    element("strong", {}, "The build failed, so cells can't run."),
    " You can keep reading. Fix the error below, stop ", element("code", {}, "serve"),
    " with Ctrl-C, start it again and reload this page.",
    element("pre", { tabIndex: 0 }, error),
  ]);
  throw new Error("It couldn't be built. The terminal that runs serve shows why.");
}

// The notebooks or the code may have changed in between, so this page can't use the new build's engine.
function askForReload(): never {
  show("restarted", ["The server was restarted. Reload this page to run cells. Your work is saved."],
    button("Reload", () => location.reload(), { className: "reload" }));
  throw new Error("The server was restarted. Reload the page to run cells.");
}

async function followBuild(): Promise<string> {
  for (;;) {
    const status = await askServer();
    if (status === "unreachable") {
      show("stopped", ["The server stopped before C# was built. Run ", element("code", {}, "serve"), " again."]);
    } else if (status === "none" || status.build !== build) {
      askForReload();
    } else if (status.error !== null) {
      fail(status.error);
    } else if (status.edition !== null) {
      return finish(status.edition);
    } else {
      show("building", [
        element("strong", {}, "C# is still being built."),
        " Start reading: cells will run in a minute or two, without a reload.",
      ]);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

window.bookBuild = followBuild();
// The notice has reported the failure, and a page without cells has nothing else that waits for the build.
window.bookBuild.catch(() => {});
