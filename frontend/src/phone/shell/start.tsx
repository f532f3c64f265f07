import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { loadStored } from '../database';
import { startSyncing } from '../syncSchedule';
import { App } from './App';
import { features } from './features';
import { installApp } from './installation';
import { followSessionLocale } from './locale';

/** A page in the background is not painted. */
const paintTimeoutMs = 1000;

const nextPaint = () =>
  new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve));
    setTimeout(resolve, paintTimeoutMs);
  });

/** Shows the stored data, and only then starts the background work, whose updates would delay the first screen. */
export async function start(root: HTMLElement): Promise<void> {
  await followSessionLocale();
  flushSync(() => createRoot(root).render(<App />));
  await nextPaint();
  await loadStored().catch(() => undefined); // a failure was shown at the first attempt
  for (const feature of features) feature.start?.();
  startSyncing([...new Set(features.flatMap(({ datasets = [] }) => datasets))]);
  installApp();
}
