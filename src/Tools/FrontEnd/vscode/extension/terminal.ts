// Makes the commands in the tickets and guides work in the editor's terminal.
import { delimiter, dirname, isAbsolute, join } from "node:path";
import * as vscode from "vscode";
import { findWorkspace, programsOf } from "./workspace";

/** A clone has no `fundamentals` command, so this window's terminals get a script with that name. */
export function addToolToPath(context: vscode.ExtensionContext): void {
  const [{ dotnet, project }, variables] = [programsOf(context), context.environmentVariableCollection];
  if (project === null || !findWorkspace()) return variables.clear();
  variables.description = "Adds the course's `fundamentals` command";
  variables.replace("FUNDAMENTALS_PROJECT", project);
  // The starter also finds an SDK that isn't on the PATH, or is behind a `dotnet` that has none.
  const folders = [context.asAbsolutePath("terminal"), ...isAbsolute(dotnet) ? [dirname(dotnet)] : []];
  // A shell's profile can put its own folders first, so this is applied again after that.
  const timing = { applyAtProcessCreation: true, applyAtShellIntegration: true };
  variables.prepend("PATH", folders.join(delimiter) + delimiter, timing);
}

/** The number of the ticket at a path within the workspace, such as "01". */
export const ticketAt = (path: string): string | undefined => /^shop\/tickets\/(\d\d)-/.exec(path)?.[1];

const BAD_WEEK = "13";

export async function testTicket(context: vscode.ExtensionContext, ticket: string): Promise<void> {
  const tests = ticket === BAD_WEEK ? "*BadWeek" : `*Ticket${ticket}`;
  const test = new vscode.ProcessExecution(
    programsOf(context).dotnet, ["test", "--filter-class", tests], { cwd: join(findWorkspace()!, "shop") });
  await vscode.tasks.executeTask(new vscode.Task({ type: "process" }, vscode.TaskScope.Workspace, `Ticket ${ticket}`, "Shop", test));
}
