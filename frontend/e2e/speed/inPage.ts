/** What one opening of a screen cost. Times are in milliseconds, until the browser has painted the last change. */
export interface Sample {
  interactive: number;
  static: number;
  requests: number;
}

/** Selects the element to click: the `index`th match of `selector`. */
export interface Click {
  selector: string;
  index: number;
  /** how long the pointer rests on it before the click */
  pointingMs: number;
  /** scrolls the list to this many pixels just before, so that it has had no time to load its rows' pages */
  scrollTop?: number;
}

/**
 * Clicks an element and measures how long the screen takes until its content stops changing. It then draws the same screen from its HTML,
 * without scripts, and measures that. The function is sent to the browser as text, so it must not use anything outside itself.
 */
export async function measureClick({ selector, index, pointingMs, scrollTop }: Click): Promise<Sample> {
  const quietMs = 400;
  const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  // A message that is posted from an animation frame arrives after that frame has been painted.
  const painted = () =>
    new Promise<number>((resolve) => {
      requestAnimationFrame(() => {
        const channel = new MessageChannel();
        channel.port1.onmessage = () => {
          resolve(performance.now());
        };
        channel.port2.postMessage(null);
      });
    });
  const root = document.getElementById('root');
  const main = document.querySelector('main');
  if (scrollTop !== undefined) {
    main?.querySelector('[role="grid"]')?.scrollTo({ top: scrollTop });
    await painted();
    await sleep(150);
  }
  const target = document.querySelectorAll<HTMLElement>(selector)[index];
  if (root === null || main === null || target === undefined)
    throw new Error(`The page has no match number ${String(index)} of ${selector}`);

  const before = root.innerHTML;
  let lastChange = 0;
  let lastPaint = Promise.resolve(Number.NaN);
  const observer = new MutationObserver(() => {
    lastChange = performance.now();
    lastPaint = painted();
  });
  observer.observe(main, { childList: true, characterData: true, subtree: true });
  let requests = 0;
  const send = window.fetch.bind(window);
  window.fetch = (...request) => {
    requests += 1;
    return send(...request);
  };
  if (pointingMs > 0) {
    target.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
    await sleep(pointingMs);
  }
  await painted();
  lastChange = performance.now();
  const clicked = performance.now();
  target.click();
  while (performance.now() - lastChange < quietMs || main.querySelector('[aria-busy="true"]') !== null) await sleep(50);
  observer.disconnect();
  window.fetch = send;
  const interactive = (await lastPaint) - clicked;

  // The copy stands in for the real screen, and goes from the previous screen to the new one.
  const after = root.innerHTML;
  const copy = root.cloneNode() as HTMLElement;
  copy.innerHTML = before;
  root.style.display = 'none';
  root.after(copy);
  await sleep(quietMs);
  await painted();
  const replaced = performance.now();
  copy.innerHTML = after;
  const drawn = (await painted()) - replaced;
  copy.remove();
  root.style.display = '';
  await sleep(quietMs);
  return { interactive, static: drawn, requests };
}

/** Waits for the first screen's heading, and then for `readingMs`, as a person would before the first click. It too is sent as text. */
export async function waitForStart(readingMs: number): Promise<void> {
  while (document.querySelector('main h1') === null) await new Promise((resolve) => setTimeout(resolve, 20));
  await new Promise((resolve) => setTimeout(resolve, readingMs));
}
