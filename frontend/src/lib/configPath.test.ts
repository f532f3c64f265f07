import { expect, it } from 'vitest';
import { normaliseConfigPath } from './configPath';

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
