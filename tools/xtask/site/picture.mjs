// Chooses the events of a run that its plain page shows, and has them drawn.

/** With more events, the picture would be wider than the page. */
const MOST_EVENTS = 28;
/** So many of them come before a fault or a violation. */
const BEFORE = 10;
/** A picture with so many deliveries shows enough to do without the rest. */
const ENOUGH = 8;
/** The pixels of the diagram's own title, which is in English. The page has a caption instead. */
const TITLE_HEIGHT = 48;

/** The event that a run is about: its violation, or else its first fault, request or delivery after the start. */
function keyEvent({ violation, events }) {
  const first = (kind) => events.findIndex((event) => event.kind === kind && (kind !== "fault" || event.at > 0));
  return violation ?? ["fault", "request", "deliver"].map(first).find((index) => index >= 0) ?? 0;
}

/** Cuts a range of events at its long pauses, which would squeeze all arrows into a corner. */
function withoutPauses(events, key, start, end) {
  const deliveries = ([from, to]) => events.slice(from, to).filter((event) => event.kind === "deliver").length;
  for (let index = start + 1; index < end; index += 1) {
    if (events[index].at - events[index - 1].at <= (events[end - 1].at - events[start].at) / 5) continue;
    const [kept, dropped] = key < index ? [[start, index], [index, end]] : [[index, end], [start, index]];
    // After a crash, the others act only when a timeout has expired.
    if (events[key].kind === "fault" && key < index && !events.slice(key, index).some((event) => event.kind === "local")) continue;
    if (deliveries(kept) >= ENOUGH || (deliveries(kept) > 0 && deliveries(dropped) === 0)) return withoutPauses(events, key, ...kept);
  }
  return [start, end];
}

/** The picture of a `Played` (src/outline.rs), its size in pixels, and the times that it spans, in nanoseconds. */
export function picture(played) {
  const outline = JSON.parse(played.outline());
  const { events } = outline;
  const key = keyEvent(outline);
  const booted = events.findIndex((event) => event.kind !== "boot");
  const before = key === outline.violation || events[key].kind === "fault" ? BEFORE : 1;
  const first = Math.max(booted, 0, Math.min(key - before, events.length - MOST_EVENTS));
  const [start, end] = withoutPauses(events, key, first, Math.min(events.length, first + MOST_EVENTS));
  const whole = played.picture(start, end);
  const [size, width, wholeHeight] = whole.match(/width="(\d+)" height="(\d+)" viewBox="[^"]+"/);
  const height = wholeHeight - TITLE_HEIGHT;
  const svg = whole.replace(size, `width="${width}" height="${height}" viewBox="0 ${TITLE_HEIGHT} ${width} ${height}"`);
  return { svg, width, height, from: events[start].at, to: events[end - 1].at };
}
