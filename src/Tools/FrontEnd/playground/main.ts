// Starts the playground, on its own page or on the front page.
import { required } from "../dom";
import type { Catalog } from "./contract";
import { Playground } from "./playground";

// A page opened from disk can't start a worker, so it keeps its static content.
if (location.protocol !== "file:") {
  const root = required(document, ".pg");
  const catalog = JSON.parse(required(document, "#playground-data").textContent) as Catalog;
  new Playground(root, catalog, root.classList.contains("compact"));
}
