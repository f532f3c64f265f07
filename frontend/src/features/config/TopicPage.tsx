import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconPlus } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useReducer } from 'react';
import type { ConfigStatus } from '@/bridge/api.gen';
import { compareNames } from '@/lib/collation';
import { lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { Empty } from '@/ui/states';
import { addressOf } from './addresses';
import { ConfigPage } from './ConfigPage';
import { DeleteButton } from './DeleteButton';
import { summaryOf } from './entrySummary';
import { entryName } from './fileNames';
import { getString } from './formValue';
import { Marks } from './Marks';
import { NewEntryDialog } from './NewEntryDialog';
import classes from './pages.module.css';
import { ProblemList } from './ProblemList';
import { folderOf, isDeletable, isSlaOptions, slaOptionsPath, type Topic, topicOf } from './topicList';
import { unsavedPaths } from './unsavedText';
import { useFileValue } from './useFileValue';
import { useOpenFile } from './useOpenFile';

/** Lists the entries of a topic by name, including new ones that are not saved yet, and adds and deletes them. */
export function TopicPage({ topic }: { topic: Topic }) {
  const t = useText();
  const open = useOpenFile();
  const [isAdding, { open: add, close: stopAdding }] = useDisclosure();
  // Deleting an entry that was never saved changes no query, so nothing else would draw the list again.
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const addLabel = lookUp(t.configPages.add, topic.id) ?? t.common.add;
  return (
    <ConfigPage
      title={t.configTopics[topic.id]}
      bare
      actions={
        <Button variant="default" leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />} onClick={add}>
          {addLabel}
        </Button>
      }
    >
      {(state) => {
        const nameOf = (path: string) => entryName(t, path, state.files);
        const paths = [...new Set([...state.files.map(({ path }) => path), ...unsavedPaths()])]
          .filter((path) => topicOf(path) === topic && !isSlaOptions(path))
          .sort((a, b) => compareNames(nameOf(a), nameOf(b)));
        return (
          <>
            <div className={classes.body}>
              {topic.id === 'replies' && (
                <p>
                  <Link to="/records/$kind" params={{ kind: 'canned_response' }}>
                    {t.cannedResponse.others}
                  </Link>
                </p>
              )}
              {paths.length === 0 ? (
                <Empty
                  title={t.common.empty}
                  hint={t.configPages.about[topic.id]}
                  action={{ label: addLabel, run: add }}
                />
              ) : (
                <>
                  <p className="muted">{t.configPages.about[topic.id]}</p>
                  <ul className={classes.entries} aria-label={t.configTopics[topic.id]}>
                    {paths.map((path) => (
                      <Entry key={path} topic={topic} path={path} state={state} onDeleted={redraw} />
                    ))}
                  </ul>
                </>
              )}
            </div>
            <ProblemList problems={state.problems} open={open} />
            {isAdding && (
              <NewEntryDialog
                topic={topic}
                title={addLabel}
                entries={paths.map((path) => ({ path, name: nameOf(path) }))}
                onClose={stopAdding}
              />
            )}
          </>
        );
      }}
    </ConfigPage>
  );
}

interface EntryProps {
  topic: Topic;
  path: string;
  state: ConfigStatus;
  onDeleted: () => void;
}

/** One entry: a link with its name, a summary of its settings, its state in the draft, and the button that deletes it. */
function Entry({ topic, path, state, onDeleted }: EntryProps) {
  const t = useText();
  const exists = state.files.some((file) => file.path === path);
  const summarise = summaryOf(topic);
  const value = useFileValue(path, exists, summarise !== undefined || !exists);
  const name = (exists ? '' : getString(value, 'label')) || entryName(t, path, state.files);
  const parts = folderOf(path) === 'sla/' ? [path, slaOptionsPath(path)] : [path];
  const summary = Object.keys(value).length === 0 ? [] : (summarise?.(t, value, state.files) ?? []);
  return (
    <li>
      <Link {...addressOf(path)}>{name}</Link>
      <span className="muted ellipsis">{summary.filter((part) => part !== '').join(' · ')}</span>
      <Marks state={state} covers={(file) => parts.includes(file)} />
      <span>{isDeletable(path) && <DeleteButton path={path} name={name} onDeleted={onDeleted} />}</span>
    </li>
  );
}
