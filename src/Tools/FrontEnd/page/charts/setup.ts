import { spreadLabels } from "./labels";
import { fitToPhone } from "./phone-layout";

/** Makes the phone layout available to charts.js. */
export function addPhoneCharts(): void {
  Object.assign(window, { phoneCharts: { fitToPhone, spreadLabels } });
}
