// The course's VS Code extension. See ../README.md.
import type * as vscode from "vscode";
import { addBookCommands } from "./book";
import { Controller } from "./controller";
import { addCourseView } from "./course-view";
import { addExport } from "./export";
import { addLanguageFeatures } from "./language";
import { prepareNotebooks } from "./opening";
import { Sessions } from "./sessions";
import { markStaleOutputs } from "./staleness";
import { answerTextCells } from "./text-cells";
import { checkVersion } from "./workspace";

export function activate(context: vscode.ExtensionContext): void {
  const sessions = new Sessions(context);
  const controller = new Controller(sessions);
  context.subscriptions.push(
    sessions,
    controller,
    answerTextCells(context),
    addLanguageFeatures(sessions),
    markStaleOutputs(sessions),
    addCourseView(context),
    addBookCommands(context),
    addExport(),
    prepareNotebooks(context, controller.id),
  );
  void checkVersion(context);
}
