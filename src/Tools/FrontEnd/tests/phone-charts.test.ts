import assert from "node:assert/strict";
import { test } from "node:test";
import type { Figure } from "../page/charts/figure";
import { placeLabels } from "../page/charts/labels";
import { fitToPhone } from "../page/charts/phone-layout";
import { wrap } from "../page/charts/text";

const bounds = { left: 0, top: 0, width: 100, height: 100 };

test("wrapping breaks between words and doesn't count tags", () => {
  assert.equal(wrap("<b>one two</b> three<br>four", 7), "<b>one two</b><br>three<br>four");
});

test("a label moves inside the chart and off earlier labels, and is hidden if no place is left", () => {
  const label = { left: 80, top: 0, width: 30, height: 14 };
  assert.deepEqual(
    placeLabels([label, label, label, label], bounds),
    [{ x: -10, y: 0 }, { x: -10, y: 13 }, { x: -10, y: 26 }, null],
  );
});

test("numbered ticks are thinned and row names are wrapped, in a slider's steps too", () => {
  const tickvals = Array.from({ length: 30 }, (_, minute) => minute);
  const figure: Figure = {
    data: [{ y: ["least requests + ejection"] }],
    layout: { yaxis: {} },
    frames: [{ layout: { xaxis: { tickvals, ticktext: tickvals.map(String) } } }],
  };

  fitToPhone(figure, 390);

  assert.deepEqual(figure.frames[0]?.layout?.xaxis?.tickvals, [0, 3, 6, 9, 12, 15, 18, 21, 24, 27]);
  assert.deepEqual(figure.layout.yaxis?.labelalias, { "least requests + ejection": "least requests<br>+ ejection" });
});

test("text in boxes with a fixed width keeps its lines", () => {
  const text = "read gift = [50] and append 20";
  const fitted = (shapes: { xsizemode?: string }[]): string | undefined => {
    const figure: Figure = { data: [], layout: { annotations: [{ text }], shapes }, frames: [] };
    fitToPhone(figure, 390);
    return figure.layout.annotations![0]!.text;
  };

  assert.equal(fitted([{ xsizemode: "pixel" }]), text);
  assert.equal(fitted([{}]), "read gift = [50] and<br>append 20");
});

test("sentences leave the plot in the order of their numbers, and their badges move to their points", () => {
  const note = (number: number, text: string) => [
    { name: "number", text: `<b>${number}</b>`, xshift: -40, yshift: 30 },
    { name: "sentence", text },
  ];
  const figure: Figure = {
    data: [],
    layout: {
      annotations: [...note(2, "second"), ...note(1, "first<br>of two"), { name: "row", text: "Queue", xshift: -90 }],
      shapes: [{ name: "leader", path: "M0,0L-9,20" }, { name: "badge", path: "M-49,30L-31,30" }],
    },
    frames: [],
  };

  const sentences = fitToPhone(figure, 390);

  assert.deepEqual(sentences.map(({ text }) => text), ["first of two", "second"]);
  assert.deepEqual(figure.layout.annotations!.map(({ xshift }) => xshift), [-10, -10, 0]);
  assert.deepEqual(figure.layout.shapes!.map(({ path }) => path), ["M-19,11L-1,11"]);
});
