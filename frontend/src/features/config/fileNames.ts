import { createContext, use } from 'react';
import type { ConfigFileInfo } from '@/bridge/api.gen';
import { type Catalogue, lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { folderOf, isRunbook, isSlaOptions, keyOf, slaPolicyPath, topicOf } from './topicList';

/** The files of the draft, from which the parts of a configuration page take their names. */
export const DraftFiles = createContext<readonly ConfigFileInfo[]>([]);

/** Holdfast ships no entries in these folders, so their labels are never translated. */
const ownLabelFolders = ['automation/', 'recurring/', 'changes/periods/', 'runbooks/'];

/** Returns the name of an entry: its label, the record type that it is named after, or else the words of its key. */
export function entryName(t: Catalogue, path: string, files: readonly ConfigFileInfo[]): string {
  if (isSlaOptions(path)) return t.configPages.slaOptions({ name: entryName(t, slaPolicyPath(path), files) });
  const topic = topicOf(path);
  if (topic === undefined && !isRunbook(path)) return path;
  if (topic?.path === path) return t.configTopics[topic.id];
  const label = files.find((file) => file.path === path)?.label;
  if (label !== undefined) return ownLabelFolders.includes(folderOf(path)) ? label : t.term(label);
  const kind = topic?.perKind === true ? lookUp<{ plural: string }>(t.kinds, keyOf(path)) : undefined;
  const words = keyOf(path.replace('.chat-rule.', '.')).replaceAll(/[-_]+/g, ' ');
  return kind?.plural ?? words.charAt(0).toUpperCase() + words.slice(1);
}

/** Returns a function that names a file with its topic, such as "SLA policies: Standard". Other files, except runbooks, keep their path. */
export function useFileTitle(): (path: string) => string {
  const t = useText();
  const files = use(DraftFiles);
  return (path) => {
    const topic = topicOf(path);
    const name = entryName(t, path, files);
    return topic === undefined || topic.path === path
      ? name
      : t.configPages.entryOf({ topic: t.configTopics[topic.id], name });
  };
}
