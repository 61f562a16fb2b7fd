// The course's VS Code extension. See ../README.md.
import * as vscode from "vscode";
import { addActivity } from "./activity";
import { addBookCommands } from "./book";
import { addCompletion } from "./completion";
import { Controller } from "./controller";
import { addCourseView } from "./course-view";
import { addDefinitions } from "./definitions";
import { announceNewVersion, offerNewVersion } from "./earlier-version";
import { addExport, resumeFromExport } from "./export";
import { addFixes } from "./fixes";
import { addKeyboardAccess } from "./keyboard";
import { addLanguageFeatures } from "./language";
import { addCellSetup } from "./lesson-cells";
import { addNewLesson } from "./new-lesson";
import { addNewNotebook } from "./new-notebook";
import { showOpeners } from "./opener";
import { prepareNotebooks } from "./opening";
import { OwnCopy } from "./own-copy";
import { addRestoring } from "./restoring";
import { Sessions } from "./sessions";
import { markStaleOutputs } from "./staleness";
import { addStepping } from "./stepping";
import { addToolToPath } from "./terminal";
import { answerTextCells, followRenames, hideExplainingOutputs, openExplanations } from "./text-cells";
import { checkVersion } from "./workspace";

export function activate(context: vscode.ExtensionContext): void {
  resumeFromExport(context);
  const sessions = new Sessions(context);
  const ownCopy = new OwnCopy(context);
  const controller = new Controller(context, sessions, ownCopy);
  context.subscriptions.push(
    sessions,
    ownCopy,
    controller,
    answerTextCells(context),
    openExplanations(context),
    hideExplainingOutputs(),
    addKeyboardAccess(),
    followRenames(),
    addRestoring(context, sessions),
    offerNewVersion(context),
    announceNewVersion(context),
    addLanguageFeatures(sessions),
    addCompletion(sessions),
    addFixes(sessions),
    addDefinitions(sessions),
    markStaleOutputs(sessions),
    addActivity(),
    addCourseView(context, sessions, ownCopy),
    addBookCommands(context),
    addExport(context),
    addNewNotebook(context),
    addNewLesson(context),
    addCellSetup(),
    addStepping(),
    showOpeners(),
    prepareNotebooks(context, controller.id),
    vscode.workspace.onDidGrantWorkspaceTrust(() => checkVersion(context)),
  );
  addToolToPath(context);
  if (vscode.workspace.isTrusted) void checkVersion(context);
}
