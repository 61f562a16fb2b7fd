"use strict";
// Runs before anything is painted, so that a page opened in the dark does not flash, and no answer shows before it is asked
// for. It is a file of its own, since a script within a page from disk may ask too early: Chromium then gives that page an
// empty storage, of which it keeps nothing.
{
  const page = document.documentElement.dataset;
  const version = 1;
  // Copies of the book on one origin share local storage, so the key names this copy's folder.
  const key = `settings ${new URL("..", document.currentScript.src).pathname}`;
  const read = () => {
    try {
      return JSON.parse(localStorage.getItem(key)) ?? {};
    } catch {
      return {};
    }
  };

  page.predict = "on";
  try {
    const own = read().version === version ? read() : {};
    // Releases up to a566b0b save each setting for the whole origin, which applies until the reader changes it here.
    page.theme = own.theme ?? localStorage.getItem("theme") ?? "";
    page.predict = own.predict ?? localStorage.getItem("predict") ?? "on";
    if (own.eviction) page.eviction = own.eviction;
  } catch { /* Some browsers keep nothing for files. */ }

  // The presenter view hides every answer, and saves nothing. See FrontEnd/present.
  if ("presentable" in document.currentScript.dataset) {
    page.view = new URLSearchParams(location.search).has("present") ? "presenter" : "reader";
    if (page.view === "presenter") page.predict = "on";
  }

  // The chapter's games, one per screen. See FrontEnd/episode.
  if ("playable" in document.currentScript.dataset && location.protocol !== "file:") {
    page.episode = new URLSearchParams(location.search).has("play") ? "playing" : "offered";
  }

  window.changeSetting = (name, value) => {
    page[name] = value;
    if (page.view === "presenter" || read().version > version) return;
    try {
      localStorage.setItem(key, JSON.stringify({ ...read(), version, [name]: value }));
    } catch { /* Without storage, the setting applies to this page only. */ }
  };

  // A file opened from disk may start no engine: there the page stays as it is on paper.
  if ("live" in document.currentScript.dataset && location.protocol !== "file:") page.live = "idle";
}
