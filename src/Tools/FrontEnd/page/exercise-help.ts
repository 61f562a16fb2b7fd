import { addHelpButtons } from "../shared/exercise-help";

for (const help of document.querySelectorAll(".exercise-help")) {
  addHelpButtons(help, help.closest(".exercise")?.querySelector<HTMLElement>(".cell[data-minutes]")?.dataset.minutes);
}
