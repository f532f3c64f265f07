/** A window in the background paints nothing, so the wait ends after this time at the latest. */
const waitMaxMs = 100;

/** Resolves once the browser has painted what was just rendered. Work that nobody waits for belongs after it. */
export function afterPaint(): Promise<void> {
  return new Promise((resolve) => {
    // The first frame is still being rasterised when its own tasks end, so wait for the second.
    requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
    setTimeout(resolve, waitMaxMs);
  });
}
