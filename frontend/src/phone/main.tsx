import '@mantine/core/styles.css';
import '@/ui/global.css';
import './shell/phone.css';
import { createRoot } from 'react-dom/client';
import { loadStored, writeFailed } from './database';
import { loadDrafts } from './drafts';
import { App } from './shell/App';
import { features } from './shell/features';
import { installApp } from './shell/installation';
import { followSessionLocale } from './shell/locale';
import { startSyncing } from './syncSchedule';

async function start(root: HTMLElement): Promise<void> {
  await Promise.all([loadStored(), loadDrafts()]).catch(() => writeFailed.set(true));
  await followSessionLocale();
  createRoot(root).render(<App />);
  for (const feature of features) feature.start?.();
  startSyncing([...new Set(features.flatMap(({ datasets = [] }) => datasets))]);
  installApp();
}

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root"');
void start(root);
