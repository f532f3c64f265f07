import './shell/mantine.css';
import '@/ui/global.css';
import './shell/phone.css';
import { loadStored, writeFailed } from './database';
import { loadDrafts } from './drafts';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root"');

// The browser opens the database while the rest of the app is evaluated.
const isFirstScreen = ['', '#/'].includes(location.hash);
const loaded = Promise.all([loadStored({ lacksSites: isFirstScreen }), loadDrafts()]).catch(() =>
  writeFailed.set(true),
);
void Promise.all([import('./shell/start'), loaded]).then(([{ start }]) => start(root));
