import { test } from '@playwright/test';

/**
 * Yields the screens, and gives the time that each one took back to the journey. The usual timeout then catches a screen that hangs, however
 * many screens the product has.
 */
export async function* withTimeoutPerScreen<T>(screens: Iterable<T> | AsyncIterable<T>): AsyncGenerator<T> {
  const { timeout } = test.info();
  const began = performance.now();
  for await (const screen of screens) {
    yield screen;
    if (timeout > 0) test.setTimeout(timeout + Math.round(performance.now() - began)); // It is 0 under the debugger.
  }
}
