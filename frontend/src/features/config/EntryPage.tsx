import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { firstParam } from '@/lib/search';
import type { ScreenProps } from '@/records/feature';
import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { addressOf, pages, topicAddress } from './addresses';
import { ConfigPage, type Crumb } from './ConfigPage';
import { FileEditor } from './FileEditor';
import { entryName } from './fileNames';
import { getString } from './formValue';
import { isRunbook, isSlaOptions, slaPolicyPath, topicOf } from './topicList';
import { useFileValue } from './useFileValue';
import { useOpenFile } from './useOpenFile';

/** The page of one file, under its name. The parameter `view=yaml` chooses the code editor, and `line` selects a line in it. */
export function EntryPage({ path, search, setSearch }: { path: string } & Omit<ScreenProps, 'params'>) {
  const t = useText();
  const navigate = useNavigate();
  const open = useOpenFile();
  const files = useQuery(queries.config()).data?.files ?? [];
  const exists = files.some((file) => file.path === path);
  const topic = topicOf(path);
  const isNewEntry = files.length > 0 && !exists && topic !== undefined && topic.path !== path;
  const typedName = getString(useFileValue(path, false, isNewEntry), 'label');
  const title = (isNewEntry ? typedName : '') || entryName(t, path, files);
  const parents: Crumb[] = [];
  if (isRunbook(path)) parents.push({ to: pages.runbooks, label: t.config.runbooks });
  else if (topic === undefined) parents.push({ to: pages.files, label: t.configPages.allFiles });
  else if (topic.path !== path) parents.push({ to: topicAddress(topic), label: t.configTopics[topic.id] });
  if (isSlaOptions(path))
    parents.push({ ...addressOf(slaPolicyPath(path)), label: entryName(t, slaPolicyPath(path), files) });
  const brandingTabs = [
    { to: '/configuration/branding', label: t.configPages.brand },
    { to: '/configuration/letterhead', label: t.configTopics.letterhead },
  ];
  return (
    <ConfigPage title={title} parents={parents} bare>
      {(state) => (
        <>
          {(topic?.partOf ?? topic?.id) === 'branding' && (
            <AreaNav label={t.configTopics.branding} links={brandingTabs} />
          )}
          <FileEditor
            key={path}
            path={path}
            name={title}
            exists={exists}
            problems={state.problems}
            notices={state.notices}
            showsCode={firstParam(search['view']) === 'yaml'}
            showCode={(isShown) => {
              setSearch({ file: search['file'], view: isShown ? 'yaml' : '' });
            }}
            initialLine={Number(firstParam(search['line'])) || 0}
            onRemoved={() => void navigate({ to: parents.at(-1)?.to ?? pages.changes })}
            open={open}
          />
        </>
      )}
    </ConfigPage>
  );
}
