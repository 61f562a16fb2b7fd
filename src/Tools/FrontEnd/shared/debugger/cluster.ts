// Draws every node's state after one step, and marks what the step changed.
import { type Content, element } from "../../dom";
import type { LogEntry, NodeState, ReplayData, ReplayStep } from "./replay";

export function drawCluster(data: ReplayData, step: ReplayStep): HTMLElement[] {
  const hasLogs = data.states.some((state) => state.lastEntry > 0);
  return data.nodes.map((name, row) => {
    const state = data.states[step.states[row]!]!;
    const isActive = name === step.node;
    const before = isActive && step.before !== null ? data.states[step.before]! : state;
    const outage = step.outages[row];
    const heading = element("div", { className: "facts" }, element("b", { className: "name" }, name));
    if (outage) heading.append(element("b", { className: "fault" }, outage));
    heading.append(...drawFacts(data, state, before, hasLogs));
    const node = element("li", { className: isActive ? "node active" : "node" }, heading);
    if (state.value !== before.value || state.value !== null) node.append(drawValue(data, state, before));
    const fields = data.ownFields?.[step.ownFields![row]!] ?? [];
    if (fields.length > 0) node.append(drawFields(fields, new Map(isActive ? step.changedFields : [])));
    if (hasLogs) node.append(drawLog(data, state, before, step.firstEntry));
    return node;
  });
}

function drawFacts(data: ReplayData, state: NodeState, before: NodeState, hasLogs: boolean): HTMLElement[] {
  const facts: HTMLElement[] = [];
  if (state.role ?? before.role) {
    const role = element(state.role === before.role ? "span" : "mark", {}, state.role ?? `no longer ${before.role}`);
    if (state.role === "leader") paint(role, data, state.termHue).classList.add("leader");
    facts.push(role);
  }
  if (state.term !== null) facts.push(fact("term ", state.term, before.term));
  if (hasLogs) facts.push(fact("last entry ", state.lastEntry, before.lastEntry));
  if (hasLogs) facts.push(fact("applied ", state.lastApplied, before.lastApplied));
  return facts;
}

function fact(label: string, now: number, before: number | null): HTMLElement {
  return now === before ? element("span", {}, `${label}${now}`) : element("mark", {}, `${label}${before} → ${now}`);
}

function drawValue(data: ReplayData, state: NodeState, before: NodeState): HTMLElement {
  const now = state.value ?? "empty";
  const content: Content[] = state.value === before.value
    ? [now]
    : [element("del", {}, before.value ?? "empty"), " → ", element("mark", {}, now)];
  return paint(element("div", { className: "value" }, ...content), data, state.valueHue);
}

function drawFields(fields: [string, string][], earlier: Map<string, string>): HTMLElement {
  return element("div", { className: "facts own" }, ...fields.map(([name, value]) => earlier.has(name)
    ? element("mark", {}, `${name}: ${earlier.get(name)} → ${value}`)
    : element("span", {}, `${name}: ${value}`)));
}

function drawLog(data: ReplayData, state: NodeState, before: NodeState, firstEntry: number): HTMLElement {
  const log = element("div", { className: "log" });
  for (const entry of state.log) {
    const old = before.log.find(({ index }) => index === entry.index);
    const cell = drawEntry(data, entry, entry.index <= state.lastApplied);
    cell.classList.toggle("changed", old?.term !== entry.term || old.command !== entry.command);
    cell.style.gridColumn = String(entry.index - firstEntry + 1);
    log.append(cell);
  }
  if (state.log.length === 0) {
    const text = state.lastEntry ? `The log ends before entry ${firstEntry}.` : "The log is empty.";
    log.append(element("small", {}, text));
  }
  return log;
}

function drawEntry(data: ReplayData, entry: LogEntry, isApplied: boolean): HTMLElement {
  const cell = element("div", { className: isApplied ? "entry" : "entry pending" },
    element("b", {}, `#${entry.index} `), element("span", {}, `term ${entry.term}`),
    element("div", {}, entry.command));
  return paint(cell, data, entry.hue);
}

function paint(target: HTMLElement, { hues }: ReplayData, hue: number): HTMLElement {
  target.style.setProperty("--hue-line", hues[hue]!.line);
  target.style.setProperty("--hue-fill", hues[hue]!.fill);
  return target;
}
