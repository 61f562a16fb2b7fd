// Keeps what the engine has found out about the reader's edits. Without that, an edited cell may have changed anything
// that it can reach, so a reload would mark results that don't depend on it as out of date.
import type { Notebook } from "../../live/notebook";
import type { Session } from "./session";

export function keepFindings(notebook: Notebook, session: Session): void {
  const save = (): void => session.store.saveFindings(session.page, notebook.findingsUpTo(notebook.cells.at(-1)!));
  notebook.on("analysis", save);
  notebook.on("result", save);
  session.onRefresh(() => {
    for (const finding of session.store.findings(session.page)) notebook.learn(finding);
  });
}
