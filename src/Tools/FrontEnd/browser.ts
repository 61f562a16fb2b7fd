// What differs between readers' browsers.

/** Safari, and the other browsers on an iPhone or iPad. Use it only for behavior that no API reports. */
export const isWebKit = (): boolean => navigator.vendor.startsWith("Apple");

/** A phone or a tablet, but not a laptop with a touch screen. */
export const isTouchDevice = (): boolean => matchMedia("(pointer: coarse)").matches;
