// How capture-browser.mjs and capture-editor.mjs win and fix chapter 00's round about a web server that crashes.

export const GOAL = "Make Ann's book vanish";

const STATELESS_WEB_SERVER = `record AddBook(string Title);

void WebServer(Service app) => app.Map(async (AddBook request) =>
{
    var cart = await app.Call<string>("left", new Read());
    var books = cart == "nothing" ? request.Title : $"{cart}, {request.Title}";
    await app.Call("left", new Write(books));
});`;

/** Picks the crash from the menu, because Show me earns no tick. `runDesign` replaces the design's code and runs it. */
export async function winAndFix(panel, runDesign) {
  for (const name of ["Add a fault", "web, after it gets “OK” at 3 ms", "Crash and restart it"]) {
    await panel.getByRole("button", { name }).press("Enter");
  }
  await panel.locator("[data-tone=win]").waitFor({ state: "attached" });
  await runDesign(STATELESS_WEB_SERVER);
  await panel.locator("[data-tone=safe]").waitFor({ state: "attached" });
}
