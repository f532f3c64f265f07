import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '@mantine/core/styles.css';
import './ui/global.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app/App';
import { printInLight } from './state/printing';
import { typeAheadOfStart } from './state/typeAhead';
import { restoreZoom } from './state/zoom';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root"');
restoreZoom();
printInLight();
if (location.pathname === '/tickets/new') typeAheadOfStart('new-ticket');
createRoot(root).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
