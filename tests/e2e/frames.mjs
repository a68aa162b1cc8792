// Fewer animation frames for the page's tests. Without a graphics processor, a page that plays draws all the time,
// and each step of a test waits behind a frame.

/** With the frame itself, this stays near the longest time that playing catches up with (`LONGEST_FRAME`). */
export const FRAME_PAUSE_MS = 60;

/**
 * Runs in the page: lets `pause` milliseconds pass before a frame that the one before it has asked for. Input ends the pause,
 * because a test presses keys faster than a person, and the page notices some results only in a frame.
 */
export function pauseBetweenFrames(pause) {
  const request = window.requestAnimationFrame;
  const waiting = new Map();
  let lastId = 0;
  let isRequested = false;
  let timer;

  function requestFrame() {
    clearTimeout(timer);
    if (!isRequested) request(frame);
    isRequested = true;
  }

  function frame(time) {
    for (const [id, callback] of [...waiting]) {
      try {
        if (waiting.delete(id)) callback(time);
      } catch (error) {
        reportError(error);
      }
    }
    isRequested = false;
    if (waiting.size > 0) timer = setTimeout(requestFrame, pause);
  }

  for (const type of ["keydown", "input", "pointerdown", "pointermove", "pointerup", "wheel", "popstate", "resize"]) {
    window.addEventListener(type, requestFrame, { capture: true, passive: true });
  }
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  window.requestAnimationFrame = (callback) => {
    requestFrame();
    lastId += 1;
    waiting.set(lastId, callback);
    return lastId;
  };
}
