"use strict";
// Runs before anything is painted, so that a page opened in the dark does not flash, and no answer shows before it is asked
// for. It is a file of its own, since a script within a page from disk may ask too early: Chromium then gives that page an
// empty storage, of which it keeps nothing.
{
  const page = document.documentElement.dataset;
  page.predict = "on";
  try {
    page.theme = localStorage.getItem("theme") ?? "";
    page.predict = localStorage.getItem("predict") ?? "on";
  } catch { /* Some browsers keep nothing for files. */ }

  // A file opened from disk may start no engine: there the page stays as it is on paper.
  if ("live" in document.currentScript.dataset && location.protocol !== "file:") page.live = "idle";
}
