// Makes the cells of a page editable and runnable.
import { readWorkData } from "../saved-work/ui";
import { linkStagesToNode } from "./challenge";
import { addRunControls } from "./controls";
import { Editors } from "./editors";
import { Engine } from "./engine";
import { Notebook, readPageData } from "./notebook";
import { Offline } from "./offline";
import { Runner } from "./runner";
import { loadProgress, restoreWork, saveProgress } from "./saving";
import { markStaleOutputs } from "./staleness";

const offline = new Offline(readPageData());
offline.start();

const engine = new Engine({
  loadProgress,
  saveProgress,
  prepare: () => offline.pin(),
  isOutdated: () => offline.isOutdated(),
  ready: () => {
    document.documentElement.dataset.live = "running";
  },
});
const notebook = new Notebook(readPageData(), engine);
offline.saveAfterFirstResult(notebook);
const runner = new Runner(notebook, () => offline.isDraft);
const editors = new Editors(notebook);

addRunControls(notebook, runner);
linkStagesToNode(readWorkData()!, notebook, editors, runner);
markStaleOutputs(notebook);
await restoreWork(notebook, editors, runner);
