// A screen that shows a cell's picture.
import type { Screen } from "./contract";
import { editedNotice } from "./edited-notice";
import { cellOf, type Chapter, Scene } from "./scene";

const EDITED = "You've changed this picture's code, so it may not match the text.";

export class PictureScene extends Scene {
  constructor(screen: Screen, chapter: Chapter, goOn: () => void) {
    super(screen, chapter, "A closer look", goOn);
    const picture = cellOf(chapter, screen.cell);
    if (chapter.notebook.editsBehind(picture).length === 0) return;
    const notice = editedNotice(chapter, picture, EDITED, () => notice.remove());
    this.after.prepend(notice);
  }
}
