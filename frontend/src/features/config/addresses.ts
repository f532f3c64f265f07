import type { RouteTarget } from '@/records/feature';
import { folderOf, isFolder, keyOf, type Topic, topicOf, topics } from './topicList';

export const overviewAddress = '/configuration';

/** The pages that are not topics. */
export const pages = {
  roles: '/configuration/roles',
  automationReview: '/configuration/automation-review',
  changes: '/configuration/changes',
  history: '/configuration/history',
  runbooks: '/configuration/runbooks',
  files: '/configuration/files',
} as const;

export const topicAddress = (topic: Topic): string => `${overviewAddress}/${topic.slug}`;

/** Returns the page of a file or folder. With a line, it opens in the code editor at that line. */
export function addressOf(path: string, line = 0): Required<RouteTarget> {
  const search: Record<string, string> = line > 0 ? { view: 'yaml', line: String(line) } : {};
  const topic = topicOf(path);
  if (topic !== undefined && (topic.path === path || isFolder(path))) return { to: topicAddress(topic), search };
  if (isFolder(path)) return { to: pages.files, search: {} };
  if (topic === undefined || !/\/[\w-]+\.yaml$/.test(path))
    return { to: pages.files, search: { file: path, ...search } };
  const folder = topic.second?.path === folderOf(path) ? [topic.second.slug] : [];
  return { to: [topicAddress(topic), ...folder, keyOf(path)].join('/'), search };
}

/** Returns the file or folder that the parts of a topic's address stand for, or undefined if there is no such page. */
export function pathAt({ topic: slug, folder, entry }: Readonly<Record<string, string>>): string | undefined {
  const topic = topics.find((candidate) => candidate.slug === slug);
  if (topic === undefined || entry === undefined) return topic?.path;
  if (!isFolder(topic.path)) return undefined;
  if (folder === undefined) return `${topic.path}${entry}.yaml`;
  return topic.second?.slug === folder ? `${topic.second.path}${entry}.yaml` : undefined;
}

/** Returns the page that the overview's parameters `file` and `tab` lead to, or undefined if they name none. */
export function linkedAddress(file: string, tab: string): Required<RouteTarget> | undefined {
  if (tab === 'runbooks') return { to: pages.runbooks, search: { file } };
  if (tab === 'roles' || tab === 'changes' || tab === 'history') return { to: pages[tab], search: {} };
  if (file !== '') return addressOf(file);
  return tab === 'files' ? { to: pages.files, search: {} } : undefined;
}
