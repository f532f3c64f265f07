import { spawn } from 'node:child_process';
import { expect } from '@playwright/test';
import { reserveAddress } from '../support/ports';

/** What the benchmark needs from a browser. */
export interface Tab {
  goto(address: string): Promise<unknown>;
  /** Runs a function in the page. It is sent as text, and its argument and result as JSON. */
  evaluate<Argument, Result>(run: (argument: Argument) => Promise<Result>, argument: Argument): Promise<Result>;
}

/** Opens WebKitGTK, the engine of the window on Linux, on a virtual display, and closes it when `use` has finished. */
export async function withWebKit(use: (tab: Tab) => Promise<void>): Promise<void> {
  const address = await reserveAddress();
  const command = ['WebKitWebDriver', '--host=127.0.0.1', `--port=${address.replace(/.*:/, '')}`];
  const driver = spawn('xvfb-run', ['--auto-servernum', '--server-args=-screen 0 1400x1000x24', ...command], {
    detached: true,
    stdio: 'ignore',
    // The window does not use the graphics card either.
    env: { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  });
  const send = async <T>(path: string, body: object): Promise<T> => {
    const response = await fetch(`http://${address}/session${path}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`WebKitWebDriver refused ${path}: ${JSON.stringify(value)}`);
    return value;
  };
  try {
    await expect(() => fetch(`http://${address}/status`)).toPass({ timeout: 20_000 });
    const { sessionId } = await send<{ sessionId: string }>('', { capabilities: {} });
    await send(`/${sessionId}/window/rect`, { width: 1280, height: 840 }); // 40 pixels are the browser's toolbar
    await use({
      goto: (url) => send(`/${sessionId}/url`, { url }),
      evaluate: (run, argument) =>
        send(`/${sessionId}/execute/sync`, { script: `return (${run.toString()})(arguments[0])`, args: [argument] }),
    });
  } finally {
    if (driver.pid !== undefined) process.kill(-driver.pid);
  }
}
