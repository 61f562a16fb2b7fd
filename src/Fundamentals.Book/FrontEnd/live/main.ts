// Makes the cells of a page editable and runnable.
import { addRunControls } from "./controls";
import { Editors } from "./editors";
import { Engine } from "./engine";
import { Notebook, readPageData } from "./notebook";
import { cacheBook, prepareOffline } from "./offline";
import { Runner } from "./runner";
import { loadProgress, restoreWork, saveProgress } from "./saving";
import { markStaleOutputs } from "./staleness";

const engine = new Engine({
  loadProgress,
  saveProgress,
  prepare: prepareOffline,
  ready: () => {
    document.documentElement.dataset.live = "running";
    cacheBook();
  },
});
const notebook = new Notebook(readPageData(), engine);
const runner = new Runner(notebook);
const editors = new Editors(notebook);

addRunControls(notebook, runner);
markStaleOutputs(notebook);
await restoreWork(notebook, editors, runner);
