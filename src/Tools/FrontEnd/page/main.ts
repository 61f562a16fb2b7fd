// Features of every page, including pages opened from disk.
import "../saved-work/page/main";
import { required } from "../dom";
import { addReview } from "../review/main";
import { plotlyFrom } from "./charts/library";
import { addPhoneCharts } from "./charts/setup";
import { themeDiagrams } from "./diagram-theme";
import { addFolds } from "./folds";
import { addDefinitions } from "./glossary/setup";
import { followHeaderHeight } from "./header";
import { followLinks } from "./link-target";
import { addPlayLink, isPlaying } from "./playing";
import { addPresentLink, isPresenting, loadPresenterView } from "./presenting";
import { addQuestions } from "./questions";
import { loadScript } from "./scripts";
import { addSearch } from "./search/setup";
import "../shared/controls/panel";
import "../shared/debugger/main";
import "../shared/diagram/main";
import "./exercise-help";
import "./guesses/main";

// This keeps each chart from being drawn before its screen or step.
if (isPlaying || isPresenting) required(document, "article").classList.add("offstage");
if (isPresenting && !isPlaying) void loadPresenterView();
if (!isPresenting && !isPlaying) {
  addPresentLink();
  addPlayLink();
  addSearch();
  addQuestions();
  addReview();
  addFolds();
  addDefinitions();
  followHeaderHeight();
  followLinks();
}
addPhoneCharts();
themeDiagrams();
window.plotlyFor = plotlyFrom(() => loadScript("assets/plotly.min.js"));
