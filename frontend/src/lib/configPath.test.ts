import { expect, it } from 'vitest';
import { configPathFor, normaliseConfigPath } from './configPath';

it.each([
  ['replies/Ask back', 'replies/ask-back.yaml'],
  ['replies/Rückfrage', 'replies/ruckfrage.yaml'],
  ['runbooks/Restart the proxy', 'runbooks/restart-the-proxy.md'],
  ['sla/gold.yaml', 'sla/gold.yaml'],
  ['workflows/problem', 'workflows/kinds/problem.yaml'],
  ['workflows/kinds/asset.yaml', 'workflows/kinds/asset.yaml'],
  ['workflows/incident', 'workflows/incident.yaml'],
  ['replies/', 'replies/'],
  ['', ''],
])('%s becomes %s', (typed, path) => {
  expect(normaliseConfigPath(typed)).toBe(path);
});

it.each([
  ['automation/', 'Printers: route to Jörg’s team', 'automation/printers-route-to-jorg-s-team.yaml'],
  ['changes/periods/', 'Q4 / v2.1', 'changes/periods/q4-v2-1.yaml'],
  ['runbooks/', 'printer.md', 'runbooks/printer.md'],
  ['workflows/', 'Problem', 'workflows/kinds/problem.yaml'],
  ['replies/', '?!', 'replies/'],
])('in %s, the name %s becomes %s', (folder, name, path) => {
  expect(configPathFor(folder, name)).toBe(path);
});
