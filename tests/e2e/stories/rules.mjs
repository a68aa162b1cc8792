// The six rules that every story of `netsplit why --json` must keep. Each yields what breaks it. Folded steps count as steps.

import { netsplit } from "../command.mjs";
import { Run } from "./run.mjs";
import { at, equal, itemsOf, pathOf, plain, replaced, startsWith } from "./values.mjs";

const NO_FAULTS = ["invoke", "restart", "resume", "mend", "heal", "honest"];
/** In a run by hand, every message and timer waits for one of these. */
const MOVES = ["deliver", "fire"];
/** Such a run begins with this event, which is exported like a fault of the network. */
const SWITCH = "BY HAND";
const MOST_CHANGES = 50;
const CRASHES = ["crash", "wipe"];
const json = JSON.stringify;

/** The steps that can have made what leaves a node in an event. */
const makers = (steps, run, release) => steps.filter((step) => run.made(run.events[step.event], release));

/** 1. Every fault without which the run would hold is a step, and so is every operation of the contradiction. */
function* nothingIsMissing({ steps, check, conflicts }, run) {
  const told = new Set(steps.flatMap((step) => [step, ...step.faults]).map((it) => it.event));
  const end = Math.max(run.flaws[0]?.event ?? Infinity, steps.at(-1).event);
  for (const event of run.events.slice(0, end + 1)) {
    const isUntold = event.fault && !NO_FAULTS.includes(event.fault) && event.what !== SWITCH && !told.has(event.event);
    if (isUntold && run.holdsWithout(event, check)) yield `the run holds without #${event.event}, ${event.what}`;
  }
  const evidence = run.evidence(check);
  for (const { invoked, ended, asked, answers } of run.requests) {
    if (!evidence.includes(invoked) && !evidence.includes(ended)) continue;
    if (asked && !told.has(asked.event)) yield `no step gets ${invoked.what}`;
    const isAnswered = answers.length > 0 && ended?.event <= end;
    if (isAnswered && !answers.some((it) => makers(steps, run, it).length > 0)) yield `no step answers ${invoked.what}`;
  }
  for (const { request, step } of conflicts) if (request && !step) yield `the conflict ${request} has no step`;
}

/** 2. A step receives only what an earlier one has sent. Its values agree with the run, and with the earlier steps. */
function* nothingComesFromNowhere({ steps }, run) {
  let facts = [];
  for (const step of steps) {
    const event = run.events[step.event];
    if (run.isLong && followsLeftOut(event, steps, run)) facts = facts.filter((it) => it.path[0] !== step.node);
    const message = run.received(event);
    if (message && !run.isTestClient(message.from) && !makers(steps, run, message.release).some((it) => it.number < step.number)) {
      yield `step ${step.number} gets ${message.type}, which no step has sent`;
    }
    if (step.changes.length + Object.keys(step.reads).length === 0) continue;
    const before = run.before(event);
    const after = run.after(run.acting(event));
    // The run itself knows only what a program shows, and may show something else under a variable's name.
    const known = step.changes.filter((it) => !run.isTopLevelVariable(it.variable));
    const olds = known.filter((it) => plain(it.old) !== null).map((it) => [it.variable, it.old]);
    for (const [place, value] of [...Object.entries(step.reads).filter(([place]) => !run.isTopLevelVariable(place)), ...olds]) {
      const fact = { path: [step.node, ...pathOf(place)], value: plain(value), step: step.number };
      const claim = `step ${step.number} has ${place} = ${json(value)}`;
      if (!equal(fact.value, at(before, pathOf(place)))) yield `${claim}, but the run has ${json(at(before, pathOf(place)))}`;
      const earlier = facts.find((it) => contradicts(it, fact) || contradicts(fact, it));
      if (earlier) yield `${claim}, but since step ${earlier.step} ${earlier.path.join(".")} is ${json(earlier.value)}`;
      facts = learnt(facts, fact);
    }
    for (const change of known) {
      const path = pathOf(change.variable);
      const value = at(after, path);
      const isTrue = change.gained
        ? equal(itemsOf(at(before, path), plain(change.gained)), itemsOf(value, plain(change.lost)))
        : equal(plain(change.new), value);
      if (!isTrue) yield `step ${step.number} tells ${json(change)}, but the run has ${json(value)}`;
      facts = learnt(facts, { path: [step.node, ...path], value, step: step.number }, !change.gained);
    }
  }
}

/** Whether the last handler that ran at an event's node is no step. It may have changed anything. */
function followsLeftOut(event, steps, run) {
  let before = run.events[event.before];
  while (before && (before.kind === "durable" || before.fault) && !steps.some((it) => it.event === before.event)) before = run.events[before.before];
  return before !== undefined && !steps.some((it) => it.event === before.event);
}

const contradicts = (whole, part) => startsWith(part.path, whole.path) && !equal(at(whole.value, part.path.slice(whole.path.length)), part.value);

/** What a reader knows after one more fact. Lost and gained items tell a list only to a reader who knew it before. */
function learnt(facts, fact, isWhole = true) {
  const whole = facts.find((it) => startsWith(fact.path, it.path));
  const others = facts.filter((it) => it !== whole && !startsWith(it.path, fact.path));
  if (whole) return [...others, { ...fact, path: whole.path, value: replaced(whole.value, fact.path.slice(whole.path.length), fact.value) }];
  return isWhole ? [...others, fact] : others;
}

/** 3. No fault is folded, and no step of the contradiction. Nor is one of the last changes of a variable in dispute. */
function* nothingImportantIsFolded({ steps, conflicts }, run) {
  for (const step of steps.filter((it) => it.folded)) {
    const faults = step.faults.map((it) => run.events[it.event].fault).filter((it) => !MOVES.includes(it));
    if (faults.length > 0 || step.conflict || step.decisive || step.trigger) yield `step ${step.number} is folded: ${step.text}`;
  }
  for (const { node, variable } of conflicts.filter((it) => it.variable)) {
    const changes = (step) => step.node === node && step.changes.some((it) => startsWith(pathOf(it.variable), pathOf(variable)));
    for (const step of steps.filter(changes).slice(-MOST_CHANGES)) {
      if (step.folded && run.events[step.event].kind !== "boot") yield `step ${step.number} is folded, but changes ${variable}`;
    }
  }
}

/** 4. A step is one event. It may also tell the crash just before its restart, and the faults on its messages or its timer. */
function* nothingUnlikeIsMerged({ steps }, run) {
  for (const [index, step] of steps.entries()) {
    const event = run.events[step.event];
    const previous = steps[index - 1]?.event ?? -1;
    if (step.number !== index + 1 || step.event <= previous) yield `step ${step.number} is out of order`;
    if (step.at !== event.time || (step.node && step.node !== event.node)) yield `step ${step.number} is not #${step.event}`;
    for (const fault of step.faults.map((it) => run.events[it.event])) {
      const isJustBefore = fault.node === event.node && previous < fault.event && fault.event < step.event;
      const isOwnCrash = CRASHES.includes(fault.fault) && event.fault === "restart" && isJustBefore;
      const hit = run.hitBy(fault);
      const isOwnMessage = hit && [run.received(event), ...run.sent(event)].some((it) => it?.release === hit.release && it.to === hit.to && it.nth === hit.nth);
      if (fault !== event && !isOwnCrash && !run.fires(fault, event) && !isOwnMessage) yield `step ${step.number} includes #${fault.event}, ${fault.what}`;
    }
  }
}

/** 5. A quoted line made the change or sent the message. The protocols of the gallery quote none. */
function* linesHadTheEffect({ steps }, run) {
  for (const step of steps.filter((it) => it.line)) {
    const code = run.source.split("\n")[step.line.number - 1]?.trim();
    const quote = `step ${step.number} quotes line ${step.line.number}, \`${step.line.text}\``;
    if (!code?.includes(step.line.text.replace(/ ?…$/, ""))) yield `${quote}, which is not in the user's code`;
    else if (run.isProgram ? onlyShows(code, run.source) : !hadEffect(code, step, run)) yield `${quote}, which had no effect`;
  }
}

const elseBranch = (code) => code.split("} else")[1] ?? "";

function hadEffect(line, step, run) {
  const event = run.events[step.event];
  const ran = run.details(event).match(new RegExp(`^ +line ${step.line.number} .*`, "m"))?.[0];
  if (!ran) return false;
  const condition = line.match(/\bif (.*?) \{/)?.[1];
  let code = step.line.text;
  // After a false condition, only the part of the quote in the `else` branch has run.
  if (ran.includes(`\`${condition}\` is false`) && !elseBranch(line).includes(code)) code = elseBranch(code);
  const assigns = ({ variable }) => new RegExp(`\\b${variable.match(/\w+/)}(\\[.*]|\\.\\w+)* [-+*]?= `).test(code);
  const sends = ({ type }) => new RegExp(`\\bsend ${type}\\b`).test(code);
  const replies = /\breply\b/.test(code) && run.events.some((it) => it.answers && run.made(event, it));
  return step.changes.some(assigns) || run.sent(event).some(sends) || replies;
}

/** Whether some JavaScript is one call of `show`, or of a function that is nothing else. */
function onlyShows(code, source) {
  const name = code.trim().match(/^(\w+)\([^;]*;?$/)?.[1];
  if (!name || name === "show") return name === "show";
  const definition = source.match(new RegExp(`^(?:function ${name}\\(.*?\\)|const ${name} = .*?=>) (?:\\{$([^]*?)^}|\\{(.*)}|(.*))`, "m"));
  return definition !== null && onlyShows(definition.slice(1).join(""), source.replace(definition[0], ""));
}

/** 6. Every event that a sentence refers to is named by its step. A step in view cannot name a folded one, so it names the sending node. */
function* eventsAreNamedByStep({ steps, settings, contradiction, cause, decisive, trigger }, run) {
  const { requests } = run;
  for (const sentence of [settings, contradiction, cause, decisive, trigger, ...steps.map((it) => it.text)].filter(Boolean)) {
    const text = withoutContents(sentence);
    if (/#\d/.test(text)) yield `an event has its number: ${sentence}`;
    for (const [list] of text.matchAll(/\bsteps? \d+((, | and | to )\d+\b)*/gi)) {
      if (list.match(/\d+/g).some((number) => !steps[number - 1])) yield `there is no ${list}`;
    }
    for (const [phrase, quoted, word, to, number] of text.matchAll(/(?:`([^`]*)`|([\w-]+(?: [\d?])?))(?: to (\S+))?,? of step (\d+)/g)) {
      const step = steps[number - 1];
      if (!step) continue;
      const event = run.events[step.event];
      const isMessage = [run.received(event), ...run.sent(event)].some((it) => it?.type === (quoted ?? word) && (!to || it.to === to));
      const isRequest = quoted && requests.some((it) => [it.asked, it.invoked].includes(event)) && step.text.includes(quoted.split(" ")[0]);
      const isCrash = word === "crash" && step.faults.some((it) => CRASHES.includes(run.events[it.event].fault));
      const isTimer = word === "timer" && event.timer !== undefined;
      if (!isMessage && !isRequest && !isCrash && !isTimer && !(word === "value" && step.conflict)) yield `there is no ${phrase}`;
    }
  }
  for (const step of steps) {
    const event = run.events[step.event];
    const names = (what, other) => withoutContents(step.text).split(`${what} of step `).some((rest) => parseInt(rest) === other.number);
    const message = run.received(event);
    if (message && !run.isTestClient(message.from)) {
      const senders = makers(steps, run, message.release);
      const namesStep = senders.some((it) => names(message.type, it));
      const namesNode = withoutContents(step.text).split(`${message.type} from `).slice(1).some((rest) => rest.match(/^[\w-]+/)?.[0] === message.from);
      const mayBeFolded = !step.folded && senders.some((it) => it.folded);
      if (!namesStep && !mayBeFolded) yield `step ${step.number} does not name the step that sent ${message.type}`;
      else if (!namesStep && !namesNode) yield `step ${step.number} does not name the node that sent ${message.type}`;
    }
    for (const { invoked, asked, answers } of requests) {
      const asking = steps.find((it) => it.event === asked?.event);
      const answering = answers.flatMap((it) => makers(steps, run, it));
      if (asking && answering.at(-1) === step && !answering.some((it) => it === asking || it.text.includes(`\` of step ${asking.number} `))) {
        yield `step ${step.number} does not name the step of ${invoked.what}`;
      }
    }
  }
}

/** A sentence without the contents of messages and a user's own words, where `#1` is no event. A range is written `[a…b)`. */
const withoutContents = (text) => text.replace(/\[\w*…\w*\)/g, "").replace(/“.*?”|(?<=[\w?])\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/g, "");

const RULES = [nothingIsMissing, nothingComesFromNowhere, nothingImportantIsFolded, nothingUnlikeIsMerged, linesHadTheEffect, eventsAreNamedByStep];

/** Nothing if the run holds, as one does that only costs too much for a lab. */
export function storyOf(link) {
  try {
    return JSON.parse(netsplit("why", "--json", link));
  } catch (error) {
    if (error.message.includes("no invariant is violated")) return null;
    throw error;
  }
}

/** All that breaks a rule in the story of a failing run. */
export function brokenRules(link, story = storyOf(link)) {
  if (!story) return ["the run has no story"];
  const run = new Run(link);
  return RULES.flatMap((rule, index) => [...rule(story, run)].map((what) => `rule ${index + 1}: ${what}`));
}
