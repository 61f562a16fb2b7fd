// Makes the cells of a page editable and runnable.
import { Episode } from "../episode/main";
import { isPlaying } from "../page/playing";
import { isPresenting } from "../page/presenting";
import { readWorkData } from "../saved-work/ui";
import { linkStagesToNode } from "./challenge";
import { addRunControls } from "./controls";
import { Editors } from "./editors";
import { Engine } from "./engine";
import { Notebook, readPageData } from "./notebook";
import { Offline } from "./offline";
import { connectPanels } from "./panels";
import { linkPromptsToCode } from "./prompts";
import { Recordings } from "./recordings";
import { Runner } from "./runner";
import { loadProgress, restoreWork, saveProgress, session } from "./saving";
import { markStaleOutputs } from "./staleness";
import { VerdictScrolling } from "./verdict-scrolling";
import { prepareControls, upcomingInText } from "./warm-up";

const offline = new Offline(readPageData());
offline.start();

const engine = new Engine({
  loadProgress,
  saveProgress,
  prepare: () => offline.pin(),
  isOutdated: () => offline.isOutdated(),
});
const notebook = new Notebook(readPageData(), engine);
offline.saveAfterFirstResult(notebook);
const runner = new Runner(notebook, () => offline.isDraft);
const editors = new Editors(notebook);
const recordings = new Recordings(notebook);
const work = readWorkData()!;

addRunControls(notebook, runner, new VerdictScrolling(notebook, work.exercises));
linkStagesToNode(work, notebook, editors, runner);
// The presenter view shows a prompt with its code by itself.
if (!isPresenting) linkPromptsToCode(notebook, editors);
markStaleOutputs(notebook);
connectPanels(notebook, runner, session, recordings);
// From now on, book.js leaves the arrow keys alone, because turning the page would lose what the reader has run.
for (const result of ["cellresult", "controlresult"]) {
  document.addEventListener(result, () => { document.documentElement.dataset.live = "running"; }, { once: true });
}
await restoreWork(notebook, editors, runner);
const episode = isPlaying && new Episode({ notebook, runner, editors, session }, (cell) => void recordings.load(cell));
prepareControls(notebook, runner, () => episode ? episode.upcoming : upcomingInText(notebook));
