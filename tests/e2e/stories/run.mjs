// What really happened in a run, from the command's exports and from replays.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { netsplit } from "../command.mjs";
import { variablesOf, variablesOfProgram } from "./values.mjs";

const NANOSECONDS = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9, m: 60e9 };
/** So many states are exported at once. */
const STATES = 200;

/** The time that a key has in some TOML, or 0. */
function timeOf(toml, key) {
  const [, number, unit] = toml.match(new RegExp(`^${key} = "([\\d.]+)(.+)"`, "m")) ?? ["", 0, "s"];
  return Math.round(number * NANOSECONDS[unit]);
}

/** A repeated entry of the timeline as single ones. */
function unrolled(table) {
  const times = table.startsWith("[[timeline]]") && table.match(/^times = (\d+)/m)?.[1];
  if (!times) return [table];
  const once = table.replace(/^(at|every|times) = .*\n/gm, "");
  return Array.from({ length: times }, (_, nth) => `${once}at = "${timeOf(table, "at") + nth * timeOf(table, "every")}ns"\n`);
}

/** Runs the command on a scenario's text. */
function onScenario(toml, ...args) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-story-"));
  try {
    writeFileSync(join(folder, "run.toml"), toml);
    return netsplit(...args, join(folder, "run.toml"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export class Run {
  #states = new Map();
  #details;
  #beginnings;

  constructor(link) {
    const [head, ...events] = netsplit("export", "--to", "jsonl", "--bodies", link).trim().split("\n").map((line) => JSON.parse(line));
    this.link = link;
    this.flaws = events.pop().flaws ?? [];
    this.events = events;
    /** A story leaves events out only in such a run. */
    this.isLong = events.length > 500;
    this.isProgram = head.protocol === "program";
    this.#beginnings = new Map(events.filter((it) => this.isProgram && it.timer === "begin").map((it) => [it.cause, it]));
    this.toml = netsplit("show", link);
    this.source = this.toml.match(/^(?:script|source) = '''\n([^]*?)'''/m)?.[1] ?? "";
    this.tables = this.toml.split(/^(?=\[\[?[a-z.]+]]?$)/m).filter((it) => !it.startsWith("[[expect]]")).flatMap(unrolled);
    this.messages = events.flatMap((event) => (event.sent ?? []).map((it) => ({ ...it, from: event.node, release: event })));
    for (const copy of this.messages.filter((it) => it.copy > 0 && it.release.fault === "duplicate")) {
      const { from, release } = this.hitBy(copy.release);
      Object.assign(copy, { from, release });
    }
  }

  isTestClient(node) {
    return this.isProgram && /^c\d+$/.test(node);
  }

  /** Whether a place is within a top-level variable of JavaScript. variables.spec.mjs tests their values. */
  isTopLevelVariable(place) {
    return this.isProgram && new RegExp(`^(let|const|var) .*\\b${place.match(/\w+/)}\\b`, "m").test(this.source);
  }

  received(event) {
    return this.messages[event.message?.id];
  }

  /** The event in which the code runs. A program begins one event after its node. */
  acting(event) {
    return this.#beginnings.get(event.event) ?? event;
  }

  /** Whether an event's handler can have made what leaves in `release`. Output waits for the disk, in the order of the handlers. */
  made(event, release) {
    if (release === event || release === this.acting(event)) return true;
    return release.kind === "durable" && release.node === event.node && release.cause <= event.event && event.event < release.event;
  }

  sent(event) {
    return this.messages.filter((message) => this.made(event, message.release));
  }

  /** Each request with the events in which a node gets and answers it, if there are any. */
  get requests() {
    const all = [];
    for (const invoked of this.events.filter((it) => it.fault === "invoke")) {
      const name = invoked.what.match(/op \d+:/)?.[0];
      const ended = this.events.find((it) => it.answers?.some((answer) => answer.startsWith(name)));
      const request = { name, invoked, ended, asked: invoked, answers: ended ? [ended] : [] };
      if (this.isTestClient(invoked.node)) {
        // A client may need several calls for one operation.
        const own = this.events.slice(invoked.event, ended && ended.event + 1).filter((it) => it.node === invoked.node);
        const calls = own.flatMap((it) => it.sent ?? []);
        // The late answer to an earlier operation can arrive meanwhile.
        const isAnswer = ({ message }) => message && calls.some(({ body }) => body.msg_id === message.body.in_reply_to);
        request.asked = this.events[calls[0]?.event];
        request.answers = own.filter(isAnswer).map((it) => this.received(it).release);
      }
      all.push(request);
    }
    return all;
  }

  /** A node's variables after one of its events. While it is down or has not begun, they are the last that it had. */
  after(event) {
    if (!event?.node) return {};
    if (this.isProgram && !event.lines) return this.before(event);
    if (!this.#states.has(event.event)) {
      const first = event.event - (event.event % STATES);
      const { states } = JSON.parse(netsplit("export", "--to", "itf", "--events", `${first}..${first + STATES}`, this.link));
      for (const [nth, { nodes, node }] of states.entries()) this.#states.set(first + nth, new Map(nodes["#map"]).get(node));
    }
    const state = this.#states.get(event.event);
    if (!state.up) return this.before(event);
    return this.isProgram ? variablesOfProgram(state, !/^n\d+$/.test(event.node)) : variablesOf(state);
  }

  before(event) {
    return this.after(this.events[event.before]);
  }

  /** The index of a fault's table. */
  #entry(fault) {
    const twins = this.events.filter((it) => it.fault === fault.fault && it.time === fault.time);
    const fits = (table) => table.startsWith("[[timeline]]") && table.includes(`\n${fault.fault} = `) && timeOf(table, "at") === fault.time;
    const indexes = [...this.tables.keys()].filter((index) => fits(this.tables[index]));
    return indexes[twins.indexOf(fault)] ?? assert.fail(`the timeline lacks #${fault.event}, ${fault.what}`);
  }

  fires(fault, { node, time, timer }) {
    if (fault.fault !== "fire" || fault.node !== node || fault.time !== time) return false;
    const named = this.tables[this.#entry(fault)].match(/^timer = "(.*)"/m)?.[1];
    return named ? timer === named : timer !== undefined;
  }

  /** The message that a fault is aimed at. */
  hitBy(fault) {
    const [, from, to, nth] = fault.what.match(/(\S+) to (\S+) number (\d+)/) ?? [];
    return this.messages.find((it) => it.from === from && it.to === to && it.nth === Number(nth));
  }

  /** The replay goes on for longer, because the failure may only come later. A test has its own end. */
  holdsWithout(fault, check) {
    const until = this.isProgram ? [] : ["--until", `${2 * timeOf(this.toml, "until") + NANOSECONDS.s}ns`];
    const summary = onScenario(this.tables.toSpliced(this.#entry(fault), 1).join(""), "run", "--quiet", ...until);
    return summary.includes("verdict: all holds") && !summary.includes(`history not ${check}`);
  }

  /** The events that a check gives as its evidence. */
  evidence(check) {
    const violation = this.events.flatMap((it) => it.violated ?? []).find((it) => it.invariant === check);
    if (violation) return violation.evidence.flatMap((fact) => this.events[fact.match(/^#(\d+)/)?.[1]] ?? []);
    const verdict = netsplit("run", "--quiet", this.link).split("\n").find((line) => line.startsWith(`history not ${check}`));
    return this.requests.filter(({ name }) => verdict?.includes(name)).map(({ invoked }) => invoked);
  }

  /** Only the appendix of `why --all` has the lines that ran. */
  details({ event }) {
    this.#details ??= netsplit("why", "--all", this.link);
    return this.#details.match(new RegExp(`^[> ]+#${event} .*\n(?: {9}.*\n)*`, "m"))?.[0] ?? "";
  }
}
